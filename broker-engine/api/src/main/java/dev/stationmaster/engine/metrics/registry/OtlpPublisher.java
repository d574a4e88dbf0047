package dev.stationmaster.engine.metrics.registry;

import io.micrometer.core.instrument.Clock;
import io.micrometer.registry.otlp.OtlpConfig;
import io.micrometer.registry.otlp.OtlpMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Pushes its meters over OTLP/HTTP on a daemon thread. Micrometer reads headers and additional resource attributes
/// from the standard `OTEL_*` variables, and logs a failed push.
final class OtlpPublisher extends OtlpMeterRegistry {
    private volatile @Nullable Runnable beforePublish;

    OtlpPublisher(OtlpSettings settings, String service, String instance) {
        super(
                new Config(settings, service, instance),
                Clock.SYSTEM,
                Thread.ofPlatform().daemon().name("otlp export").factory());
    }

    void beforePublish(Runnable refresh) {
        beforePublish = refresh;
    }

    @Override
    protected void publish() {
        Runnable refresh = beforePublish;
        if (refresh != null) {
            refresh.run();
        }
        super.publish();
    }

    private record Config(OtlpSettings settings, String service, String instance) implements OtlpConfig {
        @Override
        public @Nullable String get(String key) {
            return null;
        }

        @Override
        public String url() {
            return settings.endpoint().toString();
        }

        @Override
        public Duration step() {
            return settings.interval();
        }

        @Override
        public TimeUnit baseTimeUnit() {
            return TimeUnit.SECONDS;
        }

        @Override
        public Map<String, String> resourceAttributes() {
            Map<String, String> attributes = new HashMap<>(OtlpConfig.super.resourceAttributes());
            attributes.putIfAbsent("service.name", service);
            attributes.put("service.instance.id", instance);
            return attributes;
        }
    }
}
