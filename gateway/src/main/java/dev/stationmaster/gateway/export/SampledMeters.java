package dev.stationmaster.gateway.export;

import dev.stationmaster.engine.metrics.registry.MetricsRegistry;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleFunction;

/// Meters whose values are measured in other processes. Each [#update] reports all of them; a series that it omits is
/// removed from the registry. Not thread-safe, but the registry may be read at any time.
///
/// Prometheus takes any fall of a counter for a restart at zero, and counts the whole new value as traffic. Therefore:
/// - A [#counter] is scraped as the node reports it, so every gateway, also a restarted one, has the same value.
/// - A [#summedCounter] would fall when one of its parts restarts, so it is scraped as the growth that this gateway has
///   seen ([CounterTotals]).
/// - OTLP sends a value with the time at which its meter was registered, so both are pushed as the growth since then.
final class SampledMeters {
    private enum Kind {
        GAUGE,
        COUNTER,
        SUMMED_COUNTER
    }

    private record Key(String name, Tags labels) {}

    private record Registration(MeterRegistry registry, Meter meter) {}

    private static final class Series {
        final String help;
        final Kind kind;

        /// The part of a counter's total that precedes its meter.
        final long totalBefore;

        final List<Registration> registrations = new ArrayList<>(1);
        long round;
        double next;
        volatile double scraped;
        volatile double pushed;

        Series(String help, Kind kind, long totalBefore) {
            this.help = help;
            this.kind = kind;
            this.totalBefore = totalBefore;
        }
    }

    private final MetricsRegistry registry;
    private final int seriesMax;
    private final Tags gatewayLabels;
    private final CounterTotals totals = new CounterTotals(System.currentTimeMillis());
    private final Map<Key, Series> series = new HashMap<>();
    private long round;
    private CounterTotals.ReadAt readAt = new CounterTotals.ReadAt(0, 0);
    private int reported;
    private int dropped;

    /// @param gatewayLabels of the counters whose values differ between gateways
    SampledMeters(MetricsRegistry registry, int seriesMax, Tags gatewayLabels) {
        this.registry = registry;
        this.seriesMax = seriesMax;
        this.gatewayLabels = gatewayLabels;
    }

    /// @param collector reports the series, the most important first: those beyond the limit are dropped
    /// @return the number of dropped series
    int update(CounterTotals.ReadAt readAt, Consumer<SampledMeters> collector) {
        this.readAt = readAt;
        round++;
        reported = 0;
        dropped = 0;
        collector.accept(this);
        Iterator<Map.Entry<Key, Series>> entries = series.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<Key, Series> entry = entries.next();
            Series one = entry.getValue();
            if (one.round == round) {
                publish(entry.getKey(), one);
            } else {
                entries.remove();
                one.registrations.forEach(old -> old.registry().remove(old.meter()));
            }
        }
        totals.expire(readAt.nanos());
        return dropped;
    }

    private void publish(Key key, Series one) {
        long total = one.kind == Kind.GAUGE ? 0 : totals.total(key.name(), key.labels());
        one.scraped = one.kind == Kind.SUMMED_COUNTER ? (double) total : one.next;
        one.pushed = (double) (total - one.totalBefore);
        if (one.registrations.isEmpty()) {
            register(key, one);
        }
    }

    private void register(Key key, Series one) {
        if (one.kind == Kind.GAUGE) {
            Gauge gauge = Gauge.builder(key.name(), one, self -> self.scraped)
                    .description(one.help)
                    .tags(key.labels())
                    .register(registry.meters());
            one.registrations.add(new Registration(registry.meters(), gauge));
            return;
        }
        Key scraped = one.kind == Kind.COUNTER
                ? key
                : new Key(key.name(), key.labels().and(gatewayLabels));
        registerCounter(registry.scrapedMeters(), scraped, one, self -> self.scraped);
        registry.pushedMeters().ifPresent(pushed -> registerCounter(pushed, key, one, self -> self.pushed));
    }

    private static void registerCounter(MeterRegistry output, Key key, Series one, ToDoubleFunction<Series> value) {
        FunctionCounter counter = FunctionCounter.builder(key.name(), one, value)
                .description(one.help)
                .tags(key.labels())
                .register(output);
        one.registrations.add(new Registration(output, counter));
    }

    /// Values that are reported for the same series are added up.
    void gauge(String name, String help, Tags labels, Number value) {
        tryReport(new Key(name, labels), help, Kind.GAUGE, value.doubleValue(), Double::sum);
    }

    /// Of the values that are reported for the same series, the highest is kept.
    void maxGauge(String name, String help, Tags labels, Number value) {
        tryReport(new Key(name, labels), help, Kind.GAUGE, value.doubleValue(), Math::max);
    }

    /// @param name without `_total`
    void counter(String name, String help, Tags labels, Count count) {
        if (tryReport(new Key(name, labels), help, Kind.COUNTER, (double) count.value(), Math::max)) {
            totals.report(name, labels, Tags.empty(), count, readAt);
        }
    }

    /// A counter that is the sum of several counts, which restart independently.
    ///
    /// @param source identifies this count
    void summedCounter(String name, String help, Tags labels, Tags source, Count count) {
        if (tryReport(new Key(name, labels), help, Kind.SUMMED_COUNTER, 0, Double::sum)) {
            totals.report(name, labels, source, count, readAt);
        }
    }

    /// @return false if the series is beyond the limit
    private boolean tryReport(Key key, String help, Kind kind, double value, DoubleBinaryOperator merge) {
        if (isOverLimit(key)) {
            dropped++;
            return false;
        }
        Series one = series.computeIfAbsent(key, _ -> new Series(help, kind, totals.total(key.name(), key.labels())));
        if (one.round == round) {
            one.next = merge.applyAsDouble(one.next, value);
        } else {
            one.round = round;
            one.next = value;
            reported++;
        }
        return true;
    }

    private boolean isOverLimit(Key key) {
        if (reported < seriesMax) {
            return false;
        }
        Series one = series.get(key);
        return one == null || one.round != round;
    }
}
