package dev.stationmaster.engine.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Mutates text token by token, which gets further into a grammar than mutated bytes do.
public final class TokenMutations {
    private static final Pattern TOKEN = Pattern.compile("(?s)\\w+|.");
    private static final List<String> NUMBERS =
            List.of("0", "-1", "19000", "536870912", "2147483647", "2147483648", "99999999999999999999", "0x", "1e999");

    private final List<String> words;
    private final List<String> symbols;

    /// The tokens of `samples` are the replacements.
    public TokenMutations(List<byte[]> samples) {
        List<String> all = Stream.concat(samples.stream().flatMap(TokenMutations::tokens), NUMBERS.stream())
                .distinct()
                .toList();
        words = all.stream().filter(TokenMutations::isWord).toList();
        symbols = all.stream().filter(token -> !isWord(token)).toList();
    }

    /// Returns a copy with up to three changes. Most replace a word with another, which keeps the structure.
    public byte[] mutate(byte[] sample, Random random) {
        List<String> tokens = new ArrayList<>(tokens(sample).toList());
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            int index = random.nextInt(tokens.size());
            if (isWord(tokens.get(index))) {
                tokens.set(index, words.get(random.nextInt(words.size())));
            } else if (random.nextInt(4) == 0) {
                tokens.set(index, random.nextBoolean() ? "" : symbols.get(random.nextInt(symbols.size())));
            }
        }
        return String.join("", tokens).getBytes(UTF_8);
    }

    private static boolean isWord(String token) {
        return token.chars().anyMatch(Character::isLetterOrDigit);
    }

    private static Stream<String> tokens(byte[] text) {
        return TOKEN.matcher(new String(text, UTF_8)).results().map(MatchResult::group);
    }
}
