package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.DiskReserve;
import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.group.MemoryAdmission;
import dev.stationmaster.engine.group.MemoryStatus;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.link.RouteSettings;
import dev.stationmaster.engine.metrics.MicrometerMetrics;
import dev.stationmaster.engine.metrics.NodeMeter;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.metrics.registry.MetricsRegistry;
import dev.stationmaster.engine.metrics.registry.OtlpIdentity;
import dev.stationmaster.engine.metrics.registry.OtlpSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Creates the metrics of a node.
final class MetricsSetup {
    private MetricsSetup() {}

    /// Nothing is recorded without a monitoring port or an OTLP endpoint, because nothing could read it.
    ///
    /// @throws StartFailure if an OTLP variable has an invalid value
    static NodeMetrics open(
            NodeConfig config, Optional<RouteSettings> routes, Map<String, String> environment, Steps started) {
        Optional<OtlpSettings> otlp;
        try {
            otlp = OtlpSettings.from(environment);
        } catch (InvalidInputException e) {
            throw new StartFailure("SM-CONFIG", String.valueOf(e.getMessage()), 2, e);
        }
        if (config.ports().monitor() < 0 && otlp.isEmpty()) {
            return NodeMetrics.NONE;
        }
        MetricsRegistry registry = new MetricsRegistry(otlp, identity(config, routes));
        started.add("metrics", registry);
        return config.isBare()
                ? new MicrometerMetrics(registry)
                : new MicrometerMetrics(registry, "node", Integer.toString(config.node()));
    }

    /// A bare broker without a named cluster has a cluster name of its own. Nodes without a supervisor always have TLS
    /// between them.
    private static OtlpIdentity identity(NodeConfig config, Optional<RouteSettings> routes) {
        String cluster =
                routes.map(RouteSettings::name).filter(name -> !name.isEmpty()).orElse(config.clusterName());
        boolean isSupervised = !config.isBare() && config.network().peerTls().isEmpty();
        return new OtlpIdentity(cluster, config.serverName(), isSupervised);
    }

    static void addHeadroom(NodeMetrics metrics, Path directory, MemoryAdmission memory) {
        metrics.gauge(NodeMeter.DISK_CAPACITY, () -> {
            long bytes = directory.toFile().getTotalSpace();
            return bytes == 0 ? -1 : bytes;
        });
        metrics.gauge(NodeMeter.DISK_HEADROOM, () -> {
            long bytes = DiskReserve.freeBytes(directory);
            return bytes == Long.MAX_VALUE ? -1 : bytes;
        });
        metrics.gauge(NodeMeter.MEMORY_LIMIT, () -> memory.status().limitBytes());
        metrics.gauge(NodeMeter.MEMORY_HEADROOM, () -> {
            MemoryStatus status = memory.status();
            return Math.max(0, status.limitBytes() - status.usedBytes());
        });
    }
}
