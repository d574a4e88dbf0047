package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SettingsStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the [HostRecords] of a running node current. It works in the background, because a formatted node starts and
/// runs without the database.
///
/// @param config with the disk ID that the node runs with
record HostRecorder(NodeConfig config) {
    private static final Logger LOG = LoggerFactory.getLogger(HostRecorder.class);
    private static final Duration PERIOD = Duration.ofSeconds(2);

    /// The thread ends with the process.
    void start() {
        Thread.ofVirtual().name("host recorder").start(this::run);
    }

    private void run() {
        boolean hasWarned = false;
        while (!Thread.currentThread().isInterrupted()) {
            try (MetadataStores stores = MetadataStores.connect(NodeService.database(config))) {
                follow(stores.settings());
            } catch (MetadataException failure) {
                if (!hasWarned) {
                    LOG.info("Failed to record this node in the database; will retry: {}", failure.getMessage());
                }
                hasWarned = true;
                LockSupport.parkNanos(PERIOD.toNanos());
            }
        }
    }

    /// Records again when the topology has changed, and when the database has lost the records.
    private void follow(SettingsStore settings) {
        HostRecords records = HostRecords.of(settings, config);
        long recordedEpoch = Long.MIN_VALUE;
        while (!Thread.currentThread().isInterrupted()) {
            long epoch =
                    ClusterStorage.storedTopology(config).map(Topology::epoch).orElse(-1L);
            if (epoch != recordedEpoch || !records.hasDisk(own().diskId())) {
                record(settings);
                recordedEpoch = epoch;
            }
            LockSupport.parkNanos(PERIOD.toNanos());
        }
    }

    private NodeConfig.Member own() {
        return config.members().get(config.node() - 1);
    }

    /// The database has no record of a directory that a supervisor formatted, or that is older than the database.
    void record(SettingsStore settings) {
        NodeConfig.Member own = own();
        if (!ClusterStorage.diskId(config.directory()).equals(own.diskId())) {
            return;
        }
        HostRecords records = HostRecords.of(settings, config);
        Optional<Topology> topology = ClusterStorage.storedTopology(config);
        topology.ifPresent(records::recordTopology);
        new HostRecovery(records, HostDisk.recoveryOf(own.diskId())).onNodeStarted(own.node());
        if (!records.hasDisk(own.diskId())) {
            // Then it knows none of the others either, and one of them may have lost its disk at the same time.
            topology.ifPresent(stored -> stored.members().forEach(member -> records.tryRecordDisk(member.diskId())));
            records.tryRecordDisk(own.diskId());
        }
        if (topology.map(stored -> stored.joins(own.node())).orElse(true)) {
            records.joining()
                    .register(new ScaleRequest.Node(
                            own.node(), own.diskId(), own.host(), own.clientPort(), own.clusterPort(), own.linkPort()));
        } else {
            records.joining().unregister(own.node(), own.diskId());
        }
    }
}
