package dev.stationmaster.desktop.cluster;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One drill in the supervisor. Its owner renews the lease with each request. The fault is undone when its time is
/// over, on request, when the lease expires and when another node fails.
///
/// Requests may come from any thread. One thread calls [#advance], which blocks while it changes a node.
final class FaultLease {
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// How long an injection waits for a cluster that cannot spare the node.
    static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(FaultLease.class);

    /// The fault on its node.
    interface Target {
        /// @throws ClusterException if the cluster cannot spare the node now
        void requireSafe();

        void inject();

        /// @param isEarly whether the fault ends before its time
        void undo(boolean isEarly);

        boolean areOtherNodesRunning();

        /// Deletes the drill's station for an owner that is gone.
        void deleteStation(String name);
    }

    private final String station;
    private final Duration duration;
    private final Target target;
    private final LongSupplier nanos;
    private volatile long renewedNanos;
    private volatile long injectRequestedNanos;
    private volatile boolean isInjectRequested;
    private volatile boolean isUndoRequested;
    private volatile boolean isReleased;
    private volatile long injectedAtMillis;
    private volatile long undoneAtMillis;
    private volatile boolean isRestored;
    private volatile String earlyEnd = "";
    private volatile String error = "";
    private long injectedNanos;

    FaultLease(String station, Duration duration, Target target, LongSupplier nanos) {
        this.station = station;
        this.duration = duration;
        this.target = target;
        this.nanos = nanos;
        this.renewedNanos = nanos.getAsLong();
    }

    String station() {
        return station;
    }

    /// @param action `renew`, `inject`, `undo` or `release`
    FaultStatus request(String action) {
        switch (action) {
            case "renew" -> {}
            case "inject" -> {
                if (!isInjectRequested) {
                    injectRequestedNanos = nanos.getAsLong();
                    isInjectRequested = true;
                }
            }
            case "undo" -> isUndoRequested = true;
            case "release" -> isReleased = true;
            default ->
                throw ClusterException.wrongUsage(
                        "unknown drill action '" + action + "' (expected: begin, renew, inject, undo or release)");
        }
        renewedNanos = nanos.getAsLong();
        // Read first: the other fields are final once it is set.
        boolean restored = isRestored;
        return new FaultStatus(true, station, injectedAtMillis, undoneAtMillis, restored, earlyEnd, error);
    }

    /// Takes the next step, if one is due.
    ///
    /// @return false when the drill is over
    boolean advance() {
        boolean isExpired = nanos.getAsLong() - renewedNanos > TIMEOUT.toNanos();
        if (!isRestored) {
            if (isExpired) {
                undo("the drill's owner stopped responding");
            } else if (isUndoRequested || isReleased) {
                undo("undone on request");
            } else if (injectedAtMillis == 0) {
                maybeInject();
            } else if (!target.areOtherNodesRunning()) {
                undo("another node failed");
            } else if (nanos.getAsLong() - injectedNanos >= duration.toNanos()) {
                undo("");
            }
            return true;
        }
        if (isExpired && !isReleased) {
            attempt(() -> target.deleteStation(station));
        }
        return !isExpired && !isReleased;
    }

    private void maybeInject() {
        if (!isInjectRequested || isSettling()) {
            return;
        }
        attempt(() -> {
            target.requireSafe();
            injectedNanos = nanos.getAsLong();
            injectedAtMillis = System.currentTimeMillis();
            target.inject();
        });
        if (!error.isEmpty()) {
            undo("the fault could not be injected");
        }
    }

    /// Moving the leadership to the drill's node can be followed by elections in other Raft groups.
    private boolean isSettling() {
        if (nanos.getAsLong() - injectRequestedNanos >= SETTLE_TIMEOUT.toNanos()) {
            return false;
        }
        try {
            target.requireSafe();
            return false;
        } catch (ClusterException _) {
            return true;
        }
    }

    private void undo(String reason) {
        earlyEnd = reason;
        if (injectedAtMillis != 0) {
            LOG.info("{}: undoing the fault{}", station, reason.isEmpty() ? "" : " early: " + reason);
            undoneAtMillis = System.currentTimeMillis();
            attempt(() -> target.undo(!reason.isEmpty()));
        }
        isRestored = true;
    }

    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException failure) {
            LOG.warn("{}: {}", station, failure.getMessage());
            error = String.valueOf(failure.getMessage());
        }
    }
}
