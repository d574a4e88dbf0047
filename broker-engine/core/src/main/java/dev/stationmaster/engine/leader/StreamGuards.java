package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.partition.PartitionView;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a failure in one stream's deliveries from everything else that the group's loop does. What fails is
/// closed and, after a pause, opened anew from the replicated state: whoever waited asks again, what was delivered
/// and not settled comes again. The pause doubles while a stream goes on failing. Confined to the group loop.
final class StreamGuards {
    private static final Logger LOG = LoggerFactory.getLogger(StreamGuards.class);
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /// A stream that was well for so long starts with the shortest pause again.
    private static final long FORGIVEN_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Failing(long pauseNanos, long sinceTicks, boolean closed) {}

    private final GroupScope group;
    private final Consumer<PartitionView> close;
    private final Consumer<PartitionView> open;
    private final Map<Long, Failing> failing = new HashMap<>();
    private long failures;

    /// @param close ends the stream's deliveries; may fail
    /// @param open begins them anew
    StreamGuards(GroupScope group, Consumer<PartitionView> close, Consumer<PartitionView> open) {
        this.group = group;
        this.close = close;
        this.open = open;
    }

    /// Does something for one stream.
    void run(PartitionView partition, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error failure) {
            onFailed(partition, failure);
        }
    }

    /// Whether its deliveries are closed after a failure and not open again yet.
    boolean isClosed(PartitionView partition) {
        Failing known = failing.get(partition.streamId());
        return known != null && known.closed;
    }

    /// Failures of all streams while this node led the group.
    long failures() {
        return failures;
    }

    void forget(PartitionView partition) {
        failing.remove(partition.streamId());
    }

    void forgetAll() {
        failing.clear();
    }

    private void onFailed(PartitionView partition, Throwable failure) {
        failures++;
        long now = group.ticker();
        Failing known = failing.get(partition.streamId());
        if (known != null && known.closed) {
            LOG.debug(
                    "[stream {}] Failed to close the stream", partition.config().name(), failure);
            return;
        }
        long pause = known == null || now - known.sinceTicks >= FORGIVEN_NANOS
                ? PAUSE_NANOS_MIN
                : Math.min(2 * known.pauseNanos, PAUSE_NANOS_MAX);
        Failing latest = new Failing(pause, now, true);
        failing.put(partition.streamId(), latest);
        LOG.error(
                "[stream {}] Delivery failed; restarting it in {} ms",
                partition.config().name(),
                TimeUnit.NANOSECONDS.toMillis(pause),
                failure);
        try {
            close.accept(partition);
        } catch (RuntimeException | Error more) {
            LOG.warn(
                    "[stream {}] Failed to stop delivery: {}",
                    partition.config().name(),
                    more.toString());
        }
        group.schedule(pause, () -> reopen(partition, latest));
    }

    private void reopen(PartitionView partition, Failing closed) {
        if (closed.equals(failing.get(partition.streamId()))) {
            failing.put(partition.streamId(), new Failing(closed.pauseNanos, closed.sinceTicks, false));
            run(partition, () -> open.accept(partition));
        }
    }
}
