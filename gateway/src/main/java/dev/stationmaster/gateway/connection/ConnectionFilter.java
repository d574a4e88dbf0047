package dev.stationmaster.gateway.connection;

import java.util.List;
import java.util.Locale;

/// The words that a connection must all match, in any case. Immutable.
record ConnectionFilter(List<String> words) {
    private static final String NODE_PREFIX = "node:";

    static ConnectionFilter parse(String filter) {
        return new ConnectionFilter(
                List.of(filter.strip().toLowerCase(Locale.ROOT).split("\\s+")));
    }

    boolean matches(int node, List<String> fields) {
        String text = String.join(" ", fields).toLowerCase(Locale.ROOT);
        return words.stream()
                .allMatch(word -> word.startsWith(NODE_PREFIX) ? word.equals(NODE_PREFIX + node) : text.contains(word));
    }
}
