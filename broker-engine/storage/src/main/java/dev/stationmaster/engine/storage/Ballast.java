package dev.stationmaster.engine.storage;

import dev.stationmaster.engine.DiskReserve;
import dev.stationmaster.engine.worker.Worker;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Random;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file that holds disk space for a node and is deleted when the volume runs out, so that acknowledgements, deletes
/// and checkpoints can still be written. [DiskReserve] limits only the node's own messages; the ballast covers other
/// programs filling the volume.
///
/// The file itself is the only state: a writer that fails finds it in a parent directory ([#retrying]). Thread-safe.
public final class Ballast implements AutoCloseable {
    public static final String FILE_NAME = "stationmaster.ballast";

    private static final Logger LOG = LoggerFactory.getLogger(Ballast.class);
    private static final long BYTES_MAX = 32L << 20;

    /// The ballasts of five nodes on one volume stay below [DiskReserve], so releasing them admits no messages.
    private static final int VOLUME_FRACTION = 128;

    /// The file grows by this much per check, which keeps it out of a node's start.
    private static final int STEP_BYTES = 256 * 1024;

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
    /// Applies while the file is complete and [#AMPLE_BYTES] are free.
    private static final Duration RELAXED_INTERVAL = Duration.ofSeconds(2);

    private static final long AMPLE_BYTES = 4L << 30;

    /// Held while the file is deleted: the space is free only when the deletion returns.
    private static final Object RELEASE_LOCK = new Object();

    private final Path directory;
    private final Worker worker;
    /// Confined to the worker.
    private Duration interval = CHECK_INTERVAL;

    /// A write that may be repeated after it failed. Never an fsync: a second one does not report what the first lost.
    ///
    /// @param <T> its result
    @FunctionalInterface
    public interface Write<T> {
        T run() throws IOException;
    }

    private Ballast(Path directory) {
        this.directory = directory;
        this.worker = Worker.paced("disk ballast", Duration.ZERO, () -> Thread.sleep(interval), this::check);
    }

    /// Maintains the ballast of a node's directory. On a full volume it is released before this returns.
    public static Ballast start(Path directory) {
        releaseIfExhausted(directory);
        Ballast ballast = new Ballast(directory);
        ballast.worker.start();
        return ballast;
    }

    /// Runs a write to `file`. If it fails, releases the node's ballast when the volume is full, and runs it once more.
    public static <T> T retrying(Path file, Write<T> write) throws IOException {
        try {
            return write.run();
        } catch (IOException first) {
            releaseAbove(file);
            try {
                return write.run();
            } catch (IOException second) {
                second.addSuppressed(first);
                throw second;
            }
        }
    }

    private static void releaseAbove(Path file) {
        synchronized (RELEASE_LOCK) {
            for (Path parent = file.toAbsolutePath().getParent(); parent != null; parent = parent.getParent()) {
                if (Files.exists(parent.resolve(FILE_NAME))) {
                    releaseIfExhausted(parent);
                    return;
                }
            }
        }
    }

    private static void releaseIfExhausted(Path directory) {
        long free = directory.toFile().getUsableSpace();
        if (free >= targetBytes(directory) / 2) {
            return;
        }
        Path file = directory.resolve(FILE_NAME);
        try {
            boolean released;
            synchronized (RELEASE_LOCK) {
                released = Files.deleteIfExists(file);
            }
            if (released) {
                LOG.warn("The volume containing {} has {} bytes left; released the ballast file", directory, free);
            }
        } catch (IOException e) {
            LOG.warn("Cannot release the ballast file {}: {}", file, e.toString());
        }
    }

    private static long targetBytes(Path directory) {
        return Math.min(directory.toFile().getTotalSpace() / VOLUME_FRACTION, BYTES_MAX);
    }

    private void check() {
        releaseIfExhausted(directory);
        File file = directory.resolve(FILE_NAME).toFile();
        long missing = targetBytes(directory) - file.length();
        long free = directory.toFile().getUsableSpace();
        interval = missing <= 0 && free >= AMPLE_BYTES ? RELAXED_INTERVAL : CHECK_INTERVAL;
        if (missing > 0 && free - missing >= DiskReserve.bytes(directory)) {
            grow(file.toPath(), (int) Math.min(missing, STEP_BYTES));
        }
    }

    private static void grow(Path file, int bytes) {
        // Zeros would take no space on a file system that compresses.
        byte[] filler = new byte[bytes];
        new Random(file.toFile().length()).nextBytes(filler);
        try {
            Files.write(file, filler, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.debug("Cannot extend the ballast file {}; will retry", file, e);
        }
    }

    /// Leaves the file in place for the next start.
    @Override
    public void close() {
        worker.close();
        worker.awaitEnd(Duration.ofSeconds(1));
    }
}
