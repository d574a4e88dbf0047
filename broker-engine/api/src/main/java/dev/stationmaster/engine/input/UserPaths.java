package dev.stationmaster.engine.input;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Reads the paths that users give in options, variables, files and forms, and finds their home directory.
public final class UserPaths {
    private UserPaths() {}

    /// As [#parse(String, Map)], with this process's variables.
    public static Path parse(String text) {
        return parse(text, Variables.all());
    }

    /// Expands a leading `~`, which a shell leaves in `--data=~/x` and in quotes. A path that exists as it is written
    /// is taken literally, since releases up to 0.5.0 created such directories.
    ///
    /// @throws InvalidInputException if the path is empty or invalid, begins with `~NAME/`, or has outer spaces
    public static Path parse(String text, Map<String, String> variables) {
        return resolve(Path.of(""), text, variables);
    }

    /// As [#parse(String)], for a configuration file whose relative paths start from `base`. An empty one is `base`.
    public static Path resolve(Path base, String text) {
        return text.isEmpty() ? base : resolve(base, text, Variables.all());
    }

    static Path resolve(Path base, String text, Map<String, String> variables) {
        if (text.isBlank()) {
            throw new InvalidInputException("the path is empty; check for an unset variable");
        }
        Path path;
        try {
            path = Path.of(text);
        } catch (InvalidPathException cause) {
            throw new InvalidInputException("'" + text + "' is not a valid path: " + cause.getReason(), cause);
        }
        Path literal = base.resolve(path);
        if (!text.equals(text.strip()) && !Files.exists(literal)) {
            throw new InvalidInputException("the path '" + text + "' begins or ends with a space; remove it");
        }
        if (!text.startsWith("~") || (path.getNameCount() > 1 && Files.exists(literal))) {
            return literal;
        }
        Path first = path.getName(0);
        if (first.toString().equals("~")) {
            return expand(path, variables);
        }
        if (path.getNameCount() > 1 && !Files.exists(base.resolve(first))) {
            throw new InvalidInputException(
                    "the path '" + text + "' begins with " + first + ", but only ~ is expanded; use an absolute path");
        }
        return literal;
    }

    /// A notice for the user if [#parse] returned this path without expanding its `~`.
    public static Optional<String> literalTildeNotice(Path parsed, Map<String, String> variables) {
        if (!parsed.startsWith("~")) {
            return Optional.empty();
        }
        return Optional.of("Using " + parsed.toAbsolutePath() + ", which exists in a folder named ~. To use "
                + expand(parsed, variables) + " instead, move it there while it is not in use");
    }

    private static Path expand(Path path, Map<String, String> variables) {
        int names = path.getNameCount();
        return names == 1 ? home(variables) : home(variables).resolve(path.subpath(1, names));
    }

    public static Path home() {
        return home(Variables.all());
    }

    /// `HOME` if it is an absolute path, or else [#accountHome]. On Windows, where some shells set it for themselves,
    /// `HOME` is ignored.
    public static Path home(Map<String, String> variables) {
        String named = variables.getOrDefault("HOME", "");
        return File.separatorChar == '/' && named.startsWith("/") ? Path.of(named) : accountHome();
    }

    /// The home directory that the system has for this user.
    public static Path accountHome() {
        return Path.of(System.getProperty("user.home", "."));
    }

    /// A path below [#home], unless only the one below [#accountHome] is in use: releases up to 0.5.0 ignored `HOME`.
    public static Path inHome(Map<String, String> variables, String relative, Predicate<Path> isInUse) {
        Path wanted = home(variables).resolve(relative);
        Path earlier = accountHome().resolve(relative);
        return !wanted.equals(earlier) && !isInUse.test(wanted) && isInUse.test(earlier) ? earlier : wanted;
    }
}
