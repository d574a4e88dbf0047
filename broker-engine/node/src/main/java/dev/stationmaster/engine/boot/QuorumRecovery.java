package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.group.GroupLayout;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Recovers a stopped cluster in which groups have lost their quorum. Each group continues from one replica, as its
/// only member; the other members start empty and are added like replaced nodes. All nodes get new disk ids, so no
/// earlier disk can take part again. Nothing is deleted.
public final class QuorumRecovery {
    private static final Comparator<Replica> MOST_RECENT = Comparator.comparing(Replica::currentDisk)
            .thenComparingLong(Replica::term)
            .thenComparingLong(Replica::index);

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

    /// The last position of a replica.
    ///
    /// @param currentDisk false if the directory has another disk id than the recorded one
    /// @param intact whether it has all that it acknowledged
    public record Replica(long term, long index, boolean currentDisk, boolean intact) {}

    /// What one node still has. Nodes without a supervisor exchange it as JSON.
    ///
    /// @param replicas the usable ones, by the name of their group
    public record Survey(int node, Map<String, Replica> replicas, boolean singleReplicasLost) {
        /// The same for a disk that an earlier recovery has superseded.
        public Survey superseded() {
            Map<String, Replica> outdated = new TreeMap<>();
            replicas.forEach(
                    (group, replica) -> outdated.put(group, new Replica(replica.term, replica.index, false, false)));
            return new Survey(node, outdated, singleReplicasLost);
        }
    }

    private QuorumRecovery(List<GroupPlan> groups, List<Integer> nodesWithoutSingleReplicas) {
        this.groups = groups;
        this.nodesWithoutSingleReplicas = nodesWithoutSingleReplicas;
    }

    /// Reads all Raft logs. Changes nothing, except that it completes interrupted snapshot installations.
    ///
    /// @param preferred the source of groups that lost their quorum, where it has data; 0 for the most recent
    public static QuorumRecovery plan(ClusterStorage storage, int preferred) {
        return plan(
                storage.layout(),
                storage.nodes().stream()
                        .map(node -> survey(storage, node.node()))
                        .toList(),
                preferred);
    }

    /// The same from the surveys of all nodes. Equal arguments give equal plans.
    public static QuorumRecovery plan(GroupLayout layout, List<Survey> surveys, int preferred) {
        List<GroupPlan> groups = layout.groups().stream()
                .filter(QuorumRecovery::isReplicated)
                .map(group -> plan(layout, surveys, group, preferred))
                .toList();
        List<Integer> emptied = surveys.stream()
                .filter(Survey::singleReplicasLost)
                .map(Survey::node)
                .filter(node -> layout.groupsOf(node).stream().anyMatch(group -> !isReplicated(group)))
                .toList();
        return new QuorumRecovery(groups, emptied);
    }

    /// Reads the Raft logs of one node.
    public static Survey survey(ClusterStorage storage, int number) {
        NodeDirectory node = storage.node(number);
        Map<String, Replica> replicas = new TreeMap<>();
        NodeDirectory.ALL_GROUPS.stream()
                .filter(QuorumRecovery::isReplicated)
                .forEach(group -> read(node, group).ifPresent(replica -> replicas.put(group.name(), replica)));
        // A replacement that found no quorum has created the directory of its own group, but never joined.
        boolean neverJoined = !replicas.containsKey(GroupId.META.name())
                && node.checkpoint(node.ownGroup()).orElse(Position.NONE).index() < 0
                && node.raft(GroupId.META).exist()
                && !node.raft(GroupId.META).isVoter();
        return new Survey(number, replicas, !node.hasOwnGroup() || neverJoined);
    }

    private static boolean isReplicated(GroupId group) {
        return !group.name().startsWith("r1-");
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
            node.claim();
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

    private static GroupPlan plan(GroupLayout layout, List<Survey> surveys, GroupId group, int preferred) {
        List<Integer> members = new ArrayList<>();
        Map<Integer, Replica> replicas = new TreeMap<>();
        for (Survey survey : surveys) {
            if (layout.replicas(group).holders().contains(survey.node())) {
                members.add(survey.node());
                Optional.ofNullable(survey.replicas().get(group.name()))
                        .ifPresent(replica -> replicas.put(survey.node(), replica));
            }
        }
        int intact = (int) replicas.values().stream().filter(Replica::intact).count();
        Optional<Map.Entry<Integer, Replica>> source = replicas.entrySet().stream()
                .filter(replica -> replica.getKey() == preferred && intact <= members.size() / 2)
                .findFirst()
                .or(() -> replicas.entrySet().stream().max(Map.Entry.comparingByValue(MOST_RECENT)));
        return new GroupPlan(
                group.name(),
                List.copyOf(members),
                intact,
                source.map(Map.Entry::getKey).orElse(0),
                source.map(replica -> replica.getValue().index()).orElse(-1L));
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
                    Position position = last.orElse(checkpoint);
                    return new Replica(position.term(), position.index(), isRecorded || diskId.isEmpty(), intact);
                })
                .filter(replica -> replica.index() >= 0);
    }
}
