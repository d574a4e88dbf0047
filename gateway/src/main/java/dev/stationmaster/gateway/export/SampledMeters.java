package dev.stationmaster.gateway.export;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.DoubleBinaryOperator;
import org.jspecify.annotations.Nullable;

/// Meters whose values are measured in other processes. Each [#update] reports all of them; a series that it omits is
/// removed from the registry. Not thread-safe, but the registry may be read at any time.
final class SampledMeters {
    private record Key(String name, Tags labels) {}

    private static final class Series {
        final String help;
        final boolean isCounter;

        @Nullable
        Meter meter;

        long round;
        double next;
        volatile double value;

        Series(String help, boolean isCounter) {
            this.help = help;
            this.isCounter = isCounter;
        }
    }

    private final MeterRegistry registry;
    private final int seriesMax;
    private final CounterTotals totals = new CounterTotals();
    private final Map<Key, Series> series = new HashMap<>();
    private long round;
    private long atNanos;
    private int reported;
    private int dropped;

    SampledMeters(MeterRegistry registry, int seriesMax) {
        this.registry = registry;
        this.seriesMax = seriesMax;
    }

    /// @param atNanos when the values were measured, on the monotonic clock
    /// @param collector reports the series, the most important first: those beyond the limit are dropped
    /// @return the number of dropped series
    int update(long atNanos, Consumer<SampledMeters> collector) {
        this.atNanos = atNanos;
        round++;
        reported = 0;
        dropped = 0;
        collector.accept(this);
        totals.expire(atNanos);
        Iterator<Map.Entry<Key, Series>> entries = series.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<Key, Series> entry = entries.next();
            Series one = entry.getValue();
            if (one.round == round) {
                publish(entry.getKey(), one);
            } else {
                entries.remove();
                if (one.meter != null) {
                    registry.remove(one.meter);
                }
            }
        }
        return dropped;
    }

    private void publish(Key key, Series one) {
        one.value = one.next;
        if (one.meter != null) {
            return;
        }
        one.meter = one.isCounter
                ? FunctionCounter.builder(key.name(), one, self -> self.value)
                        .description(one.help)
                        .tags(key.labels())
                        .register(registry)
                : Gauge.builder(key.name(), one, self -> self.value)
                        .description(one.help)
                        .tags(key.labels())
                        .register(registry);
    }

    /// Values that are reported for the same series are added up.
    void gauge(String name, String help, Tags labels, Number value) {
        report(new Key(name, labels), help, false, value.doubleValue(), Double::sum);
    }

    /// Of the values that are reported for the same series, the highest is kept.
    void maxGauge(String name, String help, Tags labels, Number value) {
        report(new Key(name, labels), help, false, value.doubleValue(), Math::max);
    }

    /// The exported value does not decrease when `count` restarts at zero.
    ///
    /// @param name without `_total`
    void counter(String name, String help, Tags labels, long count) {
        counter(name, help, labels, labels, count);
    }

    /// A counter that is the sum of several counts, which restart independently.
    ///
    /// @param source identifies this count
    void counter(String name, String help, Tags labels, Tags source, long count) {
        Key key = new Key(name, labels);
        if (isOverLimit(key)) {
            dropped++;
        } else {
            report(key, help, true, (double) totals.total(name, source, count, atNanos), Double::sum);
        }
    }

    private void report(Key key, String help, boolean isCounter, double value, DoubleBinaryOperator merge) {
        if (isOverLimit(key)) {
            dropped++;
            return;
        }
        Series one = series.computeIfAbsent(key, _ -> new Series(help, isCounter));
        if (one.round == round) {
            one.next = merge.applyAsDouble(one.next, value);
        } else {
            one.round = round;
            one.next = value;
            reported++;
        }
    }

    private boolean isOverLimit(Key key) {
        if (reported < seriesMax) {
            return false;
        }
        Series one = series.get(key);
        return one == null || one.round != round;
    }
}
