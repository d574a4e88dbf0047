package dev.stationmaster.desktop.cluster;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// When a process that ended unasked is started again: after 1, 2, 4, … s, a minute at most, the longer the more
/// often it ended in the last ten minutes. An exit while the disk is full does not count: the process is tried again
/// every ten seconds, so that it is back soon after there is space. Confined to the supervisor's loop.
final class RestartPolicy {
    private static final int NODE_RESTARTS_MAX = 5;
    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);
    private static final Duration FULL_DISK_WAIT = Duration.ofSeconds(10);

    private final int restartsMax;
    private final BooleanSupplier diskFull;
    private final Deque<Long> restarts = new ArrayDeque<>();

    private RestartPolicy(int restartsMax, BooleanSupplier diskFull) {
        this.diskFull = diskFull;
        this.restartsMax = restartsMax;
    }

    /// The others carry on without it; five starts in ten minutes are enough to know that it does not run.
    static RestartPolicy ofNode(BooleanSupplier diskFull) {
        return new RestartPolicy(NODE_RESTARTS_MAX, diskFull);
    }

    /// There is one only, and a cluster without it is half a cluster: it is never given up.
    static RestartPolicy ofService(BooleanSupplier diskFull) {
        return new RestartPolicy(Integer.MAX_VALUE, diskFull);
    }

    /// @param nowNanos monotonic time of the end
    /// @return how long to wait, empty to leave it down
    Optional<Duration> onEnd(long nowNanos) {
        if (diskFull.getAsBoolean()) {
            return Optional.of(FULL_DISK_WAIT);
        }
        while (!restarts.isEmpty() && nowNanos - restarts.peekFirst() > WINDOW.toNanos()) {
            restarts.removeFirst();
        }
        if (restarts.size() >= restartsMax) {
            return Optional.empty();
        }
        Duration wait = Duration.ofSeconds(1L << Math.min(restarts.size(), 6));
        restarts.addLast(nowNanos);
        return Optional.of(wait.compareTo(WAIT_MAX) < 0 ? wait : WAIT_MAX);
    }

    /// Somebody looked after it.
    void forget() {
        restarts.clear();
    }
}
