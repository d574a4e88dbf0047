package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Recovers a stopped cluster in which groups have lost their quorum. Each group continues from one replica, as its
/// only member; the other members start empty and are added like replaced nodes. All nodes get new disk ids, so no
/// earlier disk can take part again. Nothing is deleted.
public final class QuorumRecovery {
    private static final Comparator<Replica> MOST_RECENT = Comparator.comparing(Replica::isCurrentDisk)
            .thenComparingLong(replica -> replica.last().term())
            .thenComparingLong(replica -> replica.last().index());

    private final List<GroupPlan> groups;
    private final List<Integer> nodesWithoutSingleReplicas;

    /// What becomes of one replicated group.
    ///
    /// @param intact how many of the members still have their complete state
    /// @param source the node that the group continues from, 0 if none has any of its data
    /// @param lastIndex of the source's log
    public record GroupPlan(String group, List<Integer> members, int intact, int source, long lastIndex) {
        /// Whether the source has everything that the group acknowledged.
        public boolean isComplete() {
            return intact > members.size() / 2;
        }
    }

    /// @param isCurrentDisk false if the directory has another disk id than the recorded one
    private record Replica(int node, Position last, boolean isCurrentDisk, boolean isIntact) {}

    private QuorumRecovery(List<GroupPlan> groups, List<Integer> nodesWithoutSingleReplicas) {
        this.groups = groups;
        this.nodesWithoutSingleReplicas = nodesWithoutSingleReplicas;
    }

    /// Reads all Raft logs. Changes nothing, except that it completes interrupted snapshot installations.
    ///
    /// @param preferred the source of groups that lost their quorum, where it has data; 0 for the most recent
    public static QuorumRecovery plan(ClusterStorage storage, int preferred) {
        List<GroupPlan> groups = storage.layout().groups().stream()
                .filter(group -> !group.name().startsWith("r1-"))
                .map(group -> plan(storage, group, preferred))
                .toList();
        List<Integer> emptied = storage.nodes().stream()
                .filter(node -> node.holdsOwnGroup() && !node.hasOwnGroup())
                .map(NodeDirectory::node)
                .toList();
        return new QuorumRecovery(groups, emptied);
    }

    /// The meta group first.
    public List<GroupPlan> groups() {
        return groups;
    }

    /// The nodes whose single-replica streams are gone.
    public List<Integer> nodesWithoutSingleReplicas() {
        return nodesWithoutSingleReplicas;
    }

    /// Whether no node knows the stations and streams any more. The cluster then starts empty.
    public boolean losesEverything() {
        return groups.getFirst().source() == 0;
    }

    /// @param storage the planned cluster, with a new disk id for each node
    public void apply(ClusterStorage storage) throws IOException {
        for (NodeDirectory node : storage.nodes()) {
            Path aside = node.root().resolve("before-recovery").resolve(node.diskId());
            Files.createDirectories(node.root());
            node.markStreamsLost(List.of(node.ownGroup()));
            node.adoptOwnGroup(!losesEverything() && node.hasOwnGroup(), aside);
            for (GroupPlan plan : groups) {
                if (plan.members().contains(node.node())) {
                    apply(plan, node, aside);
                }
            }
        }
        for (NodeDirectory node : storage.nodes()) {
            storage.finishFormatting(node);
        }
    }

    private void apply(GroupPlan plan, NodeDirectory node, Path aside) throws IOException {
        GroupId group = new GroupId(plan.group());
        boolean startsEmpty = plan.source() == 0 || losesEverything();
        if (startsEmpty || plan.source() != node.node()) {
            node.setAside(group, aside);
        }
        if (node.node() == (startsEmpty ? plan.members().getFirst() : plan.source())) {
            node.markStreamsLost(List.of(group));
            node.continueAlone(group, aside);
        } else {
            node.raft(group).createJoining();
        }
    }

    private static GroupPlan plan(ClusterStorage storage, GroupId group, int preferred) {
        List<Integer> members = storage.layout().replicas(group).holders().stream()
                .filter(node -> node <= storage.nodes().size())
                .toList();
        List<Replica> replicas = members.stream()
                .flatMap(member -> read(storage.node(member), group).stream())
                .toList();
        int intact = (int) replicas.stream().filter(Replica::isIntact).count();
        Optional<Replica> source = replicas.stream()
                .filter(replica -> replica.node() == preferred && intact <= members.size() / 2)
                .findFirst()
                .or(() -> replicas.stream().max(MOST_RECENT));
        return new GroupPlan(
                group.name(),
                members,
                intact,
                source.map(Replica::node).orElse(0),
                source.map(replica -> replica.last().index()).orElse(-1L));
    }

    /// Empty if the node has nothing usable of the group.
    private static Optional<Replica> read(NodeDirectory node, GroupId group) {
        String diskId = DiskIdentity.stored(node.root());
        boolean isRecorded = diskId.equals(node.diskId());
        if (!isRecorded && node.isOfAnotherCluster()) {
            return Optional.empty();
        }
        return node.checkpoint(group)
                .map(checkpoint -> {
                    Optional<Position> last = node.raft(group).lastPosition(checkpoint);
                    boolean intact = isRecorded
                            && last.isPresent()
                            && node.raft(group).isVoter()
                            && node.raft(group).isComplete(checkpoint);
                    return new Replica(node.node(), last.orElse(checkpoint), isRecorded || diskId.isEmpty(), intact);
                })
                .filter(replica -> replica.last().index() >= 0);
    }
}
