package dev.stationmaster.gateway.endpoint;

import dev.stationmaster.engine.input.Durations;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A value that a call takes beside its body. What reads it and what describes it to callers is the same object, so
/// that
/// neither can say what the other does not. Immutable.
///
/// It stands in the path where the route has a `{name}` of that name, else in the query.
public sealed interface Parameter {

    String name();

    /// What it is for, `""` where the name says it.
    String meaning();

    static Whole whole(String name, long min, long max) {
        return new Whole(name, min, max, OptionalLong.empty(), "", false);
    }

    /// A number of seconds, which may also be sent as a duration such as `15m`.
    static Whole seconds(String name, long min, long max) {
        return new Whole(name, min, max, OptionalLong.empty(), "", true);
    }

    /// A number up to 2^31 - 1.
    static Whole count(String name) {
        return whole(name, 0, Integer.MAX_VALUE);
    }

    static Text text(String name) {
        return new Text(name, List.of(), Optional.empty(), false, "");
    }

    static Text oneOf(String name, String... words) {
        return new Text(name, List.of(words), Optional.empty(), false, "");
    }

    static Header header(String name, String meaning) {
        return new Header(name, meaning);
    }

    /// A whole number.
    record Whole(String name, long min, long max, OptionalLong otherwise, String meaning, boolean isSeconds)
            implements Parameter {

        /// The same with a value for those who leave it out.
        public Whole or(long value) {
            return new Whole(name, min, max, OptionalLong.of(value), meaning, isSeconds);
        }

        public Whole means(String text) {
            return new Whole(name, min, max, otherwise, text, isSeconds);
        }

        /// @throws Refusal `INVALID` when it is no such number, or is missing and has no default
        public long of(ParameterSource request) {
            Optional<String> text = request.parameter(name);
            if (text.isEmpty() && otherwise.isPresent()) {
                return otherwise.getAsLong();
            }
            try {
                long number = parse(text.orElse(""));
                if (number >= min && number <= max) {
                    return number;
                }
            } catch (NumberFormatException | InvalidInputException _) {
                // Answered below.
            }
            String expected = "an integer between " + min + " and " + max
                    + (isSeconds ? " seconds, or a duration such as 5s" : "");
            throw Refusal.invalid(name + " is " + text.orElse("missing") + " (expected: " + expected + ")");
        }

        private long parse(String text) {
            if (!isSeconds || text.matches("[+-]?[0-9]+")) {
                return Long.parseLong(text);
            }
            Duration duration = Durations.parse(text);
            if (duration.toNanosPart() != 0) {
                throw Refusal.invalid(name + " is " + text + " (expected: a multiple of one second)");
            }
            return duration.toSeconds();
        }

        /// For those whose largest value is an `int`.
        public int countOf(ParameterSource request) {
            return Math.toIntExact(of(request));
        }
    }

    /// @param words the only ones that it may be; empty for any text
    record Text(String name, List<String> words, Optional<String> otherwise, boolean isRequired, String meaning)
            implements Parameter {

        public Text or(String value) {
            return new Text(name, words, Optional.of(value), false, meaning);
        }

        /// The same for a part of the query that must be there.
        public Text required() {
            return new Text(name, words, Optional.empty(), true, meaning);
        }

        public Text means(String text) {
            return new Text(name, words, otherwise, isRequired, text);
        }

        /// @throws Refusal `INVALID` when it is another word than those, or missing and required
        public Optional<String> maybeOf(ParameterSource request) {
            Optional<String> text = request.parameter(name).or(() -> otherwise);
            if (text.isEmpty() && isRequired) {
                throw Refusal.invalid(name + " is required");
            }
            if (text.isPresent() && !words.isEmpty() && !words.contains(text.get())) {
                throw Refusal.invalid(name + " is " + text.get() + " (expected: " + String.join(", ", words) + ")");
            }
            return text;
        }

        /// `""` when it is neither sent nor has a default.
        public String of(ParameterSource request) {
            return maybeOf(request).orElse("");
        }
    }

    /// Read by its handler.
    record Header(String name, String meaning) implements Parameter {}
}
