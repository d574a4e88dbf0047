package dev.stationmaster.gateway.export;

import dev.stationmaster.engine.contract.CertificateExpiry;
import dev.stationmaster.engine.metrics.registry.MetricsRegistry;
import dev.stationmaster.engine.metrics.registry.OtlpIdentity;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/// The gateway's own metrics: HTTP requests, sessions, and the process. Thread-safe.
public final class OwnMetrics implements AutoCloseable {
    public static final String REST = "rest";
    public static final String MANAGEMENT = "management";

    private record Endpoint(String api, String path, int statusClass) {}

    private record Kind(String path, String method, int status) {}

    private record Series(Timer timer, Counter counter) {
        void record(Duration time) {
            timer.record(time);
            counter.increment();
        }
    }

    private final MetricsSettings settings;
    private final boolean isSupervised;
    private final String instance;
    private final Tags labels;
    private final MetricsRegistry outputs;
    private final MeterRegistry registry;
    private final Map<Endpoint, Timer> histograms = new ConcurrentHashMap<>();
    private final Map<Kind, Series> series = new ConcurrentHashMap<>();

    /// For the only gateway of a supervised cluster.
    public OwnMetrics(MetricsSettings settings) {
        this(settings, true);
    }

    /// For a gateway without a supervisor. Its own counters get the label `gateway`, because scrapes of one address may
    /// reach several gateways in turn.
    public static OwnMetrics oneOfSeveral(MetricsSettings settings) {
        return new OwnMetrics(settings, false);
    }

    private OwnMetrics(MetricsSettings settings, boolean isSupervised) {
        // Random, because gateways share their configuration file, and machines may share a host name.
        String unique = "gateway-"
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
        this.settings = settings;
        this.isSupervised = isSupervised;
        this.instance = isSupervised ? "gateway" : unique;
        this.labels = isSupervised ? Tags.empty() : Tags.of("gateway", unique);
        this.outputs = new MetricsRegistry(settings.otlp(), new OtlpIdentity("", unique, isSupervised));
        this.registry = outputs.meters();
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics(labels).bindTo(registry);
        new ProcessorMetrics(labels).bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }

    /// A gateway learns the name from the nodes. Until then, it pushes under a random ID.
    void onClusterName(String cluster) {
        outputs.setIdentity(new OtlpIdentity(cluster, instance, isSupervised));
    }

    public void sessions(Supplier<Number> count) {
        Gauge.builder("memphis_rest_sessions", count)
                .description("Broker connections held for REST API users")
                .register(registry);
    }

    /// Registers nothing for a gateway without TLS.
    public void certificate(Supplier<Optional<CertificateExpiry>> expiry) {
        if (expiry.get().isPresent()) {
            Gauge.builder(
                            "memphis_gateway_certificate_expiry_timestamp_seconds",
                            () -> expiry.get().orElseThrow().expiryMillis() / 1000.0)
                    .description("When the gateway's certificate, or that of its CA, expires")
                    .register(registry);
        }
    }

    /// @param counter is kept by somebody else: the registry does not hold it
    public <T> void droppedLetters(T counter, ToDoubleFunction<T> count) {
        FunctionCounter.builder("memphis_dls_dropped", counter, count)
                .description("Dead letters dropped by users")
                .tags(labels)
                .register(registry);
    }

    /// @param api [#REST] or [#MANAGEMENT]
    /// @param path the route, not what was sent: its values must stay few
    public void request(String api, String path, String method, int status, Duration time) {
        histograms
                .computeIfAbsent(new Endpoint(api, path, status / 100), this::histogram)
                .record(time);
        if (api.equals(REST)) {
            series.computeIfAbsent(new Kind(path, method, status), this::open).record(time);
        }
    }

    private Timer histogram(Endpoint endpoint) {
        return Timer.builder("memphis_http_request")
                .description("Time from receiving an HTTP request to the start of its response")
                .tags("api", endpoint.api(), "path", endpoint.path(), "status", endpoint.statusClass() + "xx")
                .tags(labels)
                .serviceLevelObjectives(MetricsRegistry.latencyBuckets())
                .register(registry);
    }

    private Series open(Kind kind) {
        Tags tags = labels.and("path", kind.path, "method", kind.method, "code", Integer.toString(kind.status));
        return new Series(
                Timer.builder("memphis_rest_request")
                        .description("Duration of REST API requests")
                        .tags(tags)
                        .register(registry),
                Counter.builder("memphis_rest_requests")
                        .description("REST API requests")
                        .tags(tags)
                        .register(registry));
    }

    Timer databaseLatency() {
        return Timer.builder("memphis_metadata_query")
                .description("Duration of the query that checks the database")
                .tags(labels)
                .serviceLevelObjectives(MetricsRegistry.latencyBuckets())
                .register(registry);
    }

    MetricsRegistry registry() {
        return outputs;
    }

    /// The labels of the counters that this gateway keeps.
    Tags labels() {
        return labels;
    }

    MetricsSettings settings() {
        return settings;
    }

    @Override
    public void close() {
        outputs.close();
    }
}
