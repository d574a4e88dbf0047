package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.Presence;
import dev.stationmaster.engine.stationclient.StationServices;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Knows on every node which queues have consumers or were just used. Thread-safe.
final class QueueUsage {
    /// Long enough for the sweep, which runs every second, to see it.
    private static final long USE_SHOWN_SECONDS = 3;

    private final Presence presence;
    private final ScheduledExecutorService scheduler;

    /// When each use that this node shows was last repeated, in ticks.
    private final Map<String, Long> uses = new ConcurrentHashMap<>();

    QueueUsage(StationServices stations) {
        this.presence = stations.presence();
        this.scheduler = stations.scheduler();
    }

    /// Counts a consumer. Two exclusive ones that start on different nodes within the link's latency both succeed.
    ///
    /// @return removes it
    synchronized Runnable addConsumer(Queue queue, boolean isExclusive) {
        if (presence.count(key("exclusive", queue)) > 0 || (isExclusive && consumerCount(queue) > 0)) {
            throw new AmqpException(ReplyCode.ACCESS_REFUSED, "queue '" + queue.name() + "' is in exclusive use");
        }
        Runnable consumer = presence.enter(key("consumer", queue));
        Runnable exclusive = isExclusive ? presence.enter(key("exclusive", queue)) : () -> {};
        return () -> {
            markUsed(queue);
            exclusive.run();
            consumer.run();
        };
    }

    int consumerCount(Queue queue) {
        return presence.count(key("consumer", queue));
    }

    /// Restarts the time of `x-expires`.
    void markUsed(Queue queue) {
        if (queue.settings().arguments().expiresMillis() < 0) {
            return;
        }
        String key = key("used", queue);
        long now = System.nanoTime();
        if (uses.put(key, now) == null) {
            hideLater(key, now, presence.enter(key));
        }
    }

    private void hideLater(String key, long usedNanos, Runnable hide) {
        Runnable check = () -> {
            if (uses.remove(key, usedNanos)) {
                hide.run();
            } else {
                hideLater(key, uses.getOrDefault(key, usedNanos), hide);
            }
        };
        scheduler.schedule(
                check,
                usedNanos + TimeUnit.SECONDS.toNanos(USE_SHOWN_SECONDS) - System.nanoTime(),
                TimeUnit.NANOSECONDS);
    }

    boolean isInUse(Queue queue) {
        return consumerCount(queue) > 0 || presence.count(key("used", queue)) > 0;
    }

    /// A queue that is declared again under its name does not inherit the consumers that are still being canceled.
    private static String key(String kind, Queue queue) {
        return "amqp/" + kind + "/" + queue.station() + "/" + queue.group() + "/" + queue.stationId();
    }
}
