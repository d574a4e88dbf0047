package dev.stationmaster.engine.metrics.registry;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The meters of one process. They can be scraped in the Prometheus text format, and are optionally pushed over OTLP.
/// Thread-safe.
public final class MetricsRegistry implements AutoCloseable {
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final PrometheusMeterRegistry prometheus = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final @Nullable OtlpPublisher otlp;
    private final MeterRegistry meters;

    /// @param instance distinguishes this process from the others of the cluster in OTLP
    public MetricsRegistry(Optional<OtlpSettings> settings, String instance) {
        if (settings.isPresent()) {
            otlp = new OtlpPublisher(settings.get(), "stationmaster", instance);
            meters = new CompositeMeterRegistry().add(prometheus).add(otlp);
        } else {
            otlp = null;
            meters = prometheus;
        }
    }

    /// Histogram buckets from 100 µs to 10 s, for work that the server does.
    public static Duration[] latencyBuckets() {
        return LongStream.of(
                        100,
                        250,
                        500,
                        1_000,
                        2_500,
                        5_000,
                        10_000,
                        25_000,
                        50_000,
                        100_000,
                        250_000,
                        500_000,
                        1_000_000,
                        2_500_000,
                        5_000_000,
                        10_000_000)
                .mapToObj(micros -> Duration.ofNanos(micros * 1_000))
                .toArray(Duration[]::new);
    }

    public MeterRegistry meters() {
        return meters;
    }

    /// Runs `refresh` before each OTLP push, for meters that are updated on demand.
    public void beforePush(Runnable refresh) {
        if (otlp != null) {
            otlp.beforePublish(refresh);
        }
    }

    public String scrape() {
        return prometheus.scrape();
    }

    public void scrape(OutputStream out) throws IOException {
        prometheus.scrape(out);
    }

    /// Stops without a last push, which an unreachable receiver would block beyond the shutdown timeout.
    @Override
    public void close() {
        if (otlp != null) {
            otlp.stop();
        }
    }
}
