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
    private final CompositeMeterRegistry pushed = new CompositeMeterRegistry();
    private final Optional<OtlpSettings> settings;
    private final MeterRegistry meters;
    private volatile Runnable beforePush = () -> {};

    // Written under the lock. There is no publisher without settings, or after `close`.
    private volatile @Nullable OtlpPublisher otlp;
    private OtlpIdentity identity;

    /// For a process that does not know its cluster yet.
    ///
    /// @param instance distinguishes this process from all others in OTLP
    public MetricsRegistry(Optional<OtlpSettings> settings, String instance) {
        this(settings, new OtlpIdentity("", instance, false));
    }

    public MetricsRegistry(Optional<OtlpSettings> settings, OtlpIdentity identity) {
        this.settings = settings;
        this.identity = identity;
        this.meters = settings.isEmpty()
                ? prometheus
                : new CompositeMeterRegistry().add(prometheus).add(pushed);
        settings.ifPresent(this::startPublisher);
    }

    private void startPublisher(OtlpSettings target) {
        OtlpPublisher publisher = new OtlpPublisher(target, identity, this::push);
        pushed.add(publisher);
        otlp = publisher;
    }

    private void push() {
        beforePush.run();
        // Not before: that may have changed the identity.
        OtlpPublisher publisher = otlp;
        if (publisher != null) {
            publisher.push();
        }
    }

    /// Under another identity the pushed series are new ones, so counters and timers start at zero.
    public synchronized void setIdentity(OtlpIdentity next) {
        OtlpPublisher previous = otlp;
        if (previous != null && !next.equals(identity)) {
            identity = next;
            previous.stop();
            pushed.remove(previous);
            startPublisher(settings.orElseThrow());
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

    /// For meters that are both scraped and pushed.
    public MeterRegistry meters() {
        return meters;
    }

    /// For meters that are only scraped.
    public MeterRegistry scrapedMeters() {
        return prometheus;
    }

    /// For meters that are only pushed; empty without OTLP.
    public Optional<MeterRegistry> pushedMeters() {
        return settings.map(_ -> pushed);
    }

    /// Runs `refresh` before each OTLP push, for meters that are updated on demand.
    public void beforePush(Runnable refresh) {
        beforePush = refresh;
    }

    public String scrape() {
        return prometheus.scrape();
    }

    public void scrape(OutputStream out) throws IOException {
        prometheus.scrape(out);
    }

    /// Stops without a last push, which an unreachable receiver would block beyond the shutdown timeout.
    @Override
    public synchronized void close() {
        OtlpPublisher publisher = otlp;
        otlp = null;
        if (publisher != null) {
            publisher.stop();
        }
    }
}
