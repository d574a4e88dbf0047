package dev.stationmaster.desktop.doctor;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.cluster.RecoveryAdvice;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.NodeStatus;
import dev.stationmaster.gateway.contract.Quorum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The checks that rest on what the nodes report, for local and remote clusters alike.
final class NodeChecks {
    private NodeChecks() {}

    /// @param groups as their leaders see them; empty if the gateway does not respond
    static Finding nodes(List<NodeFacts> nodes, List<ClusterView.Group> groups) {
        List<NodeFacts> troubled = nodes.stream()
                .filter(node -> !node.responds()
                        || node.problem(NodeHealth.Finding.WORKER).isPresent()
                        || node.problem(NodeHealth.Finding.METADATA).isPresent())
                .sorted(Comparator.comparing((NodeFacts node) -> !isFailed(node))
                        .thenComparing(NodeFacts::isSilent))
                .toList();
        if (troubled.isEmpty()) {
            return Check.NODES.ok(nodes.size() + " of " + nodes.size() + " running and responding.");
        }
        String text = troubled.stream().map(NodeChecks::describe).collect(Collectors.joining(" "));
        Remedy remedy = remedy(troubled.getFirst(), nodes, groups);
        return isFailed(troubled.getFirst()) || nodes.stream().noneMatch(NodeFacts::responds)
                ? Check.NODES.failed(text, remedy)
                : Check.NODES.warning(text, remedy);
    }

    private static boolean isFailed(NodeFacts node) {
        return node.isSilent() || node.status() == NodeStatus.CRASHED || node.status() == NodeStatus.RESTARTING;
    }

    private static String describe(NodeFacts node) {
        String state = switch (node.status()) {
            case UNKNOWN -> "is not responding";
            case CRASHED -> RecoveryAdvice.isStartFailure(node.reason()) ? "cannot start" : "crashed";
            case KILLED -> "was killed";
            default -> "is " + node.state();
        };
        boolean hasReason = !node.reason().isEmpty() && !node.reason().endsWith("on request");
        return "Node " + node.id() + " " + state + (hasReason ? ": " + RecoveryAdvice.cause(node.reason()) : "") + ".";
    }

    /// Stopped nodes are started first: that is always safe, and a node that missed a probe may be part of the quorum.
    private static Remedy remedy(NodeFacts node, List<NodeFacts> nodes, List<ClusterView.Group> groups) {
        List<List<String>> starts = nodes.stream()
                .filter(other -> other.isDown() && !other.hasLostDisk())
                .map(other -> other.command("start"))
                .toList();
        if (!starts.isEmpty()) {
            return new Remedy(
                    starts.size() == 1
                            ? "Start the node that is down. If it exits again, its log has the cause."
                            : "Start the nodes that are down. If one exits again, its log has the cause.",
                    starts,
                    true);
        }
        if (node.hasLostDisk()) {
            return lostDiskRemedy(nodes, groups);
        }
        if (node.isSilent() && nodes.size() > 1 && !keepsQuorumWithout(node, nodes)) {
            return Remedy.manual(
                    "Check again, and look for the cause in the node's log. While messages flow, leave it running: a quorum may depend on it.",
                    List.of(node.logsCommand()));
        }
        if (node.isSilent()) {
            return Remedy.manual(
                    "If the node stays unresponsive, kill it and start it again.",
                    List.of(node.command("kill"), node.command("start")));
        }
        return Remedy.manual("If this persists, look for the cause in the node's log.", List.of(node.logsCommand()));
    }

    private static Remedy lostDiskRemedy(List<NodeFacts> nodes, List<ClusterView.Group> groups) {
        RecoveryAdvice advice = new RecoveryAdvice(
                nodes.stream().map(NodeFacts::recoveryState).toList(), RecoveryAdvice.members(groups));
        String text = advice.lostDiskRemedy().orElse("Check again when the node has exited.");
        if (!advice.nodes(RecoveryAdvice.Step.RECOVER).isEmpty()) {
            return Remedy.manual(text, RecoveryAdvice.RECOVER_COMMANDS);
        }
        List<Integer> replaceable = advice.nodes(RecoveryAdvice.Step.REPLACE);
        return replaceable.isEmpty()
                ? Remedy.manual(text, List.of(List.of("status")))
                : Remedy.manual(
                        text + " The command shows what would be lost; add --yes to replace the node.",
                        List.of(List.of(
                                "node", "replace", replaceable.getFirst().toString())));
    }

    /// Whether every replicated Raft group is known to have a quorum of in-sync replicas on the other nodes. A node
    /// that responds may still be joining or catching up, and with five nodes most groups have only three members.
    private static boolean keepsQuorumWithout(NodeFacts node, List<NodeFacts> nodes) {
        return quorum(nodes).without(node.id()).isInSync()
                && nodes.stream()
                        .flatMap(other -> Stream.ofNullable(other.health()))
                        .flatMap(health -> health.replicas().stream())
                        .map(NodeHealth.Replica::group)
                        .filter(group -> !group.startsWith("r1-"))
                        .allMatch(
                                group -> quorum(nodes, group).without(node.id()).isInSync());
    }

    /// Of the nodes, whatever their replicas report.
    private static Quorum quorum(List<NodeFacts> nodes) {
        return Quorum.of(nodes, NodeFacts::id, node -> node.status().vote());
    }

    /// Without a gateway, the members are those that report a replica, and as many unknown ones as the group lacks.
    private static Quorum quorum(List<NodeFacts> nodes, String group) {
        Map<Integer, Quorum.State> replicas = new HashMap<>();
        nodes.forEach(node -> node.vote(group).ifPresent(state -> replicas.put(node.id(), state)));
        for (int unnamed = -1; replicas.size() < (group.startsWith("r3-") ? 3 : nodes.size()); unnamed--) {
            replicas.put(unnamed, Quorum.State.UNKNOWN);
        }
        return new Quorum(replicas);
    }

    /// @param groups as their leaders see them; empty if the gateway does not respond
    static Finding replicas(List<NodeFacts> nodes, List<ClusterView.Group> groups) {
        Optional<NodeFacts> absent =
                nodes.stream().filter(node -> !node.responds()).min(Comparator.comparing(NodeFacts::isSilent));
        Optional<Finding> worst = worstReplica(nodes);
        if (absent.isPresent() && nodes.size() > 1) {
            Finding ofAbsent = absent(absent.get(), nodes, groups);
            return worst.filter(finding -> finding.status().compareTo(ofAbsent.status()) < 0)
                    .map(finding -> Check.REPLICAS.failed(finding.text() + " " + ofAbsent.text(), finding.remedy()))
                    .orElse(ofAbsent);
        }
        if (worst.isPresent()) {
            return worst.get();
        }
        int count = 0;
        List<String> divergedCopies = new ArrayList<>();
        for (NodeFacts node : nodes) {
            NodeHealth health = node.health();
            if (health == null || !node.responds()) {
                return Check.REPLICAS.unknown("Node " + node.id() + " did not report its replicas.");
            }
            for (NodeHealth.Replica replica : health.replicas()) {
                if (replica.divergedCopies() != null) {
                    replica.divergedCopies().forEach(path -> divergedCopies.add(path + " on node " + node.id()));
                }
            }
            count += health.replicas().size();
        }
        if (!divergedCopies.isEmpty()) {
            return Check.REPLICAS.warning(
                    "A replica differed from the others and was replaced. Its files may hold acknowledged data that the cluster lacks: "
                            + String.join(", ", divergedCopies) + ".",
                    Remedy.manual("Move or delete the files once you no longer need them.", List.of()));
        }
        return Check.REPLICAS.ok(count + " of " + count + " in sync.");
    }

    /// Of the replicas that are not in sync on responding nodes, with the number of the others.
    private static Optional<Finding> worstReplica(List<NodeFacts> nodes) {
        List<Finding> findings = nodes.stream()
                .filter(NodeFacts::responds)
                .flatMap(node -> Stream.ofNullable(node.health())
                        .flatMap(health -> health.replicas().stream())
                        .filter(replica -> !replica.state().equals(NodeHealth.Replica.IN_SYNC))
                        .map(replica -> outOfSync(node, replica, nodes)))
                .sorted(Comparator.comparing(Finding::status))
                .toList();
        int more = findings.size() - 1;
        String others = more == 0
                ? ""
                : " " + more + (more == 1 ? " other replica is" : " other replicas are") + " not in sync.";
        return findings.stream()
                .findFirst()
                .map(worst -> new Finding(worst.check(), worst.status(), worst.text() + others, worst.remedy()));
    }

    private static Finding absent(NodeFacts node, List<NodeFacts> nodes, List<ClusterView.Group> groups) {
        long lag = groups.stream()
                .flatMap(group -> group.members().stream())
                .filter(member -> member.node() == node.id())
                .mapToLong(ClusterView.Member::lag)
                .sum();
        String text = node.isSilent() && lag == 0
                ? "The replicas on node " + node.id()
                        + " may be behind. Their state is unknown because the node is not responding."
                : "The replicas on node " + node.id() + " are behind" + (lag > 0 ? " by " + entries(lag) : "")
                        + " because the node is not " + (node.isSilent() ? "responding." : "running.");
        Remedy remedy = remedy(node, nodes, groups);
        return switch (quorum(nodes).state()) {
            case IN_SYNC, CATCHING_UP -> Check.REPLICAS.warning(text, remedy);
            case UNKNOWN -> Check.REPLICAS.warning(text + " Whether the cluster has a quorum is unknown.", remedy);
            case NOT_VOTING -> Check.REPLICAS.failed(text + " The cluster has no quorum.", remedy);
        };
    }

    private static Finding outOfSync(NodeFacts node, NodeHealth.Replica replica, List<NodeFacts> nodes) {
        String name = "The replica of Raft group " + replica.group() + " on node " + node.id();
        Remedy log =
                Remedy.manual("If this persists, look for the cause in the node's log.", List.of(node.logsCommand()));
        Long lag = replica.lag();
        return switch (replica.state()) {
            case NodeHealth.Replica.BEHIND ->
                Check.REPLICAS.warning(
                        name + " is behind" + (lag == null || lag == 0 ? "" : " by " + entries(lag)) + ".",
                        !keepsQuorumWithout(node, nodes)
                                ? log
                                : Remedy.manual(
                                        "It catches up by itself. If the lag does not shrink, restart the node.",
                                        List.of(node.command("stop"), node.command("start"))));
            case NodeHealth.Replica.SNAPSHOT ->
                Check.REPLICAS.warning(
                        name + " is installing a snapshot.",
                        Remedy.manual("No action is needed. To see the progress:", List.of(List.of("status"))));
            case NodeHealth.Replica.NO_LEADER -> Check.REPLICAS.warning(name + " has no leader.", log);
            case NodeHealth.Replica.DIVERGED ->
                Check.REPLICAS.failed(
                        name + " differs from the others, and no majority agrees.",
                        Remedy.manual("See docs/recovery.md#diverged-replicas.", List.of(node.logsCommand())));
            case NodeHealth.Replica.RECOVERING ->
                Check.REPLICAS.warning(
                        name + " may have lost log entries and does not vote.",
                        Remedy.manual("Start all nodes. To see what it is waiting for:", List.of(List.of("status"))));
            case NodeHealth.Replica.STALLED ->
                Check.REPLICAS.failed(
                        name + " is waiting for its disk.",
                        Remedy.manual(
                                "Check the node's disk. The replica continues when the write completes.", List.of()));
            case NodeHealth.Replica.STOPPED -> Check.REPLICAS.failed(name + " has stopped.", log);
            default -> Check.REPLICAS.warning(name + " is " + replica.state() + ".", log);
        };
    }

    private static String entries(long count) {
        return String.format(Locale.ROOT, "%,d log %s", count, count == 1 ? "entry" : "entries");
    }

    static Optional<NodeFacts> firstWithFullDisk(List<NodeFacts> nodes) {
        return nodes.stream()
                .filter(node -> node.problem(NodeHealth.Finding.DISK_FULL).isPresent())
                .findFirst();
    }

    static Optional<Finding> diskFull(List<NodeFacts> nodes) {
        return firstWithFullDisk(nodes)
                .map(node -> Check.DISK.failed(
                        "The disk of node " + node.id() + " is full, so it rejects new messages.",
                        hasStoppedReplica(node) ? ExhaustedDisk.FREE_SPACE : MachineChecks.FREE_SPACE))
                .or(() -> atDiskLimit(nodes));
    }

    private static boolean hasStoppedReplica(NodeFacts node) {
        return Stream.ofNullable(node.health())
                .flatMap(health -> health.replicas().stream())
                .anyMatch(replica -> replica.state().equals(NodeHealth.Replica.STOPPED));
    }

    private static Optional<Finding> atDiskLimit(List<NodeFacts> nodes) {
        return nodes.stream()
                .filter(node -> node.problem(NodeHealth.Finding.DISK_LIMIT).isPresent())
                .findFirst()
                .map(node -> Check.DISK.failed(
                        "Node " + node.id() + " has reached its disk limit, so it rejects new messages.",
                        Remedy.manual(
                                "Restart the cluster with a larger `up --disk-limit`, or look for a station whose messages you no longer need.",
                                List.of(List.of("station", "ls")))));
    }

    static Optional<Finding> clockProblem(List<NodeFacts> nodes) {
        return nodes.stream()
                .flatMap(node -> node
                        .problem(NodeHealth.Finding.CLOCK)
                        .map(text -> "Node " + node.id() + " reports that " + text + ".")
                        .stream())
                .findFirst()
                .map(text -> Check.CLOCK.failed(
                        text,
                        Remedy.manual(
                                "Run all nodes, with the same release and synchronized clocks. A corrected clock needs no restart.",
                                List.of())));
    }

    /// @param commands restart the nodes with a larger heap
    static Optional<Finding> memoryFull(List<NodeFacts> nodes, List<List<String>> commands) {
        return nodes.stream()
                .flatMap(node -> node
                        .problem(NodeHealth.Finding.MEMORY_FULL)
                        .map(text -> "Node " + node.id() + " has too little memory: " + text + ".")
                        .stream())
                .findFirst()
                .map(text -> Check.MEMORY.failed(
                        text,
                        Remedy.manual(
                                "Give the nodes more memory, or look for streams with many subjects that you no longer need.",
                                commands)));
    }
}
