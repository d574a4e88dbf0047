package dev.stationmaster.engine.metrics;

import dev.stationmaster.engine.metrics.registry.MetricsRegistry;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/// Records a node's meters in Micrometer. Thread-safe.
public final class MicrometerMetrics implements NodeMetrics {
    private static final Duration[] CLIENT_BUCKETS = LongStream.of(
                    1, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000, 60_000, 300_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final MetricsRegistry registry;
    private final Tags common;

    /// @param labels of every series: names and values in turn
    public MicrometerMetrics(MetricsRegistry registry, String... labels) {
        this.registry = registry;
        this.common = Tags.of(labels);
        // Otherwise it would be absent from a node until that leads a consumer.
        recorder(NodeMeter.ACK_LATENCY);
    }

    @Override
    public LongConsumer recorder(NodeMeter meter, String... labels) {
        Tags tags = common.and(labels);
        return switch (meter.type()) {
            case COUNTER ->
                Counter.builder(meter.meterName())
                        .description(meter.help())
                        .tags(tags)
                        .register(registry.meters())::increment;
            case TIMER -> timer(meter, tags);
            case HISTOGRAM -> timer(meter, tags, MetricsRegistry.latencyBuckets());
            case CLIENT_HISTOGRAM -> timer(meter, tags, CLIENT_BUCKETS);
            case GAUGE -> throw new IllegalArgumentException(meter + " is a gauge");
        };
    }

    private LongConsumer timer(NodeMeter meter, Tags tags, Duration... buckets) {
        Timer.Builder builder =
                Timer.builder(meter.meterName()).description(meter.help()).tags(tags);
        if (buckets.length > 0) {
            builder.serviceLevelObjectives(buckets);
        }
        Timer timer = builder.register(registry.meters());
        return nanos -> timer.record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void gauge(NodeMeter meter, LongSupplier value) {
        Gauge.builder(meter.meterName(), () -> {
                    long read = value.getAsLong();
                    return read < 0 ? Double.NaN : (double) read;
                })
                .description(meter.help())
                .tags(common)
                .register(registry.meters());
    }

    @Override
    public Optional<String> scrape() {
        return Optional.of(registry.scrape());
    }
}
