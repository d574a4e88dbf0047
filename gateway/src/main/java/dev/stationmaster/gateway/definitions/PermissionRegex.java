package dev.stationmaster.gateway.definitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Translates a regular expression of RabbitMQ's permissions into role patterns that match no more than it does. It
/// knows literals, `.*`, anchors, groups and alternatives. A bare `.` is read as a dot. Confined to one thread.
final class PermissionRegex {
    private static final int ALTERNATIVES_MAX = 200;
    private static final int CHARS_MAX = 10_000;
    private static final int DEPTH_MAX = 16;

    private final String regex;
    private int position;
    private boolean isTranslatable = true;

    private PermissionRegex(String regex) {
        this.regex = regex;
    }

    /// Empty if the expression has no translation.
    static Optional<List<String>> toPatterns(String regex) {
        if (regex.isEmpty()) {
            // RabbitMQ reads it as `^$`.
            return Optional.of(List.of());
        }
        if (regex.length() > CHARS_MAX) {
            return Optional.empty();
        }
        PermissionRegex parser = new PermissionRegex(regex.matches("\\^?\\.\\+\\$?") ? ".*" : regex);
        List<String> alternatives = parser.alternatives(0);
        if (!parser.isTranslatable || parser.position < parser.regex.length()) {
            return Optional.empty();
        }
        List<String> patterns = alternatives.stream()
                .map(PermissionRegex::anchor)
                .filter(pattern -> !pattern.isEmpty())
                .distinct()
                .toList();
        return patterns.stream().anyMatch(pattern -> pattern.contains("^") || pattern.contains("$"))
                ? Optional.empty()
                : Optional.of(patterns);
    }

    /// An expression matches anywhere in a name, and a pattern the whole name.
    private static String anchor(String alternative) {
        String start = alternative.startsWith("^") ? alternative.substring(1) : "*" + alternative;
        return (start.endsWith("$") ? start.substring(0, start.length() - 1) : start + "*").replaceAll("\\*+", "*");
    }

    private List<String> alternatives(int depth) {
        List<String> all = new ArrayList<>();
        do {
            all.addAll(sequence(depth));
            isTranslatable &= all.size() <= ALTERNATIVES_MAX;
        } while (isTranslatable && accept("|"));
        return all;
    }

    private List<String> sequence(int depth) {
        List<String> prefixes = List.of("");
        while (isTranslatable && position < regex.length() && "|)".indexOf(regex.charAt(position)) < 0) {
            List<String> endings = atom(depth);
            prefixes = prefixes.stream()
                    .flatMap(prefix -> endings.stream().map(prefix::concat))
                    .toList();
            isTranslatable &= prefixes.size() <= ALTERNATIVES_MAX;
        }
        return prefixes;
    }

    private List<String> atom(int depth) {
        if (accept(".*")) {
            return List.of("*");
        }
        if (depth < DEPTH_MAX && (accept("(?:") || accept("("))) {
            List<String> group = alternatives(depth + 1);
            isTranslatable &= accept(")");
            return group;
        }
        for (String escapable : List.of(".", "-", "_")) {
            if (accept("\\" + escapable) || accept("[" + escapable + "]") || accept(escapable)) {
                return List.of(escapable);
            }
        }
        char next = regex.charAt(position++);
        // Patterns ignore case, so one for an upper-case name would also match others.
        isTranslatable &= (next >= 'a' && next <= 'z') || (next >= '0' && next <= '9') || next == '^' || next == '$';
        return List.of(String.valueOf(next));
    }

    private boolean accept(String token) {
        boolean isNext = regex.startsWith(token, position);
        if (isNext) {
            position += token.length();
        }
        return isNext;
    }
}
