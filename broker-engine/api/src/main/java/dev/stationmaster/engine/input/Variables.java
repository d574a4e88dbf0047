package dev.stationmaster.engine.input;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The only reader of this process's environment. A variable that is empty or blank counts as unset, because scripts,
/// Compose files and CI systems set one to nothing when they have no value for it.
public final class Variables {
    private Variables() {}

    /// The variables that are set.
    public static Map<String, String> all() {
        Map<String, String> set = new HashMap<>(verbatim());
        set.values().removeIf(String::isBlank);
        return set;
    }

    public static Optional<String> get(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
    }

    /// With the empty ones, for a configuration file that refers to a variable and may mean an empty value.
    public static Map<String, String> verbatim() {
        return System.getenv();
    }

    /// The value of a variable, as [UserPaths#parse] reads it.
    ///
    /// @throws InvalidInputException naming the variable
    public static Optional<Path> path(Map<String, String> variables, String name) {
        try {
            return Optional.ofNullable(variables.get(name))
                    .filter(value -> !value.isBlank())
                    .map(value -> UserPaths.parse(value, variables));
        } catch (InvalidInputException invalid) {
            throw new InvalidInputException("Invalid " + name + ": " + invalid.getMessage(), invalid);
        }
    }
}
