package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.engine.boot.NodeMain;
import dev.stationmaster.engine.tls.PeerTls;
import dev.stationmaster.metadata.DirectoryKind;
import dev.stationmaster.metadata.MetadataConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a node without a supervisor, and does the supervisor's part: it prepares the data directory.
public final class NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(NodeService.class);
    private static final Duration SURVIVOR_WAIT = Duration.ofSeconds(15);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private NodeService() {}

    /// Ends the process when the node has stopped.
    ///
    /// @param data replaces the file's `directory`
    public static void run(Path configFile, Optional<Path> data) {
        NodeConfigFile.Service file = read(configFile);
        NodeConfig config =
                data.map(Path::toAbsolutePath).map(file.config()::in).orElse(file.config());
        DnsCache.shorten();
        try {
            var _ = PeerTls.of(config);
        } catch (IllegalArgumentException unusable) {
            throw new ClusterException("SM-TLS", ClusterException.WRONG_USAGE, String.valueOf(unusable.getMessage()));
        }
        try (DataLock _ = DataLock.takeForService(config.directory(), DirectoryKind.NODE)) {
            NodeConfigFile.Service service = file.toBuilder().config(config).build();
            HostDisk disk = new HostDisk(service);
            NodeConfig prepared = config.withDiskId(disk.idWithoutFormatting()
                    .orElseGet(() -> SharedDatabase.call(
                            database(config),
                            stores -> prepare(
                                    service, afterSurvivors(disk, HostRecords.of(stores.settings(), config))))));
            new HostRecorder(prepared).start();
            NodeMain.serve(prepared);
        }
    }

    /// The database may be new because it was lost together with this node's disk. The other nodes then record the
    /// cluster
    /// again, and this one must not become the member that it was.
    private static HostRecords afterSurvivors(HostDisk disk, HostRecords records) {
        if (disk.foundsUnattended(records)) {
            LOG.info(
                    "The database has no record of this node; waiting {} s before founding a cluster",
                    SURVIVOR_WAIT.toSeconds());
            long deadline = System.nanoTime() + SURVIVOR_WAIT.toNanos();
            while (System.nanoTime() - deadline < 0 && disk.foundsUnattended(records)) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
        return records;
    }

    /// Blocks during a recovery until the operator has confirmed it.
    ///
    /// @return the disk ID to start with
    static String prepare(NodeConfigFile.Service configured, HostRecords records) {
        NodeConfigFile.Service service = configured.toBuilder()
                .recovery(Math.max(configured.recovery(), records.recordRecovery(0)))
                .build();
        NodeConfig config = service.config();
        HostDisk disk = new HostDisk(service);
        HostRecovery recovery = new HostRecovery(records, service.recovery());
        if (disk.isCurrent(ClusterStorage.diskId(config.directory()))
                || !recovery.isPendingFor(config.node(), disk.latestTopology(records))) {
            return disk.format(records);
        }
        HostRecovery.Report report = recovery.report(disk, config);
        LOG.warn("Waiting until recovery {} is confirmed with `stationmaster recover --config`", service.recovery());
        while (!recovery.tryApply(config.withDiskId(disk.plannedId()), report)) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        new HostRecorder(config.withDiskId(disk.plannedId())).record(records.settings());
        return disk.plannedId();
    }

    static NodeConfigFile.Service read(Path file) {
        try {
            return NodeConfigFile.readService(file);
        } catch (IllegalArgumentException invalid) {
            throw new ClusterException("SM-CONFIG", ClusterException.WRONG_USAGE, String.valueOf(invalid.getMessage()));
        }
    }

    static MetadataConfig database(NodeConfig config) {
        NodeConfig.Metadata metadata = config.metadata().orElseThrow();
        return new MetadataConfig(metadata.jdbcUrl(), metadata.user(), metadata.password());
    }
}
