package dev.stationmaster.engine.metrics.registry;

import io.micrometer.core.instrument.Clock;
import io.micrometer.registry.otlp.OtlpConfig;
import io.micrometer.registry.otlp.OtlpMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Pushes its meters over OTLP/HTTP on a daemon thread. Micrometer reads headers and additional resource attributes
/// from the standard `OTEL_*` variables, and logs a failed push.
final class OtlpPublisher extends OtlpMeterRegistry {
    /// Null until the constructor, whose superclass starts the thread, has returned.
    private volatile @Nullable Runnable onInterval;

    /// @param onInterval runs when a push is due, and calls [#push]
    OtlpPublisher(OtlpSettings settings, OtlpIdentity identity, Runnable onInterval) {
        super(
                new Config(settings, identity),
                Clock.SYSTEM,
                Thread.ofPlatform().daemon().name("otlp export").factory());
        this.onInterval = onInterval;
    }

    @Override
    protected void publish() {
        Runnable due = onInterval;
        if (due != null) {
            due.run();
        }
    }

    void push() {
        super.publish();
    }

    private record Config(OtlpSettings settings, OtlpIdentity identity) implements OtlpConfig {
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
            return identity.resourceAttributes(OtlpConfig.super.resourceAttributes());
        }
    }
}
