package dev.stationmaster.gateway.export;

import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Adds up by how much the nodes' counts have grown while this gateway runs. A total starts at zero and never falls,
/// whichever of its counts restart or disappear. Not thread-safe.
final class CounterTotals {
    /// A series is absent during an election too, so it is kept well beyond that.
    private static final Duration RETENTION = Duration.ofMinutes(15);

    /// When counts were read, on the monotonic and on the wall clock.
    record ReadAt(long nanos, long millis) {}

    private record Series(String name, Tags labels) {}

    private static final class Total {
        final Map<Tags, Long> counts = HashMap.newHashMap(1);
        ReadAt readAt;
        long value;

        Total(ReadAt readAt) {
            this.readAt = readAt;
        }
    }

    private final Map<Series, Total> totals = new HashMap<>();

    /// A count that began before this time may have been exported already: by an earlier gateway, or in a total that
    /// has expired.
    private long horizonMillis;

    CounterTotals(long startMillis) {
        this.horizonMillis = startMillis;
    }

    /// @param source tells the counts of one total apart
    /// @param readAt concurrent scrapes may report out of order
    void report(String name, Tags labels, Tags source, Count count, ReadAt readAt) {
        Total total = totals.computeIfAbsent(new Series(name, labels), _ -> new Total(readAt));
        if (readAt.nanos() - total.readAt.nanos() < 0) {
            return;
        }
        total.readAt = readAt;
        Long previous = total.counts.put(source, count.value());
        if (previous != null) {
            total.value += count.value() < previous ? count.value() : count.value() - previous;
        } else if (count.sinceMillis() > horizonMillis && count.sinceMillis() <= readAt.millis()) {
            total.value += count.value();
        }
    }

    /// 0 if nothing was reported.
    long total(String name, Tags labels) {
        Total total = totals.get(new Series(name, labels));
        return total == null ? 0 : total.value;
    }

    /// Forgets the series of deleted stations and consumer groups.
    void expire(long nowNanos) {
        totals.values().removeIf(total -> {
            boolean isExpired = nowNanos - total.readAt.nanos() > RETENTION.toNanos();
            if (isExpired) {
                horizonMillis = Math.max(horizonMillis, total.readAt.millis());
            }
            return isExpired;
        });
    }
}
