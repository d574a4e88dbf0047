package dev.stationmaster.desktop.doctor;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.cluster.RecoveryAdvice;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.NodeStatus;
import dev.stationmaster.gateway.contract.Quorum;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node as the supervisor or the gateway reports it.
///
/// @param state as in [ClusterView.Node]
record NodeFacts(
        int id,
        String state,
        String reason,
        @Nullable NodeHealth health,
        @Nullable String failureCode) {
    static List<NodeFacts> of(SupervisorStatus status) {
        return status.nodes().stream()
                .map(node -> new NodeFacts(
                        node.id(),
                        node.state(),
                        node.reason(),
                        node.health(),
                        node.lastExit() == null ? null : node.lastExit().failureCode()))
                .toList();
    }

    static List<NodeFacts> of(ClusterView view) {
        return view.nodes().stream()
                .map(node -> new NodeFacts(
                        node.id(),
                        node.state(),
                        node.reason(),
                        node.health(),
                        node.lastExit() == null ? null : node.lastExit().failureCode()))
                .toList();
    }

    NodeStatus status() {
        return NodeStatus.of(state);
    }

    boolean responds() {
        return status().isServing();
    }

    boolean isSilent() {
        return status() == NodeStatus.UNKNOWN;
    }

    /// Whether it stays down until a user starts it.
    boolean isDown() {
        return status().isDown() && status() != NodeStatus.RESTARTING;
    }

    /// Whether it refuses to start until its disk is restored or replaced.
    boolean hasLostDisk() {
        return !responds() && recoveryState().hasLostDisk();
    }

    RecoveryAdvice.NodeState recoveryState() {
        return new RecoveryAdvice.NodeState(id, state, reason, failureCode);
    }

    /// Empty if it reports no replica of the group.
    Optional<Quorum.State> vote(String group) {
        return Optional.ofNullable(health)
                .filter(_ -> responds())
                .flatMap(report -> report.replica(group))
                .map(replica -> Quorum.State.of(replica.inSync(), replica.state()));
    }

    /// The node's description of a problem, if it reports one of this kind.
    Optional<String> problem(String kind) {
        return Optional.ofNullable(health).stream()
                .flatMap(report -> report.problems().stream())
                .filter(problem -> problem.kind().equals(kind))
                .map(NodeHealth.Finding::text)
                .findFirst();
    }

    List<String> command(String action) {
        return List.of("node", action, Integer.toString(id));
    }

    List<String> logsCommand() {
        return List.of("logs", "--process", "node-" + id);
    }
}
