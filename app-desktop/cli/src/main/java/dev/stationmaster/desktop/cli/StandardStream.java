package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.engine.input.Variables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The file name `-`, which stands for standard input or output. A file of that name is `./-`.
final class StandardStream {
    static final String INPUT = "standard input";
    private static final int CHUNK_BYTES = 1 << 16;

    private StandardStream() {}

    static boolean isDash(Path file) {
        return file.toString().equals("-");
    }

    static byte[] readBytes(Path file, long maxBytes) {
        return isDash(file) ? TextFiles.readBytes(System.in, INPUT, maxBytes) : TextFiles.readBytes(file, maxBytes);
    }

    static String readText(Path file, long maxBytes) {
        return TextFiles.decode(readBytes(file, maxBytes), isDash(file) ? INPUT : file.toString());
    }

    /// For a reader that needs a regular file, because it reads it twice.
    static <T> T reading(Path file, FileAction<T> action) throws IOException, InterruptedException {
        if (!isDash(file)) {
            return action.apply(file);
        }
        try (Spool spool = new Spool()) {
            Files.copy(System.in, spool.file);
            return action.apply(spool.file);
        } catch (LinkException failure) {
            throw LinkException.refused(
                    failure.problem().code(), Spool.unnamed(failure.problem().message(), INPUT));
        }
    }

    /// Standard output gets the file only once it is complete and verified, so a failure never looks like its end.
    static <T> T writing(Path file, FileAction<T> action) throws IOException, InterruptedException {
        if (!isDash(file)) {
            return action.apply(file);
        }
        Output out = Output.stdout();
        try (Spool spool = new Spool()) {
            T result = action.apply(spool.file);
            try (InputStream in = Files.newInputStream(spool.file)) {
                byte[] chunk = in.readNBytes(CHUNK_BYTES);
                while (chunk.length > 0 && !out.isClosed()) {
                    out.printChunk(chunk);
                    chunk = in.readNBytes(CHUNK_BYTES);
                }
            }
            if (out.isClosed()) {
                throw ClusterException.failed("SM-FAILED", "Standard output was closed before the end");
            }
            return result;
        } catch (LinkException failure) {
            String message =
                    failure.problem().message().replaceFirst("(?s); \\S+ was not written, and the partial.*", "");
            throw LinkException.refused(failure.problem().code(), Spool.unnamed(message, "a temporary file"));
        }
    }

    /// For content that is not text.
    static void requireNoTerminal(Path file) {
        if (isDash(file) && Output.stdout().isTerminal()) {
            throw ClusterException.wrongUsage(
                    "Standard output is a terminal. Redirect it, or name a file in place of -");
        }
    }

    /// Prints a command's result, on standard error if standard output carries the file.
    static void report(Remote remote, Path file, Object value, List<String> lines) {
        if (!isDash(file)) {
            remote.report(value, lines);
        } else if (remote.json()) {
            Output.stderr().printJson(value);
        } else {
            lines.forEach(Output.stderr()::println);
        }
    }

    static String outputName(Path file) {
        return isDash(file) ? "standard output" : file.toString();
    }

    /// Reads or writes a regular file.
    @FunctionalInterface
    interface FileAction<T> {
        T apply(Path file) throws IOException, InterruptedException;
    }

    /// A file in a temporary directory that only this user can open.
    private static final class Spool implements AutoCloseable {
        private static final String PREFIX = "stationmaster-spool-";
        private static final String NAME = "content";

        private final Path directory;
        private final Path file;
        private final Path unfinishedExport;

        Spool() throws IOException {
            directory = Files.createTempDirectory(
                    Variables.path(Variables.all(), "TMPDIR")
                            .orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir"))),
                    PREFIX);
            file = directory.resolve(NAME);
            unfinishedExport = directory.resolve(NAME + ".stationmaster-part");
            // For Ctrl-C; they are deleted in the reverse order.
            Stream.of(directory, file, unfinishedExport)
                    .forEach(path -> path.toFile().deleteOnExit());
        }

        static String unnamed(String message, String name) {
            return message.replaceAll("\\S*" + PREFIX + "[0-9]+[/\\\\]" + NAME, name);
        }

        @Override
        public void close() throws IOException {
            for (Path path : List.of(unfinishedExport, file, directory)) {
                Files.deleteIfExists(path);
            }
        }
    }
}
