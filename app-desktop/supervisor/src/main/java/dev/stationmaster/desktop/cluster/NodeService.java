package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.engine.boot.NodeMain;
import dev.stationmaster.engine.tls.PeerTls;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SettingsStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a node without a supervisor, and does the supervisor's part: it formats the data directory.
///
/// Each disk ID is formatted only once, which the database records. So a node whose disk is lost or not mounted cannot
/// vote again as the peer that it was.
public final class NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(NodeService.class);

    private NodeService() {}

    /// Ends the process when the node has stopped.
    ///
    /// @param data replaces the file's `directory`
    public static void run(Path configFile, Optional<Path> data) {
        NodeConfigFile.Service service = read(configFile);
        NodeConfig config =
                data.map(Path::toAbsolutePath).map(service.config()::in).orElse(service.config());
        try {
            var _ = PeerTls.of(config);
        } catch (IllegalArgumentException unusable) {
            throw new ClusterException("SM-TLS", ClusterException.WRONG_USAGE, String.valueOf(unusable.getMessage()));
        }
        try (DataLock _ = DataLock.takeForService(config.directory())) {
            if (needsFormat(config, service.replacement())) {
                format(config, service.replacement());
            } else {
                // In the background, because a formatted node starts without the database.
                Thread.ofVirtual().name("record-disk").start(() -> recordExistingDisk(config));
            }
            NodeMain.serve(config);
        }
    }

    static NodeConfigFile.Service read(Path file) {
        try {
            return NodeConfigFile.readService(file);
        } catch (IllegalArgumentException invalid) {
            throw new ClusterException("SM-CONFIG", ClusterException.WRONG_USAGE, String.valueOf(invalid.getMessage()));
        }
    }

    /// Other directories are left to the node, which refuses those of another disk ID.
    static boolean needsFormat(NodeConfig config, boolean isReplacement) {
        Path directory = config.directory();
        return isReplacement
                ? !ClusterStorage.diskId(directory).equals(diskId(config))
                : !Files.exists(directory.resolve("disk.json")) && !Files.exists(directory.resolve("raft"));
    }

    private static void format(NodeConfig config, boolean isReplacement) {
        SharedDatabase.use(database(config), stores -> format(config, isReplacement, stores.settings()));
    }

    private static void recordExistingDisk(NodeConfig config) {
        try (MetadataStores stores = MetadataStores.connect(database(config))) {
            recordExistingDisk(config, stores.settings());
        } catch (MetadataException failure) {
            LOG.info("Failed to record the disk ID; will retry at the next start: {}", failure.getMessage());
        }
    }

    /// The database has no record of a directory that a supervisor formatted, or that is older than the database.
    static void recordExistingDisk(NodeConfig config, SettingsStore settings) {
        if (ClusterStorage.diskId(config.directory()).equals(diskId(config))) {
            tryRecordDisk(config, settings);
        }
    }

    /// Returns false if the disk ID is already recorded.
    private static boolean tryRecordDisk(NodeConfig config, SettingsStore settings) {
        return settings.compareAndSet(
                diskKey(config), Optional.empty(), Instant.now().toString());
    }

    static void format(NodeConfig config, boolean isReplacement, SettingsStore settings) {
        Path directory = config.directory();
        if (!tryRecordDisk(config, settings)) {
            throw new ClusterException(
                    "SM-DISK-IDENTITY",
                    ClusterException.DISK_LOST,
                    "node " + config.node() + " has run before with disk ID " + diskId(config) + ", but " + directory
                            + " does not contain its data. Check the path and the mount. If the disk is lost, "
                            + (config.members().size() == 1
                                    ? "create a new cluster and restore a backup"
                                    : "run `stationmaster hosts replace " + config.node() + "`"));
        }
        try {
            if (isReplacement) {
                List<String> diskIds =
                        config.members().stream().map(NodeConfig.Member::diskId).toList();
                // A replacement uses no directory but the node's own.
                List<Path> directories = Collections.nCopies(diskIds.size(), directory);
                new ClusterStorage(config.clusterName(), config.secret(), directories, diskIds).replace(config.node());
            } else {
                ClusterStorage.format(directory, diskId(config));
            }
        } catch (IOException cause) {
            // The node has not run with this disk ID, so the next start may use it.
            settings.remove(diskKey(config));
            throw ClusterException.failed(
                    "SM-DATA", "failed to format " + directory + ": " + DataDirectory.reason(cause));
        }
    }

    private static MetadataConfig database(NodeConfig config) {
        NodeConfig.Metadata metadata = config.metadata().orElseThrow();
        return new MetadataConfig(metadata.jdbcUrl(), metadata.user(), metadata.password());
    }

    private static String diskKey(NodeConfig config) {
        return "hosts.disk." + config.clusterName() + "." + diskId(config);
    }

    private static String diskId(NodeConfig config) {
        return config.members().get(config.node() - 1).diskId();
    }
}
