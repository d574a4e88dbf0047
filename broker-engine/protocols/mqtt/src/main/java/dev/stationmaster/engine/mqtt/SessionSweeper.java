package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.NodeLiveness;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// On the meta leader: publishes the wills that are due, and ends the sessions that have expired or lost their node.
final class SessionSweeper {
    private static final Logger LOG = LoggerFactory.getLogger(SessionSweeper.class);
    private static final int CONCURRENCY = 128;

    /// Longer gaps between sweeps would make [NodeLiveness] forget who is absent.
    private static final long SWEEP_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final SessionIndex index;
    private final SessionRecords sessions;
    private final NodeLiveness liveness;
    private final ExpiryDelay delay = new ExpiryDelay();
    private final Semaphore slots = new Semaphore(CONCURRENCY);
    private final Set<String> inProgress = ConcurrentHashMap.newKeySet();

    SessionSweeper(SessionIndex index, SessionRecords sessions, NodeLiveness liveness) {
        this.index = index;
        this.sessions = sessions;
        this.liveness = liveness;
    }

    /// Blocks for about a second at most.
    synchronized void sweep() {
        long now = System.currentTimeMillis();
        Map<String, Boolean> lostProcesses = new HashMap<>();
        Map<String, SessionRecord.Presence> due = new HashMap<>();
        Set<String> postponed = new HashSet<>();
        delay.beginSweep();
        index.summaries().forEach((name, summary) -> {
            SessionRecord.Presence presence = summary.presence();
            if (delay.isPostponed(presence, now, System.nanoTime())) {
                postponed.add(name);
            }
            boolean isDue = switch (presence.state()) {
                case CONNECTED -> lostProcesses.computeIfAbsent(presence.process(), liveness::isLost);
                case DISCONNECTED ->
                    (presence.isExpired(now) && !postponed.contains(name))
                            || (summary.willDelaySeconds() >= 0 && presence.hasLasted(summary.willDelaySeconds(), now));
                case ENDING -> presence.hasLasted(SessionRecords.ENDING_SECONDS_MAX, now);
            };
            if (isDue && !inProgress.contains(name)) {
                due.put(name, presence);
            }
        });
        long deadline = System.nanoTime() + SWEEP_NANOS_MAX;
        try {
            for (Map.Entry<String, SessionRecord.Presence> session : due.entrySet()) {
                long leftNanos = deadline - System.nanoTime();
                if (leftNanos <= 0 || !slots.tryAcquire(leftNanos, TimeUnit.NANOSECONDS)) {
                    return;
                }
                start(session.getKey(), session.getValue(), !postponed.contains(session.getKey()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void start(String name, SessionRecord.Presence presence, boolean mayEnd) {
        inProgress.add(name);
        sessions.sweep(name, presence, mayEnd).whenComplete((_, failure) -> {
            inProgress.remove(name);
            slots.release();
            if (failure != null) {
                LOG.debug(
                        "Failed to sweep {}; will retry: {}",
                        name,
                        MqttException.of(failure).getMessage());
            }
        });
    }
}
