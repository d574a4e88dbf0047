package dev.stationmaster.gateway.bucket;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Selects keys by a part of their text, ignoring case, or by a pattern with NATS wildcards. Immutable.
public final class KeyFilter {
    private static final int LENGTH_MAX = 256;

    private final Predicate<String> predicate;
    private final String requiredText;

    private KeyFilter(Predicate<String> predicate, String requiredText) {
        this.predicate = predicate;
        this.requiredText = requiredText;
    }

    /// @param text empty for all keys
    public static KeyFilter of(String text) {
        if (text.length() > LENGTH_MAX) {
            throw Refusal.invalid("Filter of " + text.length() + " characters exceeds the limit of " + LENGTH_MAX);
        }
        if (!text.contains("*") && !text.contains(">")) {
            String lower = text.toLowerCase(Locale.ROOT);
            return new KeyFilter(key -> key.toLowerCase(Locale.ROOT).contains(lower), text);
        }
        List<String> tokens = List.of(text.split("\\.", -1));
        List<String> literals =
                tokens.stream().filter(token -> !token.matches("[*>]")).toList();
        if (tokens.subList(0, tokens.size() - 1).contains(">")
                || literals.stream().anyMatch(token -> token.contains("*") || token.contains(">"))) {
            throw Refusal.invalid("Invalid filter '" + text
                    + "': * stands for one token between dots, and > for the last ones, as in eu.*.price or eu.>");
        }
        String regex = tokens.stream()
                .map(token -> switch (token) {
                    case "*" -> "[^.]+";
                    case ">" -> ".+";
                    default -> Pattern.quote(token);
                })
                .collect(Collectors.joining("\\."));
        return new KeyFilter(
                Pattern.compile(regex).asMatchPredicate(),
                literals.stream().max(Comparator.comparingInt(String::length)).orElse(""));
    }

    boolean matches(String key) {
        return predicate.test(key);
    }

    /// A message filter for the leader. It passes at least the messages of the matching keys.
    String where() {
        return requiredText.isEmpty() ? "" : "subject contains " + Json.mapper().writeValueAsString(requiredText);
    }
}
