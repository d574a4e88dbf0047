package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.input.UserPaths;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.metadata.OperatingSystem;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// The data directory of a command without `--data`.
///
/// @param notice for the user, if the directory is not where the variables suggest
public record DefaultDataDirectory(DataDirectory data, Optional<String> notice) {
    /// As [#of], for this process.
    public static DefaultDataDirectory current() {
        return of(OperatingSystem.current(), Variables.all());
    }

    /// That of [DataDirectory#VARIABLE], or else the user's own.
    ///
    /// @throws ClusterException if a variable is not a usable path
    public static DefaultDataDirectory of(OperatingSystem system, Map<String, String> variables) {
        try {
            return Variables.path(variables, DataDirectory.VARIABLE)
                    .or(() -> namedBySystem(system, variables))
                    .map(root -> new DefaultDataDirectory(
                            new DataDirectory(root), UserPaths.literalTildeNotice(root, variables)))
                    .orElseGet(() -> inHome(system, variables));
        } catch (InvalidInputException invalid) {
            throw ClusterException.wrongUsage(String.valueOf(invalid.getMessage()));
        }
    }

    private static Optional<Path> namedBySystem(OperatingSystem system, Map<String, String> variables) {
        return switch (system) {
            case WINDOWS -> Variables.path(variables, "LOCALAPPDATA").map(base -> base.resolve("Stationmaster/data"));
            case LINUX -> Variables.path(variables, "XDG_DATA_HOME").map(base -> base.resolve("stationmaster"));
            case MACOS -> Optional.empty();
        };
    }

    private static DefaultDataDirectory inHome(OperatingSystem system, Map<String, String> variables) {
        String relative = switch (system) {
            case WINDOWS -> "AppData/Local/Stationmaster/data";
            case MACOS -> "Library/Application Support/Stationmaster/data";
            case LINUX -> ".local/share/stationmaster";
        };
        Path wanted = UserPaths.home(variables).resolve(relative);
        Path root = UserPaths.inHome(variables, relative, path -> !new DataDirectory(path).isNew());
        return new DefaultDataDirectory(
                new DataDirectory(root),
                root.equals(wanted)
                        ? Optional.empty()
                        : Optional.of("Using the cluster in " + root + ", because HOME has none in " + wanted
                                + ". To choose a directory, set " + DataDirectory.VARIABLE + " or use --data"));
    }
}
