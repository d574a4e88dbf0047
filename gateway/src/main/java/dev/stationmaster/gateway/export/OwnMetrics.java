package dev.stationmaster.gateway.export;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/// The gateway's own metrics: REST requests, sessions, and the process. Thread-safe.
public final class OwnMetrics {
    private record Kind(String path, String method, int status) {}

    private record Series(Timer timer, Counter counter) {
        void record(Duration time) {
            timer.record(time);
            counter.increment();
        }
    }

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Map<Kind, Series> series = new ConcurrentHashMap<>();

    public OwnMetrics() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }

    public void sessions(Supplier<Number> count) {
        Gauge.builder("memphis_rest_sessions", count)
                .description("Broker connections held for REST API users")
                .register(registry);
    }

    /// @param counter is kept by somebody else: the registry does not hold it
    public <T> void droppedLetters(T counter, ToDoubleFunction<T> count) {
        FunctionCounter.builder("memphis_dls_dropped", counter, count)
                .description("Dead letters dropped by users")
                .register(registry);
    }

    /// @param path the route, not what was sent: its values must stay few
    public void request(String path, String method, int status, Duration time) {
        series.computeIfAbsent(new Kind(path, method, status), this::open).record(time);
    }

    private Series open(Kind kind) {
        Tags tags = Tags.of("path", kind.path, "method", kind.method, "code", Integer.toString(kind.status));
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

    String text() {
        return registry.scrape();
    }
}
