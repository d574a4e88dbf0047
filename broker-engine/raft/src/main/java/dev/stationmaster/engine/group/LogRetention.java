package dev.stationmaster.engine.group;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Decides how much of a group's log is purged. Only log below a durable checkpoint ever is.
///
/// Log that all followers have is kept for a minute. Log that one lacks is kept up to [LogLimits#retentionBytes] or an
/// eighth of the free space, whichever is less. While a snapshot is transferred, and while its receiver then catches
/// up,
/// the bound is a quarter of the free space: the receiver needs the log that follows the snapshot.
///
/// Confined to the group loop, except for [#onSnapshotActivity].
final class LogRetention {
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long LEASE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LogLimits limits;
    private final LongSupplier freeBytes;

    /// Durable checkpoints whose log is still there, oldest first.
    private final ArrayDeque<Checkpoint> checkpoints = new ArrayDeque<>();

    private volatile boolean snapshotActivity;
    private boolean leased;
    private long leaseRenewedNanos;
    private long lastNeededIndex = -1;

    /// @param logBytes how much log the loop had applied at that index
    record Checkpoint(long index, long logBytes, long nanos) {}

    /// @param freeBytes the free space of the volume, without its reserve
    LogRetention(LogLimits limits, LongSupplier freeBytes) {
        this.limits = limits;
        this.freeBytes = freeBytes;
    }

    /// How much log may be written until the next checkpoint: less than usual on a volume that is nearly full.
    long checkpointBytes() {
        return Math.min(limits.checkpointBytes(), Math.max(freeBytes.getAsLong() / 8, 8L << 20));
    }

    void onDurable(Checkpoint checkpoint) {
        checkpoints.add(checkpoint);
    }

    /// A snapshot is being sent or received. From any thread.
    void onSnapshotActivity() {
        snapshotActivity = true;
    }

    /// Returns the index up to which the log is to be purged now, or -1.
    ///
    /// @param neededIndex what all followers have; [Long#MAX_VALUE] in a group of one
    /// @param logBytes how much log the loop has applied
    long nextPurgeIndex(long neededIndex, long logBytes, long nowNanos) {
        updateLease(neededIndex, nowNanos);
        long free = freeBytes.getAsLong();
        long bound = leased ? free / 4 : Math.min(limits.retentionBytes(), free / 8);
        long purgeIndex = -1;
        for (Checkpoint oldest = checkpoints.peek(); oldest != null; oldest = checkpoints.peek()) {
            boolean expired = neededIndex == Long.MAX_VALUE || nowNanos - oldest.nanos() > KEPT_NANOS;
            boolean unneeded = expired && !leased && oldest.index() <= neededIndex;
            if (!unneeded && logBytes - oldest.logBytes() < bound) {
                break;
            }
            purgeIndex = checkpoints.remove().index();
        }
        return purgeIndex;
    }

    private void updateLease(long neededIndex, long nowNanos) {
        boolean caughtUp =
                checkpoints.isEmpty() || neededIndex >= checkpoints.getLast().index();
        boolean catchingUp = leased && !caughtUp && neededIndex > lastNeededIndex;
        lastNeededIndex = neededIndex;
        if (snapshotActivity || catchingUp) {
            snapshotActivity = false;
            leased = true;
            leaseRenewedNanos = nowNanos;
        } else if (caughtUp || nowNanos - leaseRenewedNanos > LEASE_NANOS) {
            leased = false;
        }
    }
}
