package dev.stationmaster.metadata.embedded;

import dev.stationmaster.metadata.EmbeddedDatabaseException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What a running server writes about itself into `postmaster.pid`: line 1 its pid, line 2 its data directory,
/// line 3 when it started in seconds, line 8 its state.
record PostmasterFile(long pid, String directory, Instant startedAt, String state) {
    static final String NAME = "postmaster.pid";
    /// No system gives so high a number to a process.
    private static final int NOBODY = Integer.MAX_VALUE;
    /// A process that began this much apart from what the file says is another one with a reused pid.
    private static final Duration START_TOLERANCE = Duration.ofSeconds(10);

    static Optional<PostmasterFile> read(Path dataDirectory) {
        try {
            List<String> lines = Files.readAllLines(dataDirectory.resolve(NAME), StandardCharsets.ISO_8859_1);
            return Optional.of(new PostmasterFile(
                    Long.parseLong(lines.get(0).strip()),
                    new String(lines.get(1).getBytes(StandardCharsets.ISO_8859_1), Program.ENCODING),
                    Instant.ofEpochSecond(Long.parseLong(lines.get(2).strip())),
                    lines.size() < 8 ? "starting" : lines.get(7).strip()));
        } catch (IOException | IndexOutOfBoundsException | NumberFormatException cause) {
            // Absent, or being written just now.
            return Optional.empty();
        }
    }

    /// Lets a server start after a crash, whoever has the dead one's pid now. PostgreSQL would take any living
    /// process of that pid for it, and a damaged file for a server that is starting. All but the pid stays, since
    /// by it the new one sees whether children of the dead one still hold its memory.
    ///
    /// To be called when no server runs on the data.
    static void disown(Path dataDirectory) {
        Path file = dataDirectory.resolve(NAME);
        try {
            if (read(dataDirectory).isEmpty()) {
                Files.deleteIfExists(file);
                return;
            }
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            Files.writeString(file, NOBODY + text.substring(text.indexOf('\n')), StandardCharsets.ISO_8859_1);
        } catch (IOException cause) {
            throw new EmbeddedDatabaseException(
                    "SM-DATABASE-START", "Failed to write " + file + ": " + cause.getMessage(), cause);
        }
    }

    boolean isReady() {
        return state.equals("ready");
    }

    /// The server's process, if it still runs: a PostgreSQL of that pid that names the directory, or that started
    /// then. Empty in the copy of a directory, whose file describes the server of the original.
    Optional<ProcessHandle> process(Path dataDirectory) {
        return ProcessHandle.of(pid)
                .filter(_ -> !isCopiedTo(dataDirectory))
                .filter(ProcessHandle::isAlive)
                .filter(PostmasterFile::isPostgres)
                .filter(process -> names(process, dataDirectory)
                        || startedThen(process.info().startInstant()));
    }

    private boolean isCopiedTo(Path dataDirectory) {
        try {
            return !Files.isSameFile(Path.of(directory), dataDirectory);
        } catch (IOException | InvalidPathException _) {
            // The directory was moved, or is mounted under another name.
            return false;
        }
    }

    /// True also where the system does not tell.
    private static boolean isPostgres(ProcessHandle process) {
        return process.info()
                .command()
                .map(program -> Path.of(program).getFileName().toString().startsWith("postgres"))
                .orElse(true);
    }

    private static boolean names(ProcessHandle process, Path dataDirectory) {
        return process.info()
                .commandLine()
                .filter(line -> line.contains(dataDirectory.toString()))
                .isPresent();
    }

    /// Every system tells when our own processes started. macOS and Windows may tell nothing of those of others.
    boolean startedThen(Optional<Instant> told) {
        return told.map(start -> Duration.between(start, startedAt).abs().compareTo(START_TOLERANCE) < 0)
                .orElse(false);
    }
}
