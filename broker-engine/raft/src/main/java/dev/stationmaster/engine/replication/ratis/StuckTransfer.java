package dev.stationmaster.engine.replication.ratis;

import java.time.Duration;

/// Detects a leader that is stuck in a leadership transfer. If a transfer fails at once, as it can when the transferee
/// has just stopped, Ratis 3.3 leaves it pending without a timeout and rejects every write until the next election.
/// Thread-safe.
final class StuckTransfer {
    /// Longer than a transfer with all its retries.
    static final Duration TIMEOUT = Duration.ofSeconds(4);

    private volatile boolean rejecting;
    private long term;
    private long sinceNanos;

    void onAccepted() {
        if (rejecting) {
            rejecting = false;
        }
    }

    /// A write was rejected because a transfer is pending.
    ///
    /// @return whether the leader must step down; true at most once for each [#TIMEOUT]
    synchronized boolean onRejected(long currentTerm, long nowNanos) {
        boolean continues = rejecting && term == currentTerm;
        if (continues && nowNanos - sinceNanos < TIMEOUT.toNanos()) {
            return false;
        }
        rejecting = true;
        term = currentTerm;
        sinceNanos = nowNanos;
        return continues;
    }
}
