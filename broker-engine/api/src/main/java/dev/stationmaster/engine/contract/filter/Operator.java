package dev.stationmaster.engine.contract.filter;

import java.util.Optional;

/// How a field is compared.
enum Operator {
    EQUAL("="),
    /// There, and none of its values is it.
    DIFFERENT("!="),
    AT_LEAST(">="),
    AT_MOST("<="),
    ABOVE(">"),
    BELOW("<"),
    /// Anywhere in the text; case does not count.
    CONTAINS("contains"),
    /// The same, but not as a part of a longer word or number. Written as `id(4711)`.
    HAS_ID("id("),
    /// A regular expression that is found somewhere in the text.
    MATCHES("matches"),
    EXISTS("exists");

    final String word;

    Operator(String word) {
        this.word = word;
    }

    static Optional<Operator> of(String word) {
        for (Operator operator : values()) {
            if (operator.word.equalsIgnoreCase(word)) {
                return Optional.of(operator);
            }
        }
        return switch (word) {
            case "==" -> Optional.of(EQUAL);
            case "≠" -> Optional.of(DIFFERENT);
            case "≥" -> Optional.of(AT_LEAST);
            case "≤" -> Optional.of(AT_MOST);
            default -> Optional.empty();
        };
    }
}
