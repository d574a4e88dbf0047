package dev.stationmaster.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/// Two plain files that prove what a power cut drops and what it keeps.
public final class ControlFiles {
    private static final int BYTES = 1 << 20;

    private final Path unflushed;
    private final Path flushed;

    public ControlFiles(Path root) {
        this.unflushed = root.resolve("unflushed");
        this.flushed = root.resolve("flushed");
    }

    public void write() throws IOException {
        Files.deleteIfExists(unflushed);
        Files.write(flushed, bytes(), StandardOpenOption.CREATE, StandardOpenOption.SYNC);
        Files.write(unflushed, bytes());
    }

    /// Returns what became of the file that was not flushed.
    public String check() throws IOException {
        assertThat(Files.readAllBytes(flushed)).as("file that was flushed").isEqualTo(bytes());
        String found = "missing";
        if (Files.exists(unflushed)) {
            byte[] left = Files.readAllBytes(unflushed);
            assertThat(left).as("file that was not flushed").isNotEqualTo(bytes());
            found = left.length + " of " + BYTES + " bytes";
        }
        return found;
    }

    private static byte[] bytes() {
        byte[] bytes = new byte[BYTES];
        Arrays.fill(bytes, (byte) 'x');
        return bytes;
    }
}
