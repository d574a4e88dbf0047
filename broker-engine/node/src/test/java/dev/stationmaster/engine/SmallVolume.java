package dev.stationmaster.engine;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A tmpfs mounted on a test's directory, which the test can fill.
public final class SmallVolume implements AutoCloseable {
    private static final long BYTES = 128L << 20;

    private final Path root;

    private SmallVolume(Path root) {
        this.root = root;
    }

    /// Skips the test where the process may not mount.
    public static SmallVolume mount(Path directory) {
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=" + BYTES, "tmpfs", directory.toString()),
                "needs the permission to mount a tmpfs");
        return new SmallVolume(directory);
    }

    /// Takes the space that is free at the call, and none that is released later.
    public void fill() throws IOException {
        byte[] block = new byte[1 << 20];
        long left = root.toFile().getUsableSpace();
        try (OutputStream out = Files.newOutputStream(root.resolve("filler"))) {
            for (; left > 0; left -= block.length) {
                out.write(block, 0, (int) Math.min(left, block.length));
            }
        } catch (IOException e) {
            // The product may have written meanwhile.
            if (left > 8L * block.length) {
                throw e;
            }
        }
    }

    public void free() throws IOException {
        Files.delete(root.resolve("filler"));
    }

    @Override
    public void close() {
        run("umount", "-l", root.toString());
    }

    private static boolean run(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.onExit().join().exitValue() == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }
}
