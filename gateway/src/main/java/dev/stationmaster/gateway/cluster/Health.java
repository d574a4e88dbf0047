package dev.stationmaster.gateway.cluster;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ClusterView.Trouble;
import dev.stationmaster.gateway.contract.ClusterView.TroubleKind;
import dev.stationmaster.gateway.contract.NodeStatus;
import dev.stationmaster.gateway.contract.Quorum;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.ClusterReply.Group;
import dev.stationmaster.gateway.watch.ClusterReply.Member;
import dev.stationmaster.gateway.watch.QuorumTexts;
import dev.stationmaster.gateway.watch.StationFigures;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The health of the cluster, derived from that of its nodes and replicas: a state, and a few sentences on which
/// stations are affected and what to do. A quorum counts only in-sync replicas.
///
/// @param trouble null when the nodes are healthy
record Health(String state, String sentence, ClusterView.@Nullable Trouble trouble) {
    /// @param stations with all streams
    /// @param fresh whether the brokers have responded within the last few seconds
    static Health of(List<ClusterView.Node> nodes, List<Group> groups, List<StationFigures> stations, boolean fresh) {
        RecoveryAdvice advice = new RecoveryAdvice(
                RecoveryAdvice.states(nodes),
                groups.stream()
                        .map(group ->
                                group.memberList().stream().map(Member::node).toList())
                        .toList());
        if (!nodes.isEmpty()
                && nodes.stream().allMatch(node -> NodeStatus.of(node.state()).isDown())) {
            return silence(
                    "down",
                    "No node is running. Nothing can be published or consumed until nodes are started."
                            + failures(nodes, advice));
        }
        if (!fresh) {
            return silence(
                    "unknown",
                    "No broker is responding. The state of nodes and stations is unknown." + failures(nodes, advice));
        }
        List<StationFigures> listed = stations.stream()
                .filter(one -> !StationsReply.isInternal(one.name()))
                .toList();
        Health health = new Assessment(nodes, groups, listed, advice).health();
        // An internal stream is named only when it is the one thing that has lost its quorum.
        if (health.is(TroubleKind.AWAY) || health.is(TroubleKind.REPLICAS)) {
            Health withInternal = new Assessment(nodes, groups, stations, advice).health();
            return withInternal.is(TroubleKind.HALTED) ? withInternal : health;
        }
        return health;
    }

    /// Why nodes have ended by themselves, and what to do; each sentence follows a space.
    private static String failures(List<ClusterView.Node> nodes, RecoveryAdvice advice) {
        return Stream.concat(
                        nodes.stream()
                                .filter(node ->
                                        node.state().equals("crashed") || RecoveryAdvice.isStartFailure(node.reason()))
                                .map(RecoveryAdvice::describe),
                        advice.lostDiskRemedy().stream())
                .map(sentence -> " " + sentence)
                .collect(Collectors.joining());
    }

    private boolean is(TroubleKind kind) {
        return trouble != null && trouble.kind() == kind;
    }

    /// Without the names of stations that the user may not read; they still count in `more`.
    Health visibleTo(Rights rights) {
        if (trouble == null) {
            return this;
        }
        List<String> readable = rights.readable(trouble.stations());
        int hidden = trouble.stations().size() - readable.size();
        return hidden == 0
                ? this
                : new Health(
                        state,
                        "The cluster is " + state + ".",
                        new Trouble(trouble.kind(), readable, trouble.more() + hidden, trouble.nodes()));
    }

    /// This health with a problem that is not one of the nodes.
    Health degradedBy(String problem) {
        return state.equals("healthy")
                ? new Health("degraded", problem + " " + sentence, null)
                : new Health(state, sentence + " " + problem, trouble);
    }

    private static Health silence(String state, String sentence) {
        return new Health(state, sentence, Trouble.of(TroubleKind.SILENCE, List.of(), List.of()));
    }

    private record Assessment(
            List<ClusterView.Node> nodes, List<Group> groups, List<StationFigures> stations, RecoveryAdvice advice) {

        Health health() {
            return withoutQuorum(Quorum.State.CATCHING_UP)
                    .or(this::withoutLeader)
                    .or(() -> withoutQuorum(Quorum.State.IN_SYNC))
                    .or(this::withoutDiskSpace)
                    .or(() -> withDegradedNode(node -> has(node, NodeHealth.Finding.MEMORY_FULL)))
                    .or(this::withoutRedundancy)
                    .or(() -> withDegradedNode(_ -> true))
                    .orElse(new Health("healthy", "All nodes are up, and all replicas are in sync.", null));
        }

        /// @param required the state in which a majority must be
        private Optional<Health> withoutQuorum(Quorum.State required) {
            List<Group> halted = groups(group -> !group.memberList().isEmpty()
                    && !Quorum.of(group.memberList(), Member::node, this::vote)
                            .state()
                            .isAtLeast(required));
            List<Integer> missing = nodesOf(halted, member -> !vote(member).isAtLeast(required));
            if (!stationsOn(halted).isEmpty()) {
                Trouble trouble = Trouble.of(TroubleKind.HALTED, stationsOn(halted), missing);
                List<Group> used = halted.stream()
                        .filter(group -> !stationsOn(List.of(group)).isEmpty())
                        .toList();
                String effect =
                        used.stream().allMatch(group -> group.memberList().size() == 1)
                                ? new QuorumTexts(stations).lost(used)
                                : "Partitions of these stations have no quorum: " + names(trouble) + ".";
                return degraded(trouble, effect + " " + remedy(missing));
            }
            if (halted.stream().anyMatch(group -> group.id().equals("meta"))) {
                return degraded(
                        Trouble.of(TroubleKind.NO_CHANGES, List.of(), missing),
                        "Stations cannot be created, updated, or deleted without a quorum. " + remedy(missing));
            }
            return Optional.empty();
        }

        private String remedy(List<Integer> missing) {
            List<Integer> startable = missing.stream()
                    .filter(advice.nodes(RecoveryAdvice.Step.START)::contains)
                    .filter(id -> NodeStatus.of(node(id).state()) != NodeStatus.RESTARTING)
                    .toList();
            boolean refuses = startable.stream().anyMatch(id -> RecoveryAdvice.isStartFailure(node(id).reason()));
            String start = (refuses ? " Fix the cause, then start " : " Start ") + list(startable, " or ") + ".";
            return causes(missing) + (startable.isEmpty() ? "" : start) + lostDiskRemedy(missing);
        }

        /// Empty unless one of these nodes has lost its disk; otherwise it starts with a space.
        private String lostDiskRemedy(List<Integer> ids) {
            return advice.lostDiskRemedy()
                    .filter(_ -> ids.stream()
                            .anyMatch(
                                    id -> RecoveryAdvice.NodeState.of(node(id)).hasLostDisk()))
                    .map(remedy -> " " + remedy)
                    .orElse("");
        }

        private Optional<Health> withoutLeader() {
            Trouble trouble = Trouble.of(TroubleKind.NO_LEADER, stationsOn(groups(this::lacksLeader)), List.of());
            return trouble.stations().isEmpty()
                    ? Optional.empty()
                    : degraded(
                            trouble,
                            "A leader election is in progress. Messages of " + names(trouble) + " are delayed.");
        }

        /// Replicas stay in sync during a brief transfer of leadership, which is routine.
        private boolean lacksLeader(Group group) {
            int inSync = group.count(member -> member.inSync() != null && vote(member) == Quorum.State.IN_SYNC);
            return group.leader() == 0 && inSync < group.memberList().size();
        }

        private Optional<Health> withoutDiskSpace() {
            Trouble trouble = Trouble.of(TroubleKind.DISK_FULL, stationsOn(groups(Group::refusesMessages)), List.of());
            if (trouble.stations().isEmpty()) {
                return Optional.empty();
            }
            List<Integer> atLimit = nodesWith(NodeHealth.Finding.DISK_LIMIT);
            boolean isOnlyLimit = !atLimit.isEmpty()
                    && nodesWith(NodeHealth.Finding.DISK_FULL).isEmpty();
            String cause = isOnlyLimit ? "The disk limit is reached on " + list(atLimit, " and ") : "A disk is full";
            String remedy = isOnlyLimit ? "purge messages or raise the limit" : "free space or purge messages";
            return degraded(
                    trouble,
                    cause + ". New messages for " + names(trouble) + " are rejected until you " + remedy
                            + ". Consumers are not affected.");
        }

        private List<Integer> nodesWith(String problem) {
            return nodes.stream()
                    .filter(node -> has(node, problem))
                    .map(ClusterView.Node::id)
                    .toList();
        }

        /// Nodes are down, or replicas are behind or damaged, but every station has a quorum.
        private Optional<Health> withoutRedundancy() {
            Predicate<Member> intact = member -> member.isIntact() && serves(member.node());
            List<Group> replicated = groups(group -> group.memberList().size() > 1 && !lacksLeader(group));
            List<Integer> down = nodes.stream()
                    .map(ClusterView.Node::id)
                    .filter(id -> !serves(id))
                    .toList();
            List<Integer> affected = Stream.concat(down.stream(), nodesOf(replicated, intact.negate()).stream())
                    .distinct()
                    .sorted()
                    .toList();
            if (affected.isEmpty()) {
                return Optional.empty();
            }
            List<Group> atRisk = replicated.stream()
                    .filter(group -> !Quorum.of(
                                    group.memberList(),
                                    Member::node,
                                    member -> intact.test(member) ? Quorum.State.IN_SYNC : Quorum.State.NOT_VOTING)
                            .toleratesFailure())
                    .toList();
            TroubleKind kind = affected.equals(down) ? TroubleKind.AWAY : TroubleKind.REPLICAS;
            Trouble trouble = Trouble.of(kind, stationsOn(atRisk), affected);
            if (groups.stream().allMatch(group -> group.memberList().size() <= 1)) {
                // A single node whose peers have not joined yet.
                return degraded(trouble, "All stations are available. " + causes(affected));
            }
            String outlook;
            if (!trouble.stations().isEmpty()) {
                outlook = "If another node fails, these stations may become unavailable: " + names(trouble) + ".";
            } else if (!atRisk.isEmpty()) {
                outlook = "If another node fails, some Raft groups may lose their quorum.";
            } else {
                outlook = "Replicated stations tolerate the failure of one more node.";
            }
            return degraded(
                    trouble,
                    "All stations are available, with reduced redundancy. " + causes(affected)
                            + lostDiskRemedy(affected) + " " + outlook);
        }

        private Optional<Health> withDegradedNode(Predicate<ClusterView.Node> which) {
            return nodes.stream()
                    .filter(node -> node.state().equals("degraded") && which.test(node))
                    .findFirst()
                    .flatMap(node -> degraded(
                            Trouble.of(TroubleKind.NODE, List.of(), List.of(node.id())),
                            RecoveryAdvice.describe(node)));
        }

        private static Optional<Health> degraded(Trouble trouble, String sentence) {
            return Optional.of(new Health("degraded", sentence, trouble));
        }

        /// One sentence for each node.
        private String causes(List<Integer> ids) {
            return ids.stream().map(id -> RecoveryAdvice.describe(node(id))).collect(Collectors.joining(" "));
        }

        private static String names(Trouble trouble) {
            return String.join(", ", trouble.stations())
                    + (trouble.more() == 0 ? "" : " and " + trouble.more() + " more");
        }

        private static String list(List<Integer> ids, String separator) {
            return ids.stream().map(id -> "node " + id).collect(Collectors.joining(separator));
        }

        private ClusterView.Node node(int id) {
            return nodes.stream().filter(node -> node.id() == id).findFirst().orElseThrow();
        }

        /// The supervisor knows of a node's end before the other nodes do.
        private boolean serves(int id) {
            return nodes.stream()
                    .filter(node -> node.id() == id)
                    .allMatch(node -> NodeStatus.of(node.state()).isServing());
        }

        private static boolean has(ClusterView.Node node, String problem) {
            NodeHealth health = node.health();
            return health != null && health.has(problem);
        }

        private Quorum.State vote(Member member) {
            return serves(member.node()) ? member.vote() : Quorum.State.NOT_VOTING;
        }

        private List<Integer> nodesOf(List<Group> some, Predicate<Member> which) {
            return nodes.stream()
                    .map(ClusterView.Node::id)
                    .filter(id -> some.stream().anyMatch(group -> group.count(which.and(one -> one.node() == id)) > 0))
                    .toList();
        }

        private List<Group> groups(Predicate<Group> which) {
            return groups.stream().filter(which).toList();
        }

        private List<String> stationsOn(List<Group> some) {
            Set<String> ids = some.stream().map(Group::id).collect(Collectors.toSet());
            return stations.stream()
                    .filter(station -> station.facts().partitionList().stream()
                            .anyMatch(partition -> ids.contains(partition.group())))
                    .map(StationFigures::name)
                    .toList();
        }
    }
}
