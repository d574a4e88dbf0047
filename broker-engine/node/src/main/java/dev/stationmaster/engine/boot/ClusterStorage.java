package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.group.GroupLayout;
import dev.stationmaster.engine.group.ScalePhase;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.image.UnsupportedFormatException;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.storage.CheckpointFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The node directories of a cluster on one machine, for the supervisor. A directory may only be changed while its node
/// is stopped, and only after the new disk id is recorded: if the change is interrupted, the node refuses to start
/// until it is repeated with another id.
public final class ClusterStorage {
    private static final String NO_HOST = "127.0.0.1";

    private final List<NodeDirectory> nodes;
    private final Topology topology;
    private final GroupLayout layout;

    /// @param directories of node 1, 2, …
    /// @param diskIds that the cluster has recorded for them
    public ClusterStorage(String clusterName, String secret, List<Path> directories, List<String> diskIds) {
        List<NodeConfig.Member> members = IntStream.rangeClosed(1, directories.size())
                .mapToObj(node -> new NodeConfig.Member(node, diskIds.get(node - 1), NO_HOST, 0, 0, 0))
                .toList();
        // Only names and the directory matter here; addresses always come from a running node's configuration.
        List<NodeConfig> configs = members.stream()
                .map(member -> new NodeConfig(
                        member.node(),
                        "",
                        clusterName,
                        secret,
                        directories.get(member.node() - 1),
                        NO_HOST,
                        new NodeConfig.Ports(-1, -1, -1, -1, -1),
                        members,
                        NodeConfig.Sync.ALWAYS,
                        Duration.ZERO,
                        0,
                        new NodeConfig.Access(false, "", "", "", List.of()),
                        Optional.empty()))
                .toList();
        Topology latest = configs.stream()
                .flatMap(config -> storedTopology(config).stream())
                .max(Comparator.comparingLong(Topology::epoch))
                .orElseGet(() -> Topology.founding(members));
        this.topology = latest;
        this.layout = latest.layout();
        this.nodes = configs.stream()
                .map(config -> new NodeDirectory(config, () -> latest))
                .toList();
    }

    private ClusterStorage(NodeConfig config, Topology topology) {
        this.topology = topology;
        this.layout = topology.layout();
        this.nodes = List.of(new NodeDirectory(config, () -> topology));
    }

    /// The directory of a node without a supervisor, whose peers are on other machines.
    public static ClusterStorage ofOneNode(NodeConfig config, Topology topology) {
        return new ClusterStorage(config, topology);
    }

    /// Empty if the directory does not record the size of this cluster.
    public static Optional<Topology> storedTopology(NodeConfig config) {
        try {
            return TopologyFile.read(config.directory())
                    .filter(stored -> stored.phase() != ScalePhase.WAITING)
                    .filter(_ -> !new NodeDirectory(config).isOfAnotherCluster());
        } catch (StartFailure _) {
            // The node reports the file at its own start.
            return Optional.empty();
        }
    }

    /// Formats the directory of a node that joins a running cluster. It opens no group and accepts no client until the
    /// cluster is scaled to include it.
    public static void formatJoining(Path directory, String diskId) throws IOException {
        TopologyFile.write(directory, Topology.waiting(List.of()));
        DiskIdentity.write(directory, diskId, true);
    }

    /// Formats the directory of a founding member, which creates its Raft state at its first start.
    public static void format(Path directory, String diskId) throws IOException {
        DiskIdentity.write(directory, diskId, false);
    }

    /// Formats the directory of a founding member, whatever members its configuration lists.
    public void formatFounder(int node) throws IOException {
        NodeDirectory directory = node(node);
        TopologyFile.write(directory.root(), topology);
        format(directory.root(), directory.diskId());
    }

    /// Formats the directory of a node that is not a member, and deletes the replicas that it had before its removal.
    public void formatNonMember(int node) throws IOException {
        NodeDirectory directory = node(node);
        directory.deleteDroppedGroups();
        formatJoining(directory.root(), directory.diskId());
    }

    /// The ID that the directory was formatted with; `""` if it has none.
    public static String diskId(Path directory) {
        return DiskIdentity.stored(directory);
    }

    /// Earlier releases did not record that a node has created its Raft state. Once one node has it, all are assumed
    /// to, so that an emptied one is not taken for a founding member.
    public void markFormed() throws IOException {
        if (nodes.stream().noneMatch(node -> node.raft(GroupId.META).exist())) {
            return;
        }
        for (NodeDirectory node : nodes) {
            if (DiskIdentity.stored(node.root()).equals(node.diskId())
                    && DiskIdentity.formed(node.root()).isEmpty()) {
                DiskIdentity.write(node.root(), node.diskId(), true);
            }
        }
    }

    /// Names of the node's replicated groups in which the voting members among `running` are no quorum without it.
    public List<String> groupsWithoutQuorum(int node, Set<Integer> running) {
        return node(node).raftGroups().stream()
                .filter(group -> {
                    List<Integer> members = layout.members(group);
                    long voters = members.stream()
                            .filter(member -> member <= nodes.size() && member != node && running.contains(member))
                            .filter(member -> node(member).raft(group).isVoter())
                            .count();
                    return voters <= members.size() / 2;
                })
                .map(GroupId::name)
                .toList();
    }

    /// Whether [#replace] keeps the node's single-replica streams.
    public boolean hasSingleReplicaFiles(int node) {
        return node(node).hasOwnGroup();
    }

    /// Makes the node a new, empty peer of its replicated groups. The old replicas are moved aside, and the node
    /// deletes them when it has joined; if the volume cannot hold both, they are deleted at once. Files of another
    /// cluster are never deleted. The caller must have checked [#groupsWithoutQuorum].
    public void replace(int node) throws IOException {
        NodeDirectory directory = node(node);
        Path aside = (directory.isOfAnotherCluster() ? directory.root().resolve("foreign") : directory.replaced())
                .resolve(directory.diskId());
        directory.claim();
        directory.markStreamsLost(List.of(directory.ownGroup()));
        directory.adoptOwnGroup(directory.hasOwnGroup(), aside);
        for (GroupId group : directory.raftGroups()) {
            directory.setAside(group, aside);
            directory.raft(group).createJoining();
        }
        if (!directory.hasSpaceBesideReplaced()) {
            directory.deleteReplaced();
        }
        finishFormatting(directory);
    }

    /// Describes the first checkpoint in a node's directory that a newer release wrote.
    public static Optional<String> newerFormat(Path node) {
        File[] groups = node.resolve("streams").toFile().listFiles();
        for (File group : Objects.requireNonNullElse(groups, new File[0])) {
            // A checkpoint is read whole, and a large one would exceed a command's heap.
            if (new File(group, "checkpoint").length() < Runtime.getRuntime().maxMemory() / 16) {
                try {
                    new CheckpointFile(group.toPath()).read();
                } catch (UnsupportedFormatException newer) {
                    return Optional.ofNullable(newer.getMessage());
                } catch (IOException _) {
                    // Damage is not a matter of versions; the node reports or repairs it.
                }
            }
        }
        return Optional.empty();
    }

    /// Gives a replaced or recovered directory the cluster's topology and its new disk ID.
    void finishFormatting(NodeDirectory directory) throws IOException {
        boolean isMember = topology.nodes().contains(directory.node());
        TopologyFile.write(directory.root(), isMember ? topology : Topology.waiting(List.of()));
        DiskIdentity.write(directory.root(), directory.diskId(), true);
    }

    GroupLayout layout() {
        return layout;
    }

    List<NodeDirectory> nodes() {
        return nodes;
    }

    NodeDirectory node(int node) {
        return nodes.stream().filter(each -> each.node() == node).findFirst().orElseThrow();
    }
}
