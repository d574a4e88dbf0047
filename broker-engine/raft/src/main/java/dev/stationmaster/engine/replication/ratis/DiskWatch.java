package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.LogProblem;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Notices that a replica's writes do not return. Thread-safe.
///
/// Time is counted in calls of [#tick], so a pause of the whole process or machine is not taken for a stall.
final class DiskWatch {
    static final Duration PERIOD = Duration.ofMillis(250);
    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(2);

    private final long timeoutTicks;
    private final Set<Object> writes = ConcurrentHashMap.newKeySet();
    private volatile long stalledTicks;

    // Confined to the caller of tick.
    private Map<Object, Long> ages = Map.of();
    private long overtakenTicks;
    private long lastAppliedIndex;

    interface Write {
        void run() throws IOException;
    }

    /// A raised election timeout means that the machine is expected to stall for longer.
    DiskWatch(Duration electionTimeoutMax) {
        this.timeoutTicks =
                Collections.max(List.of(TIMEOUT_MIN, electionTimeoutMax)).dividedBy(PERIOD);
    }

    /// Runs a write outside the log.
    void watch(Write write) throws IOException {
        Object token = new Object();
        writes.add(token);
        try {
            write.run();
        } finally {
            writes.remove(token);
        }
    }

    /// To be called once in each [#PERIOD].
    ///
    /// @param unflushedIndex the oldest entry that awaits its fsync
    /// @param overtaken whether this replica leads, and a quorum of others has stored an entry after `appliedIndex`
    /// @return whether only this replica's disk keeps the group from making progress. It does not when all disks
    ///     stall, as they do on one machine.
    boolean tick(OptionalLong unflushedIndex, long appliedIndex, boolean overtaken) {
        Map<Object, Long> next = new HashMap<>();
        Consumer<Object> count = pending -> next.put(pending, ages.getOrDefault(pending, 0L) + 1);
        writes.forEach(count);
        unflushedIndex.ifPresent(count::accept);
        ages = next;
        stalledTicks = next.isEmpty() ? 0 : Collections.max(next.values());
        if (!overtaken || appliedIndex != lastAppliedIndex) {
            overtakenTicks = 0;
        }
        overtakenTicks += overtaken ? 1 : 0;
        lastAppliedIndex = appliedIndex;
        return isStalled() && overtakenTicks >= timeoutTicks / 2;
    }

    /// As of the last [#tick].
    boolean hasPendingWrites() {
        return stalledTicks > 0;
    }

    boolean isStalled() {
        return stalledTicks >= timeoutTicks;
    }

    Optional<LogProblem> problem() {
        long ticks = stalledTicks;
        return ticks < timeoutTicks
                ? Optional.empty()
                : Optional.of(new LogProblem(
                        LogProblem.Kind.STALLED,
                        "has waited " + PERIOD.multipliedBy(ticks).toSeconds()
                                + " s for its disk to complete a write"));
    }
}
