package dev.stationmaster.desktop.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.stationmaster.engine.boot.ClusterStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What makes a data directory this cluster and no other, stored in `cluster.json`. Immutable.
///
/// @param diskIds of node 1, 2, …; part of each node's Raft peer id
/// @param scaling the unfinished change of `nodes`, which then includes those that join or leave
record ClusterIdentity(
        int version,
        String name,
        int nodes,
        String sync,
        List<String> diskIds,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ScaleIntent scaling) {
    private static final int VERSION = 1;

    /// From the first scaling on. Earlier releases derive the Raft groups from `nodes`, and must refuse the directory.
    private static final int SCALED_VERSION = 2;

    private static final int DISK_ID_BYTES = 6;
    private static final SecureRandom RANDOM = new SecureRandom();

    /// An update of the stored identity.
    interface Change {
        ClusterIdentity apply(ClusterIdentity stored);
    }

    ClusterIdentity {
        diskIds = List.copyOf(diskIds);
    }

    /// Empty where no cluster was formed.
    static Optional<ClusterIdentity> load(DataDirectory data) {
        Optional<ClusterIdentity> found = JsonFile.read(data.clusterFile(), ClusterIdentity.class);
        found.ifPresent(stored -> {
            if (stored.version != VERSION && stored.version != SCALED_VERSION) {
                throw ClusterException.failed(
                        "SM-DATA-VERSION",
                        "the data directory " + data + " has format version " + stored.version + " (expected: "
                                + VERSION + " or " + SCALED_VERSION
                                + "); use the Stationmaster version that created it");
            }
        });
        return found;
    }

    ClusterIdentity withNewDisks(Collection<Integer> replaced) {
        List<String> changed = new ArrayList<>(diskIds);
        replaced.forEach(node -> changed.set(node - 1, randomHex(DISK_ID_BYTES)));
        return new ClusterIdentity(version, name, nodes, sync, changed, scaling);
    }

    /// With the nodes of the intent's phase; added ones get new disk IDs.
    ///
    /// @param intent null when scaling has finished
    ClusterIdentity withScaling(@Nullable ScaleIntent intent) {
        int count = intent == null ? nodes : intent.nodes();
        List<String> changed = new ArrayList<>(diskIds.subList(0, Math.min(count, nodes)));
        while (changed.size() < count) {
            changed.add(randomHex(DISK_ID_BYTES));
        }
        return new ClusterIdentity(SCALED_VERSION, name, count, sync, changed, intent);
    }

    /// The number of nodes that neither join nor leave.
    int stableNodes() {
        return scaling == null ? nodes : scaling.stableNodes();
    }

    private boolean hasOrChanges(int count) {
        return scaling == null ? count == nodes : count == scaling.from() || count == scaling.to();
    }

    /// The stored one, or a new one where the directory was never used.
    static ClusterIdentity loadOrForm(ClusterOptions options) {
        DataDirectory data = options.data();
        ClusterIdentity stored = load(data).orElse(null);
        if (stored == null) {
            return form(options);
        }
        int asked = options.nodes().orElse(stored.nodes);
        if (!stored.hasOrChanges(asked)) {
            throw ClusterException.failed(
                    "SM-NODE-COUNT",
                    "the cluster in " + data + " has " + stored.nodes + (stored.nodes == 1 ? " node" : " nodes")
                            + ", not " + asked
                            + "; start it without --nodes, and then run `stationmaster scale --nodes " + asked + "`");
        }
        String sync = options.sync().orElse(stored.sync);
        ClusterIdentity identity =
                new ClusterIdentity(stored.version, stored.name, stored.nodes, sync, stored.diskIds, stored.scaling);
        if (!identity.equals(stored)) {
            JsonFile.write(data.clusterFile(), identity);
        }
        return identity;
    }

    /// Formats the nodes' directories first and writes the identity last, so that an interrupted forming is repeated.
    private static ClusterIdentity form(ClusterOptions options) {
        int nodes = options.nodes().orElse(1);
        DataDirectory data = options.data();
        List<String> diskIds = new ArrayList<>();
        for (int node = 1; node <= nodes; node++) {
            if (Files.exists(data.node(node).resolve("raft"))) {
                throw ClusterException.failed(
                        "SM-DATA-IDENTITY",
                        data.node(node) + " contains messages, but " + data.clusterFile()
                                + " is missing; restore that file, or use another data directory");
            }
            String diskId = randomHex(DISK_ID_BYTES);
            try {
                ClusterStorage.format(data.node(node), diskId);
            } catch (IOException cause) {
                throw ClusterException.failed(
                        "SM-DATA", "failed to create " + data.node(node) + ": " + DataDirectory.reason(cause));
            }
            diskIds.add(diskId);
        }
        ClusterIdentity identity = new ClusterIdentity(
                VERSION, "stationmaster-" + randomHex(4), nodes, options.sync().orElse("always"), diskIds, null);
        JsonFile.write(data.clusterFile(), identity);
        return identity;
    }

    /// After a first start that was called off, lets the count of nodes be chosen again. The gateway is started once
    /// database and nodes are up: from then on a client may have stored something, and everything stays.
    static void forgetUnused(DataDirectory data) {
        try (var _ = DataLock.take(data)) {
            if (Files.exists(data.log(Supervised.GATEWAY))) {
                return;
            }
            for (int node = PortSurvey.storedNodes(data); node > 0; node--) {
                data.deleteNode(node);
            }
            Files.deleteIfExists(data.portsFile());
            Files.deleteIfExists(data.clusterFile());
        } catch (IOException | ClusterException kept) {
            // Another supervisor has it, or it cannot be changed: the count stays, and the console says why.
        }
    }

    static String randomHex(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }
}
