package dev.stationmaster.gateway.export;

import dev.stationmaster.engine.metrics.registry.MetricsRegistry;
import dev.stationmaster.gateway.watch.Sample;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns readings of the cluster into meters and Prometheus pages. Thread-safe; one page is written at a time, which
/// bounds the memory that concurrent scrapes need.
final class MetricsCollector {
    private static final Logger log = LoggerFactory.getLogger(MetricsCollector.class);

    private final MetricsRegistry registry;
    private final MetricsSettings settings;
    private final SampledMeters sampled;
    private volatile int droppedMeters;
    private volatile int droppedReference;
    private boolean warned;

    /// @param gatewayLabels of the counters whose values differ between gateways
    MetricsCollector(MetricsRegistry registry, MetricsSettings settings, Tags gatewayLabels) {
        this.registry = registry;
        this.settings = settings;
        this.sampled = new SampledMeters(registry, settings.seriesMax(), gatewayLabels);
        Gauge.builder("memphis_exporter_series_dropped", this::dropped)
                .description("Series dropped because the series limit was reached")
                .register(registry.meters());
    }

    synchronized void updateMeters(ClusterReading reading) {
        Sample sample = reading.picture().sample();
        droppedMeters = sampled.update(new CounterTotals.ReadAt(sample.atNanos(), sample.atMillis()), out -> {
            new ClusterMetrics(reading, out).collect();
            new StationMetrics(reading, settings.perPartition(), out).collect();
        });
        maybeWarn();
    }

    synchronized void writePage(ClusterReading reading, OutputStream out) throws IOException {
        Exposition reference = reference(reading);
        droppedReference = reference.dropped();
        updateMeters(reading);
        registry.scrape(out);
        String nodes = NodePages.merge(
                reading.monitors().stream().map(MonitorReading::metrics).toList());
        out.write(nodes.getBytes(StandardCharsets.UTF_8));
        for (String prefix : settings.prefixes()) {
            reference.writeTo(out, prefix);
        }
    }

    private Exposition reference(ClusterReading reading) {
        Exposition out = new Exposition(settings.seriesMax());
        reading.monitors().forEach(monitor -> EndpointMetrics.collect(monitor, out));
        reading.picture().cluster().ifPresent(cluster -> {
            JetStreamMetrics jetStream = new JetStreamMetrics(reading, cluster, out);
            jetStream.collectServers();
            if (settings.perPartition()) {
                jetStream.collectStreams();
            }
        });
        return out;
    }

    private int dropped() {
        return droppedMeters + droppedReference;
    }

    private void maybeWarn() {
        if (dropped() > 0 && !warned) {
            log.warn(
                    "Dropped {} metric series beyond the limit of {}; set {}=true or raise {}",
                    dropped(),
                    settings.seriesMax(),
                    MetricsSettings.SUM_PARTITIONS_VARIABLE,
                    MetricsSettings.SERIES_MAX_VARIABLE);
        }
        warned = dropped() > 0;
    }
}
