package dev.stationmaster.gateway.notify;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Takes numbers and ids out of reasons, so that what is alike is alike.
final class Causes {
    private static final int LENGTH_MAX = 200;
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_-]+");

    private Causes() {}

    /// Words with a digit, such as `4711`, `7f3a-11ee` or `ORD-12`, become `…`.
    static String of(String reason) {
        String beginning = ChatText.truncate(reason, LENGTH_MAX);
        return WORD.matcher(beginning)
                .replaceAll(word -> word.group().chars().anyMatch(Character::isDigit)
                        ? "…"
                        : Matcher.quoteReplacement(word.group()));
    }
}
