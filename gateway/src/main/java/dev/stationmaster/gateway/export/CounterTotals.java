package dev.stationmaster.gateway.export;

import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Turns the counts of nodes and partition leaders into totals that never decrease while the gateway runs. A count
/// starts at zero when a node restarts, a leader takes over or a consumer group is reset. Thread-safe.
final class CounterTotals {
    /// A series is absent during an election too, so it is kept well beyond that.
    private static final Duration RETENTION = Duration.ofMinutes(15);

    private record Series(String name, Tags labels) {}

    private record Reading(long count, long total, long atNanos) {}

    private final Map<Series, Reading> readings = new HashMap<>();

    /// @param atNanos when `count` was read, on the monotonic clock; concurrent scrapes may report out of order
    synchronized long total(String name, Tags labels, long count, long atNanos) {
        return readings.merge(new Series(name, labels), new Reading(count, count, atNanos), CounterTotals::advance)
                .total();
    }

    private static Reading advance(Reading previous, Reading next) {
        if (next.atNanos() - previous.atNanos() < 0) {
            return previous;
        }
        long increase = next.count() < previous.count() ? next.count() : next.count() - previous.count();
        return new Reading(next.count(), previous.total() + increase, next.atNanos());
    }

    /// Forgets the series of deleted consumer groups.
    synchronized void expire(long nowNanos) {
        readings.values().removeIf(reading -> nowNanos - reading.atNanos() > RETENTION.toNanos());
    }
}
