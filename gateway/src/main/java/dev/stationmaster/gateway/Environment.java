package dev.stationmaster.gateway;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.UserPaths;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Environment variables as typed values. What is wrong with them is gathered and told at once by [#check];
/// until then the usual value stands in.
///
/// One pair of quotes around a value is taken off: in a list of a compose file they belong to the value.
public final class Environment {
    private final Map<String, String> variables;
    private final List<String> problems = new ArrayList<>();

    public Environment(Map<String, String> variables) {
        this.variables = Map.copyOf(variables);
    }

    /// Empty when it is not set, or set to nothing.
    public Optional<String> text(String name) {
        String value = variables.getOrDefault(name, "").strip();
        char first = value.isEmpty() ? ' ' : value.charAt(0);
        boolean isQuoted = value.length() > 1 && (first == '"' || first == '\'') && value.endsWith("" + first);
        return Optional.of(isQuoted ? value.substring(1, value.length() - 1) : value)
                .filter(text -> !text.isEmpty());
    }

    public long number(String name, long usual, long min, long max) {
        Optional<String> text = text(name);
        if (text.isEmpty()) {
            return usual;
        }
        try {
            long number = Long.parseLong(text.get());
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException _) {
            // Told below like every other value that is none.
        }
        wrong(name, text.get(), min + " to " + max);
        return usual;
    }

    /// Empty if the variable is not set, or is invalid.
    Optional<Path> path(String name) {
        try {
            return text(name).map(text -> UserPaths.parse(text, variables));
        } catch (InvalidInputException invalid) {
            problems.add(name + ": " + invalid.getMessage());
            return Optional.empty();
        }
    }

    public boolean flag(String name) {
        String text = text(name).orElse("false");
        Optional<Boolean> truth = truth(text);
        if (truth.isEmpty()) {
            wrong(name, text, "true or false");
        }
        return truth.orElse(false);
    }

    /// Empty for what says neither.
    static Optional<Boolean> truth(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t", "1", "yes", "on" -> Optional.of(true);
            case "false", "f", "0", "no", "off" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    void wrong(String name, String value, String expected) {
        problems.add(name + " is " + value + " (expected: " + expected + ")");
    }

    /// @throws GatewayConfig.InvalidConfigException naming each variable that is wrong, its value and what
    ///     may be there
    public void check() {
        if (!problems.isEmpty()) {
            throw new GatewayConfig.InvalidConfigException(
                    "Invalid environment variables: " + String.join("; ", problems));
        }
    }
}
