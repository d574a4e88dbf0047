package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.time.Ticker;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/// Proves that a replica still leads, from the send times of requests that a quorum has accepted. Thread-safe.
///
/// If a quorum accepts requests that were sent at time T, any later leader is elected after T. A new leader serves
/// only after [#TAKEOVER_NANOS], so this one may serve for that long after T. Unlike the usual lease, this does not
/// rely on followers withholding their votes, which they do not after a restart, a pre-vote or a leadership transfer.
///
/// Ratis' linearizable read is not used, because it skips the quorum for a commit index that it has confirmed once.
final class LeaderLease {
    /// A confirmation needs no request of its own if the quorum has accepted one that is at most this old.
    private static final long REUSE_NANOS = 25_000_000L;

    /// Includes a margin for clock drift.
    static final long TAKEOVER_NANOS = REUSE_NANOS + ReplicatedLog.LEASE_NANOS + 5_000_000L;

    private final Ticker clock;

    // Guarded by `this`; all belong to one term.
    private final Map<RaftPeerId, Follower> followers = new HashMap<>();
    private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();
    private long term = -1;
    private boolean leading;

    /// @param isQuorum whether these followers and the leader are one
    private record Waiter(long sentAfterNanos, Predicate<Set<RaftPeerId>> isQuorum, Consumer<Boolean> result) {}

    /// @param clock must count the time for which the machine was suspended
    LeaderLease(Ticker clock) {
        this.clock = clock;
    }

    /// @param wakeSender makes the follower's sender check [Follower#needsHeartbeat]
    synchronized Follower addFollower(long leaderTerm, RaftPeerId id, Runnable wakeSender) {
        if (leaderTerm > term) {
            term = leaderTerm;
            leading = true;
            followers.clear();
        }
        Follower follower = new Follower(wakeSender);
        followers.put(id, follower);
        return follower;
    }

    /// False for the leader of a group of one, which has no predecessor on another node.
    synchronized boolean hasFollowers() {
        return !followers.isEmpty();
    }

    void onLeadershipLost() {
        List<Waiter> failed;
        synchronized (this) {
            leading = false;
            failed = List.copyOf(waiters);
            waiters.clear();
            followers.clear();
        }
        failed.forEach(waiter -> waiter.result().accept(false));
    }

    /// See [ReplicatedLog#confirmLeadership].
    void confirm(long leaderTerm, Predicate<Set<RaftPeerId>> isQuorum, Consumer<Boolean> result) {
        Waiter waiter = new Waiter(clock.nanos() - REUSE_NANOS, isQuorum, result);
        List<Follower> asked = List.of();
        boolean confirmed;
        synchronized (this) {
            boolean current = leading && term == leaderTerm;
            confirmed = current ? isConfirmed(waiter) : isQuorum.test(Set.of());
            if (current && !confirmed) {
                waiters.add(waiter);
                asked = List.copyOf(followers.values());
            }
        }
        asked.forEach(Follower::requestHeartbeat);
        if (asked.isEmpty()) {
            result.accept(confirmed);
        }
    }

    private boolean isConfirmed(Waiter waiter) {
        Set<RaftPeerId> accepted = new HashSet<>();
        followers.forEach((id, follower) -> {
            if (follower.hasAccepted && follower.acceptedSentNanos - waiter.sentAfterNanos() >= 0) {
                accepted.add(id);
            }
        });
        return waiter.isQuorum().test(accepted);
    }

    private synchronized @Nullable Waiter pollConfirmed() {
        return !waiters.isEmpty() && isConfirmed(waiters.getFirst()) ? waiters.removeFirst() : null;
    }

    /// The requests of one sender.
    final class Follower {
        private static final int TRACKED_REQUESTS = 256;

        private final Runnable wakeSender;
        private final long[] callIds = new long[TRACKED_REQUESTS];
        private final long[] sentNanos = new long[TRACKED_REQUESTS];
        private volatile boolean needsHeartbeat;
        private boolean hasAccepted;
        private long acceptedSentNanos;

        private Follower(Runnable wakeSender) {
            this.wakeSender = wakeSender;
            Arrays.fill(callIds, -1);
        }

        private void requestHeartbeat() {
            needsHeartbeat = true;
            wakeSender.run();
        }

        boolean needsHeartbeat() {
            return needsHeartbeat;
        }

        void onSending(long callId, boolean isHeartbeat) {
            if (isHeartbeat) {
                needsHeartbeat = false;
            }
            int slot = Math.floorMod(callId, TRACKED_REQUESTS);
            synchronized (LeaderLease.this) {
                callIds[slot] = callId;
                sentNanos[slot] = clock.nanos();
            }
        }

        /// The follower recognized this leader, whether or not its log matched.
        void onAccepted(long callId) {
            int slot = Math.floorMod(callId, TRACKED_REQUESTS);
            synchronized (LeaderLease.this) {
                if (callIds[slot] == callId && (!hasAccepted || sentNanos[slot] - acceptedSentNanos > 0)) {
                    hasAccepted = true;
                    acceptedSentNanos = sentNanos[slot];
                }
            }
            for (Waiter waiter = pollConfirmed(); waiter != null; waiter = pollConfirmed()) {
                waiter.result().accept(true);
            }
        }
    }
}
