package dev.stationmaster.engine.group;

import java.io.File;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Whether the files in a directory have reached a limit. They are measured in the background, at most once a second
/// and for at most a tenth of the time.
final class DiskUsage {
    private static final Logger LOG = LoggerFactory.getLogger(DiskUsage.class);
    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final int PAUSE_FACTOR = 9;

    private final Path directory;
    private final long limitBytes;
    private final Executor executor;
    private volatile boolean measuring;
    private volatile boolean atLimit;
    private volatile long measuredBytes;
    private volatile long nextTicks = System.nanoTime();

    /// @param limitBytes 0 for no limit
    DiskUsage(Path directory, long limitBytes, Executor executor) {
        this.directory = directory;
        this.limitBytes = limitBytes;
        this.executor = executor;
    }

    /// Returns the result of the last measurement, and starts the next one if it is due. Called by one thread.
    boolean isAtLimit(long ticks) {
        if (limitBytes > 0 && !measuring && ticks - nextTicks >= 0) {
            measuring = true;
            executor.execute(this::measure);
        }
        return atLimit;
    }

    /// By the last measurement.
    boolean exceedsLimitBy(long bytes) {
        return limitBytes > 0 && measuredBytes - limitBytes >= bytes;
    }

    private void measure() {
        long start = System.nanoTime();
        long bytes = size(directory.toFile());
        boolean now = bytes >= limitBytes;
        if (now != atLimit) {
            LOG.warn(
                    "{} holds {} bytes, and the disk limit is {}; {}",
                    directory,
                    bytes,
                    limitBytes,
                    now ? "this node rejects new messages" : "this node is below the limit again");
        }
        measuredBytes = bytes;
        atLimit = now;
        long end = System.nanoTime();
        nextTicks = end + Math.max(PAUSE_NANOS_MIN, PAUSE_FACTOR * (end - start));
        measuring = false;
    }

    /// A file that is deleted meanwhile counts as empty.
    private static long size(File file) {
        File[] children = file.listFiles();
        if (children == null) {
            return file.length();
        }
        long bytes = 0;
        for (File child : children) {
            bytes += size(child);
        }
        return bytes;
    }
}
