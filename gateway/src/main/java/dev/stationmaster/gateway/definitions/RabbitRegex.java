package dev.stationmaster.gateway.definitions;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Evaluates the regular expressions of RabbitMQ's policies and permissions, which match anywhere in a name. They use
/// lookahead, which needs a backtracking engine, so the work for each name is limited.
final class RabbitRegex {
    private static final int READS_MAX = 200_000;

    private RabbitRegex() {}

    /// The entries whose name matches; empty if the expression is invalid or too expensive.
    static <T> Optional<List<T>> filter(String regex, List<T> entries, Function<T, String> nameOf) {
        try {
            Pattern pattern = Pattern.compile(regex);
            return Optional.of(entries.stream()
                    .filter(entry -> pattern.matcher(new LimitedText(nameOf.apply(entry)))
                            .find())
                    .toList());
        } catch (PatternSyntaxException | LimitExceededException _) {
            return Optional.empty();
        }
    }

    private static final class LimitExceededException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final class LimitedText implements CharSequence {
        private final String text;
        private int reads;

        LimitedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++reads > READS_MAX) {
                throw new LimitExceededException();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
