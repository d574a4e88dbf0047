package dev.stationmaster.engine.group;

import dev.stationmaster.engine.DiskLimit;
import dev.stationmaster.engine.DiskReserve;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Whether the volume containing a node's data has room for more messages. The last part of it is kept for
/// acknowledgements,
/// deletes, purges and checkpoints: a log that cannot be written stops its replica. Looked at by one thread, asked by
/// any. A volume that does not tell its space counts as having room.
final class DiskSpace {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long AMPLE_BYTES = 1L << 30;

    /// A message that moves frees its space only with its whole segment.
    private static final long LIMIT_RESERVE_BYTES = 256L << 20;

    private final Path directory;
    private final DiskUsage usage;
    private long lookedTicks;
    /// Whether the last look failed, which is said once.
    private boolean silent;

    private volatile boolean full;
    private volatile boolean atLimit;
    private volatile long spareBytes;
    private volatile boolean hasReserve;

    DiskSpace(Path directory) {
        this.directory = directory;
        this.usage = new DiskUsage(
                directory.resolve("streams"),
                DiskLimit.bytes(),
                task -> Thread.ofVirtual().name("disk-usage").start(task));
        look(System.nanoTime());
    }

    /// Looks again when the last look is old.
    ///
    /// @return whether that changed the answer
    boolean changed(long ticks) {
        boolean before = isFull();
        if (ticks - lookedTicks >= LOOK_NANOS) {
            look(ticks);
        }
        return before != isFull();
    }

    /// Whether the volume is full or the [DiskLimit] is reached.
    boolean isFull() {
        return full || atLimit;
    }

    /// Whether the volume is full, or another program could fill it within about a second.
    boolean isNearlyFull() {
        return isFull() || spareBytes < AMPLE_BYTES;
    }

    /// Whether less than a quarter of the volume's reserve is used, and the [DiskLimit] is not exceeded by much.
    boolean hasReserve() {
        return hasReserve;
    }

    boolean isVolumeFull() {
        return full;
    }

    /// Free bytes above half of the reserve. Compaction may use that half, since it gives back more than it takes.
    long spareBytes() {
        return spareBytes;
    }

    private void look(long ticks) {
        lookedTicks = ticks;
        atLimit = usage.isAtLimit(ticks);
        long free = directory.toFile().getUsableSpace();
        long keptBytes = DiskReserve.bytes(directory);
        boolean now = free < keptBytes;
        if (now != full) {
            LOG.warn(
                    now
                            ? "{} bytes are free on the volume containing {}, below the reserve of {}; this node rejects new messages"
                            : "{} bytes are free on the volume containing {}, above the reserve of {}; this node accepts messages again",
                    free,
                    directory,
                    keptBytes);
        }
        full = now;
        hasReserve = free >= keptBytes - keptBytes / 4 && !usage.exceedsLimitBy(LIMIT_RESERVE_BYTES);
        spareBytes = keptBytes == 0 ? Long.MAX_VALUE : free - keptBytes / 2;
        if (keptBytes == 0 && !silent) {
            LOG.warn(
                    "Cannot determine the free space on the volume containing {}; the disk reserve is disabled",
                    directory);
        }
        silent = keptBytes == 0;
    }
}
