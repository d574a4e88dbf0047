package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.mqtt.SessionRecord.Presence;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Postpones the deletion of a session whose expiry was skipped by a jump of the date, so that a wrong date can be
/// corrected first. A sleep or a long stop looks the same, and only keeps the backlog a little longer. For one thread.
final class ExpiryDelay {
    private static final Duration OVERDUE_MIN = Duration.ofMinutes(1);
    private static final Duration DELAY_MAX = Duration.ofHours(1);

    /// When each session was first found overdue, in ticks.
    private Map<Presence, Long> previous = Map.of();

    private Map<Presence, Long> current = new HashMap<>();

    /// Forgets the sessions that the last sweep did not find overdue.
    void beginSweep() {
        previous = current;
        current = new HashMap<>();
    }

    /// An overdue session is kept for its expiry interval of running time, and for an hour at most.
    boolean isPostponed(Presence presence, long nowMillis, long nowNanos) {
        if (presence.state() != SessionRecord.State.DISCONNECTED
                || !presence.hasLasted(presence.expirySeconds() + OVERDUE_MIN.toSeconds(), nowMillis)) {
            return false;
        }
        long since = previous.getOrDefault(presence, nowNanos);
        current.put(presence, since);
        return nowNanos - since < Math.min(TimeUnit.SECONDS.toNanos(presence.expirySeconds()), DELAY_MAX.toNanos());
    }
}
