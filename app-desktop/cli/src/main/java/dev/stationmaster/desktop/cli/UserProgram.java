package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.metadata.OperatingSystem;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The command of `stationmaster run`, whose program exists.
record UserProgram(List<String> command) {
    /// As in POSIX shells.
    private static final int NOT_EXECUTABLE = 126;

    private static final int NOT_FOUND = 127;

    /// A launcher script that sets a variable for our JVM saves the caller's value under this prefix; empty if unset.
    private static final String SAVED_PREFIX = "STATIONMASTER_CALLER_";

    /// @throws ClusterException if the program is not found or not executable
    static UserProgram find(List<String> command, Map<String, String> environment) {
        return find(command, environment, OperatingSystem.current());
    }

    static UserProgram find(List<String> command, Map<String, String> environment, OperatingSystem system) {
        String name = command.getFirst();
        boolean isWindows = system == OperatingSystem.WINDOWS;
        boolean isPath = name.contains("/") || (isWindows && name.contains("\\"));
        String searchPath = environment.getOrDefault("PATH", environment.getOrDefault("Path", "/bin:/usr/bin"));
        Stream<File> places = isPath
                ? Stream.of(new File(name))
                : Stream.of((isWindows ? ".;" + searchPath : searchPath).split(isWindows ? ";" : ":", -1))
                        .map(directory -> new File(directory.isEmpty() ? "." : directory, name));
        List<File> files = places.flatMap(file -> isWindows ? withExtensions(file, environment) : Stream.of(file))
                .filter(File::isFile)
                .toList();
        if (files.isEmpty()) {
            throw new ClusterException(
                    "SM-COMMAND-NOT-FOUND",
                    NOT_FOUND,
                    "Command '" + name + "' not found" + (isPath ? "" : " on the PATH")
                            + (name.contains(" ") ? ". To run a shell command, use: -- sh -c '...'" : ""));
        }
        File program = files.stream()
                .filter(File::canExecute)
                .findFirst()
                .orElseThrow(() -> cannotRun(name, files.getFirst() + " is not executable"));
        List<String> resolved = new ArrayList<>(command);
        if (isWindows) {
            // Java would try only .exe, and npm and Maven are batch files.
            resolved.set(0, program.getAbsolutePath());
        }
        return new UserProgram(resolved);
    }

    /// The name as given comes last: beside `npm.cmd` there is a shell script `npm`.
    private static Stream<File> withExtensions(File file, Map<String, String> environment) {
        String extensions = environment.getOrDefault("PATHEXT", ".COM;.EXE;.BAT;.CMD");
        return Stream.of((extensions + ";").split(";", -1)).map(extension -> new File(file.getPath() + extension));
    }

    /// Starts it with this process's standard streams, and with the caller's environment plus `variables`.
    Process start(Map<String, String> variables) {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        restoreCallerVariables(builder.environment());
        builder.environment().putAll(variables);
        try {
            return builder.start();
        } catch (IOException cause) {
            throw cannotRun(command.getFirst(), (cause.getCause() == null ? cause : cause.getCause()).getMessage());
        }
    }

    private static void restoreCallerVariables(Map<String, String> environment) {
        for (String saved : List.copyOf(environment.keySet())) {
            if (saved.startsWith(SAVED_PREFIX)) {
                String name = saved.substring(SAVED_PREFIX.length());
                String value = environment.remove(saved);
                if (value == null || value.isEmpty()) {
                    environment.remove(name);
                } else {
                    environment.put(name, value);
                }
            }
        }
    }

    private static ClusterException cannotRun(String name, @Nullable String reason) {
        return new ClusterException("SM-COMMAND-START", NOT_EXECUTABLE, "Cannot run '" + name + "': " + reason);
    }
}
