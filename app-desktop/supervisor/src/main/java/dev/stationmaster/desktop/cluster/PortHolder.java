package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Who listens on a port, where the system tells: on Linux through `/proc`, on macOS through `lsof`, on Windows
/// through `netstat`.
final class PortHolder {
    private static final Path PROC = Path.of("/proc");
    private static final String LISTENING = "0A";
    private static final int PROGRAM_SECONDS_MAX = 5;

    private PortHolder() {}

    /// Program and pid, as in `java (pid 123)`; empty where it cannot be seen.
    static Optional<String> of(int port) {
        return switch (OperatingSystem.current()) {
            case LINUX -> byProc(port);
            case MACOS ->
                firstOf(output("/usr/sbin/lsof", "-nP", "-t", "-iTCP:" + port, "-sTCP:LISTEN")
                        .lines());
            case WINDOWS -> {
                String windows = Variables.all().getOrDefault("SystemRoot", "C:\\Windows");
                yield firstOf(netstatListeners(output(windows + "\\System32\\netstat.exe", "-ano"), port));
            }
        };
    }

    /// Lines are `TCP local remote state pid`. The state is localized, so a listener is known by its remote port 0.
    static Stream<String> netstatListeners(String output, int port) {
        return output.lines()
                .map(line -> line.strip().split("\\s+"))
                .filter(fields -> fields.length >= 5
                        && fields[0].equals("TCP")
                        && fields[1].endsWith(":" + port)
                        && fields[2].endsWith(":0"))
                .map(fields -> fields[fields.length - 1]);
    }

    /// Empty if the program is missing; a slow one is killed.
    private static String output(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            process.onExit()
                    .completeOnTimeout(process, PROGRAM_SECONDS_MAX, TimeUnit.SECONDS)
                    .thenAccept(started -> started.toHandle().destroyForcibly());
            try (InputStream out = process.getInputStream()) {
                String text = new String(out.readAllBytes(), StandardCharsets.ISO_8859_1);
                // The last line of a program that was killed may be incomplete.
                return text.substring(0, text.lastIndexOf('\n') + 1);
            }
        } catch (IOException unknown) {
            return "";
        }
    }

    /// @param pids as `lsof -t` prints them
    static Optional<String> firstOf(Stream<String> pids) {
        return pids.filter(pid -> pid.matches("[0-9]{1,10}"))
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .findFirst()
                .map(PortHolder::described);
    }

    private static Optional<String> byProc(int port) {
        Set<String> sockets = new HashSet<>();
        for (String table : List.of("tcp", "tcp6")) {
            sockets.addAll(listeners(PROC.resolve("net").resolve(table), port));
        }
        return sockets.isEmpty() ? Optional.empty() : owner(sockets);
    }

    /// Lines are `sl local_address rem_address st … inode`, addresses and ports in hexadecimal.
    private static Set<String> listeners(Path table, int port) {
        Set<String> inodes = new HashSet<>();
        try (Stream<String> lines = Files.lines(table)) {
            lines.skip(1).map(line -> line.strip().split("\\s+")).forEach(fields -> {
                if (fields.length > 9 && fields[3].equals(LISTENING) && fields[1].endsWith(":%04X".formatted(port))) {
                    inodes.add("socket:[" + fields[9] + "]");
                }
            });
        } catch (IOException | java.io.UncheckedIOException unknown) {
            // No such table on this system.
        }
        return inodes;
    }

    private static Optional<String> owner(Set<String> sockets) {
        return ProcessHandle.allProcesses()
                .filter(process -> holds(process.pid(), sockets))
                .findFirst()
                .map(PortHolder::described);
    }

    private static String described(ProcessHandle process) {
        return name(process) + " (pid " + process.pid() + ")";
    }

    private static boolean holds(long pid, Set<String> sockets) {
        try (Stream<Path> files = Files.list(PROC.resolve(pid + "/fd"))) {
            return files.anyMatch(file -> sockets.contains(target(file)));
        } catch (IOException | java.io.UncheckedIOException hidden) {
            return false;
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException gone) {
            return "";
        }
    }

    private static String name(ProcessHandle process) {
        return process.info()
                .command()
                .map(command -> String.valueOf(Path.of(command).getFileName()))
                .orElse("a process");
    }
}
