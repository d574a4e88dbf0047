package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile;
import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.engine.group.ScalePhase;
import dev.stationmaster.engine.group.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides with which disk ID a node without a supervisor starts, and formats its directory for that.
///
/// Each disk ID is formatted only once, which the database records. So a node whose disk is lost or not mounted cannot
/// vote again as the peer that it was. After a recovery all IDs start with its number, so that no earlier disk takes
/// part.
final class HostDisk {
    static final int ID_BYTES = 6;
    private static final Logger LOG = LoggerFactory.getLogger(HostDisk.class);

    private final NodeConfigFile.Service service;
    private final NodeConfig config;
    private final Path directory;
    private final int node;

    HostDisk(NodeConfigFile.Service service) {
        this.service = service;
        this.config = service.config();
        this.directory = config.directory();
        this.node = config.node();
    }

    /// The start of all disk IDs after this recovery.
    static String prefix(int recovery) {
        return recovery == 0 ? "" : "%08x".formatted(recovery);
    }

    /// The last recovery that the disk has taken part in; 0 if none. A random ID has no prefix, whatever it starts
    /// with.
    static int recoveryOf(String id) {
        boolean hasPrefix = id.matches("0000[0-9a-f]{5,}") && id.length() != 2 * ID_BYTES;
        return hasPrefix ? Integer.parseInt(id, 0, 8, 16) : 0;
    }

    /// The ID that the configuration asks for.
    String plannedId() {
        return prefix(service.recovery()) + configuredId();
    }

    private String configuredId() {
        return config.members().get(node - 1).diskId();
    }

    /// The ID that the node ran with before the configured recovery.
    String formerId() {
        String stored = ClusterStorage.diskId(directory);
        boolean isOwn = !stored.isEmpty() && (service.automaticReplacement() || stored.endsWith(configuredId()));
        return isOwn ? stored : configuredId();
    }

    /// The ID to start with, if that needs neither the database nor a change. The node refuses a directory of another
    /// ID.
    Optional<String> idWithoutFormatting() {
        String stored = ClusterStorage.diskId(directory);
        if (service.automaticReplacement()) {
            boolean departs = storedTopology().filter(own -> own.departs(node)).isPresent();
            return isCurrent(stored) && !departs ? Optional.of(stored) : Optional.empty();
        }
        boolean isLeftAlone = service.recovery() == 0 && !service.replacement() && !isEmpty();
        return isCurrent(stored)
                ? Optional.of(stored)
                : Optional.of(plannedId()).filter(_ -> isLeftAlone);
    }

    /// Whether a directory with this ID needs neither a recovery nor a replacement. It may be ahead of a configuration
    /// that was rolled back.
    boolean isCurrent(String id) {
        return !id.isEmpty()
                && recoveryOf(id) >= service.recovery()
                && (service.automaticReplacement() || id.equals(prefix(recoveryOf(id)) + configuredId()));
    }

    /// Records the directory's topology, or for a new cluster that of the configuration, and returns the latest.
    Topology latestTopology(HostRecords records) {
        if (service.addedLater()
                && storedTopology().isEmpty()
                && records.topology().isEmpty()) {
            throw ClusterException.failed(
                    "SM-SCALE",
                    "node " + node
                            + " is to be added to a cluster, but none of its nodes has registered in the database;"
                            + " upgrade and start them first");
        }
        return storedTopology()
                .map(records::recordTopology)
                .orElseGet(() -> records.proposeTopology(Topology.founding(config.members())));
    }

    /// Whether the node would found a cluster with others, and nobody has to confirm that its disk is new.
    boolean foundsUnattended(HostRecords records) {
        return service.automaticReplacement()
                && config.members().size() > 1
                && isEmpty()
                && !records.hasDisk(configuredId())
                && records.topology().filter(recorded -> recorded.epoch() > 0).isEmpty();
    }

    /// Formats the directory as a founding member, a replacement or a node that waits to be added.
    ///
    /// @return the ID to start with
    String format(HostRecords records) {
        Topology topology = latestTopology(records);
        String stored = ClusterStorage.diskId(directory);
        boolean isMember = topology.nodes().contains(node);
        boolean mayDiscard = service.automaticReplacement() || service.replacement();
        if (isCurrent(stored) && isMember) {
            return stored;
        }
        boolean isOfEarlierRecovery = isMember && !stored.isEmpty() && !service.replacement();
        if (!isEmpty() && (!mayDiscard || isOfEarlierRecovery)) {
            return plannedId();
        }
        if (!isMember) {
            requireNoReplicas(topology);
        }
        boolean isNewId = records.tryRecordDisk(plannedId());
        boolean founds = isNewId
                && isMember
                && isEmpty()
                && !service.replacement()
                && topology.epoch() == 0
                && topology.members().get(node - 1).diskId().equals(plannedId());
        boolean replaces = isMember && !founds;
        if ((!isNewId && !service.automaticReplacement())
                || (replaces && (!mayDiscard || topology.nodes().size() == 1))) {
            if (isNewId) {
                records.forgetDisk(plannedId());
            }
            throw diskLost(topology);
        }
        String id = isNewId ? plannedId() : prefix(service.recovery()) + ClusterIdentity.randomHex(ID_BYTES);
        records.tryRecordDisk(id);
        ClusterStorage storage = ClusterStorage.ofOneNode(config.withDiskId(id), topology);
        try {
            if (founds) {
                storage.formatFounder(node);
            } else if (replaces) {
                LOG.warn(
                        "{} lacks the data of node {}, which rejoins with disk ID {} once the other nodes have a quorum",
                        directory,
                        node,
                        id);
                storage.replace(node);
            } else {
                LOG.info("Node {} waits until the cluster is scaled to include it", node);
                storage.formatNonMember(node);
            }
            return id;
        } catch (IOException cause) {
            // The node has not run with this disk ID, so the next start may use it.
            records.forgetDisk(id);
            throw ClusterException.failed(
                    "SM-DATA", "failed to format " + directory + ": " + DataDirectory.reason(cause));
        }
    }

    /// A node that was being added or removed has no messages. Any other may have the only copy of some.
    private void requireNoReplicas(Topology latest) {
        boolean hasReplicas = storedTopology()
                .filter(own -> !own.joins(node))
                .filter(own -> !own.departs(node) || own.phase().isBefore(ScalePhase.CLEANING_UP))
                .isPresent();
        if (hasReplicas) {
            throw ClusterException.failed(
                    "SM-NODE-REMOVED",
                    "node " + node + " is not one of the cluster's "
                            + latest.nodes().size() + " nodes, but " + directory
                            + " has replicas; start it with an empty data directory");
        }
    }

    private ClusterException diskLost(Topology topology) {
        return new ClusterException(
                "SM-DISK-IDENTITY",
                ClusterException.DISK_LOST,
                "node " + node + " has run before, but " + directory
                        + " does not contain its data. Check the path and the mount. If the disk is lost, "
                        + (topology.nodes().size() == 1
                                ? "create a new cluster and restore a backup, or run `stationmaster hosts recover`"
                                : "run `stationmaster hosts replace " + node + "`"));
    }

    private Optional<Topology> storedTopology() {
        return ClusterStorage.storedTopology(config);
    }

    private boolean isEmpty() {
        return !Files.exists(directory.resolve("disk.json")) && !Files.exists(directory.resolve("raft"));
    }
}
