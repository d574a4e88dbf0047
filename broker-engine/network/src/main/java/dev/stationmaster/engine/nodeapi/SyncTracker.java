package dev.stationmaster.engine.nodeapi;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/// Decides from repeated observations whether a replica is in sync with its leader. Not thread-safe.
///
/// Lag is measured in time, as by Kafka's `replica.lag.time.max.ms`: for how long has the oldest entry that the
/// replica has not applied been committed? A busy follower that is always thousands of entries behind but applies
/// each within a moment is in sync. A follower that lacks a single entry of a quiet group is not.
///
/// A replica starts out of sync. It joins, at first and after it fell behind, by applying everything that was
/// committed up to [#JOIN_LAG_MAX] ago. That is stricter than [#LAG_MAX], so a replica near the limit does not
/// flap.
final class SyncTracker {
    static final Duration LAG_MAX = Duration.ofSeconds(5);
    static final Duration JOIN_LAG_MAX = Duration.ofSeconds(2);

    /// An election or a transfer of leadership that ends within this time changes nothing.
    static final Duration LEADERLESS_MAX = Duration.ofSeconds(2);

    private record Commit(long index, long seenNanos) {}

    /// Commit indexes that the replica has not reached, oldest first. At most one is older than [#LAG_MAX].
    private final Deque<Commit> pending = new ArrayDeque<>();

    private boolean inSync;
    private boolean leaderless;
    private long leaderlessSinceNanos;

    /// @return whether the replica is in sync
    boolean observe(long leaderCommitIndex, long appliedIndex, long nowNanos) {
        leaderless = false;
        if (pending.isEmpty() || leaderCommitIndex > pending.getLast().index()) {
            pending.addLast(new Commit(leaderCommitIndex, nowNanos));
        }
        boolean progressed = false;
        while (!pending.isEmpty() && pending.getFirst().index() <= appliedIndex) {
            pending.removeFirst();
            progressed = true;
        }
        Commit overdue = null;
        while (!pending.isEmpty() && nowNanos - pending.getFirst().seenNanos() >= LAG_MAX.toNanos()) {
            overdue = pending.removeFirst();
        }
        if (overdue != null) {
            pending.addFirst(overdue);
        }
        long lagNanos = pending.isEmpty() ? 0 : nowNanos - pending.getFirst().seenNanos();
        inSync = inSync ? overdue == null : progressed && lagNanos < JOIN_LAG_MAX.toNanos();
        return inSync;
    }

    /// As [#observe], while the leader's commit index is unknown.
    boolean observeNoLeader(long nowNanos) {
        if (!leaderless) {
            leaderless = true;
            leaderlessSinceNanos = nowNanos;
        }
        inSync &= nowNanos - leaderlessSinceNanos < LEADERLESS_MAX.toNanos();
        return inSync;
    }

    /// The replica stopped or is being replaced, and has to prove again that it is in sync.
    void reset() {
        pending.clear();
        inSync = false;
    }
}
