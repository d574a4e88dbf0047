package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Injects one [Fault] into a node of the supervised cluster, and undoes it. Its calls block.
final class NodeFault implements FaultLease.Target {
    /// The nodes end an isolation by themselves this long after the supervisor should have.
    private static final Duration ISOLATION_GRACE = Duration.ofSeconds(2);

    /// The parts of the running cluster that a fault needs.
    ///
    /// @param children the process of each node that is ready
    record Cluster(
            ClusterPlan plan,
            NodeReplacement.Nodes nodes,
            NodeReplacement replacement,
            Map<Integer, Child> children,
            IntConsumer kill) {}

    private final Cluster cluster;
    private final Fault fault;
    private final int node;
    private final Duration duration;
    private volatile @Nullable FrozenProcess frozen;

    NodeFault(Cluster cluster, Fault fault, int node, Duration duration) {
        this.cluster = cluster;
        this.fault = fault;
        this.node = node;
        this.duration = duration;
    }

    /// Checks the conditions that do not change during a drill.
    void requireSupported() {
        int count = cluster.plan().nodes().size();
        if (count < 3) {
            throw refusal("a drill requires a cluster of 3 or 5 nodes, but this one has " + count);
        }
        if (!cluster.plan().nodes().contains(node)) {
            throw refusal("node " + node + " not found (expected: 1.." + count + ")");
        }
        if (fault == Fault.FREEZE_NODE && OperatingSystem.current() == OperatingSystem.WINDOWS) {
            throw refusal("freeze-node is not available on Windows, which has no SIGSTOP; use isolate-node");
        }
        if (fault == Fault.ISOLATE_NODE && !cluster.children().values().stream().allMatch(Child::readsCommands)) {
            throw refusal("isolate-node requires all nodes to run this release; run `stationmaster restart`");
        }
    }

    @Override
    public void requireSafe() {
        for (int member : cluster.plan().nodes()) {
            Child child = cluster.children().get(member);
            if (child == null || !child.isAlive()) {
                throw refusal("a drill requires all nodes, but node " + member + " is not running");
            }
        }
        String problem = new RestartOrder(JsonFile.JSON.readTree(request("$SM.API.CLUSTER", "{}"))).whyNotInSync();
        if (!problem.isEmpty()) {
            throw refusal("a drill requires all replicas to be in sync, but " + problem);
        }
    }

    @Override
    public void inject() {
        switch (fault) {
            case KILL_LEADER, LOSE_DISK -> cluster.kill().accept(node);
            case STOP_NODE -> cluster.nodes().stop(node);
            case FREEZE_NODE ->
                frozen = FrozenProcess.freeze(
                        Objects.requireNonNull(cluster.children().get(node)).pid());
            case ISOLATE_NODE -> isolate(duration.plus(ISOLATION_GRACE));
        }
    }

    @Override
    public void undo(boolean isEarly) {
        switch (fault) {
            case KILL_LEADER, STOP_NODE -> cluster.nodes().start(node);
            case FREEZE_NODE -> maybeResume();
            case ISOLATE_NODE -> isolate(Duration.ZERO);
            // The replicas are discarded only now, so that an early end leaves them intact.
            case LOSE_DISK -> {
                try {
                    if (!isEarly) {
                        cluster.replacement().replace(node);
                    }
                } finally {
                    cluster.nodes().start(node);
                }
            }
        }
    }

    /// Resumes the node if it is frozen. May be called from any thread.
    void maybeResume() {
        FrozenProcess process = frozen;
        if (process != null) {
            process.close();
        }
    }

    @Override
    public boolean areOtherNodesRunning() {
        return cluster.children().entrySet().stream()
                .allMatch(child -> child.getKey() == node || child.getValue().isAlive());
    }

    @Override
    public void deleteStation(String name) {
        request("$SM.API.STATION.REMOVE", JsonFile.JSON.writeValueAsString(Map.of("name", name)));
    }

    private void isolate(Duration time) {
        cluster.children()
                .forEach((member, child) -> child.sendCommand(
                        "isolate " + node + (member == node ? " local " : " peer ") + time.toMillis()));
    }

    /// Asks a node other than the faulty one.
    private String request(String subject, String body) {
        ClusterPlan plan = cluster.plan();
        int asked = node == 1 ? 2 : 1;
        BrokerProbe probe = BrokerProbe.ofNode(plan, asked);
        try {
            return probe.request(plan.secrets().internalUser(), plan.secrets().internalPassword(), subject, body);
        } catch (IOException cause) {
            throw refusal("node " + asked + " did not respond to " + subject + ": " + cause.getMessage());
        }
    }

    private static ClusterException refusal(String message) {
        return ClusterException.failed("SM-DRILL", message);
    }
}
