package dev.stationmaster.gateway.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.metrics.registry.MetricsRegistry;
import dev.stationmaster.engine.metrics.registry.OtlpSettings;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SampledMetersTest {
    @Test
    void aPushedCounterHoldsOnlyWhatHappenedSinceItsStartTime() {
        OtlpSettings settings = new OtlpSettings(URI.create("http://127.0.0.1/v1/metrics"), Duration.ofHours(1));
        MetricsRegistry registry = new MetricsRegistry(Optional.of(settings), "test");
        // Stops the pushes; the meters remain.
        registry.close();
        MeterRegistry pushed = new SimpleMeterRegistry();
        ((CompositeMeterRegistry) registry.pushedMeters().orElseThrow()).add(pushed);
        SampledMeters meters = new SampledMeters(registry, 10, Tags.empty());

        report(meters, 800);
        report(meters, 805);
        assertThat(registry.scrape()).contains("acks_total 805.0");
        assertThat(pushed.get("acks").functionCounter().count()).isEqualTo(5);

        meters.update(new CounterTotals.ReadAt(0, 0), _ -> {});
        assertThat(pushed.getMeters()).isEmpty();
        report(meters, 807);
        assertThat(pushed.get("acks").functionCounter().count()).isEqualTo(2);
    }

    private static void report(SampledMeters meters, long count) {
        meters.update(
                new CounterTotals.ReadAt(0, 0), out -> out.counter("acks", "Acks", Tags.empty(), new Count(count, 0)));
    }
}
