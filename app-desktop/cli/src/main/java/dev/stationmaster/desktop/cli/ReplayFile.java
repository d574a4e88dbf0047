package dev.stationmaster.desktop.cli;

import dev.stationmaster.engine.input.InvalidInputException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// The argument of `replay --file` as something that can be read twice: all of it is validated before any is sent.
///
/// @param isCopy whether `path` is a temporary copy of standard input or of a pipe
record ReplayFile(Path path, String name, boolean isCopy) implements AutoCloseable {
    static ReplayFile open(Path argument, InputStream stdin) {
        boolean isStdin = argument.toString().equals("-");
        String name = isStdin ? "standard input" : argument.toString();
        if (!isStdin && (Files.isRegularFile(argument) || Files.isDirectory(argument) || !Files.exists(argument))) {
            return new ReplayFile(argument, name, false);
        }
        try (InputStream in = isStdin ? stdin : Files.newInputStream(argument)) {
            Path copy = Files.createTempFile("stationmaster-replay-", ".tmp");
            // For a failure or an interrupt.
            copy.toFile().deleteOnExit();
            // Files.copy would replace the file, which only its owner can read.
            try (OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            return new ReplayFile(copy, name, true);
        } catch (IOException e) {
            throw new InvalidInputException("Cannot copy " + name + " to a temporary file: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        if (isCopy) {
            Files.deleteIfExists(path);
        }
    }
}
