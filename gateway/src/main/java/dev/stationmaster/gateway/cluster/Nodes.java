package dev.stationmaster.gateway.cluster;

import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.NodeStatus;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.Picture;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The state of each node, from its own assessment and, where there is a supervisor, the state of its process.
final class Nodes {

    private record State(String name, String reason) {}

    private final Picture picture;
    private final List<SupervisorStatus.Node> processes;
    private final boolean fresh;

    Nodes(Picture picture, Optional<SupervisorStatus> supervised, boolean fresh) {
        this.picture = picture;
        this.processes = supervised.map(SupervisorStatus::nodes).orElse(List.of());
        this.fresh = fresh;
    }

    List<ClusterView.Node> list(Optional<ClusterReply> reply) {
        Map<Integer, ClusterView.Node> nodes = new TreeMap<>();
        reply.ifPresent(cluster -> cluster.nodeList().forEach(node -> nodes.put(node.id(), node(node, cluster))));
        processes.forEach(process -> nodes.computeIfAbsent(process.id(), _ -> ofProcess(process)));
        return List.copyOf(nodes.values());
    }

    private ClusterView.Node node(ClusterReply.Node node, ClusterReply cluster) {
        SupervisorStatus.Node process = process(node.id());
        State state = state(node, cluster, process);
        Picture.NodeRates rates = picture.rates(node.id());
        return new ClusterView.Node(
                node.id(),
                node.name() == null ? "memphis-" + (node.id() - 1) : node.name(),
                state.name,
                state.reason,
                cluster.metaLeader() == node.id(),
                Math.max(0, node.leads() - internalStreams(cluster, group -> group.leader() == node.id())),
                Math.max(
                        0,
                        node.holds()
                                - internalStreams(
                                        cluster, group -> group.count(member -> member.node() == node.id()) > 0)),
                node.connections(),
                node.slowConsumers(),
                node.up() ? rates.inPerSecond().orElse(null) : null,
                node.up() ? rates.outPerSecond().orElse(null) : null,
                node.cpuPercent(),
                node.memoryBytes(),
                node.diskBytes(),
                node.diskFreeBytes(),
                node.uptimeMs(),
                process == null ? null : (Integer) process.restarts(),
                exit(process),
                process == null ? null : process.pid(),
                address(node.client()),
                address(node.websocket()),
                address(node.monitor()),
                node.health(),
                Objects.requireNonNullElse(
                        node.protocols(), process == null ? ProtocolAddresses.NONE : process.protocols()));
    }

    /// A node counts these among its partitions, but no list shows them.
    private int internalStreams(ClusterReply cluster, Predicate<ClusterReply.Group> which) {
        List<String> groups = cluster.groupList().stream()
                .filter(which)
                .map(ClusterReply.Group::id)
                .toList();
        return (int) picture.internal().stream()
                .flatMap(stream -> stream.facts().partitions().stream())
                .filter(partition -> groups.contains(partition.group()))
                .count();
    }

    /// A node of which only the supervisor knows as yet.
    static ClusterView.Node ofProcess(SupervisorStatus.Node process) {
        String state = isRunning(process) ? "starting" : process.state();
        return new ClusterView.Node(
                process.id(),
                "memphis-" + (process.id() - 1),
                state,
                state.equals("starting") ? "it has not reported yet" : reason(process),
                false,
                0,
                0,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                process.restarts(),
                exit(process),
                process.pid(),
                process.client(),
                process.websocket(),
                process.monitor(),
                null,
                process.protocols());
    }

    private SupervisorStatus.@Nullable Node process(int id) {
        return processes.stream()
                .filter(process -> process.id() == id)
                .findFirst()
                .orElse(null);
    }

    private State state(ClusterReply.Node node, ClusterReply cluster, SupervisorStatus.@Nullable Node process) {
        if (process != null && !isRunning(process)) {
            return new State(process.state(), reason(process));
        }
        if (!fresh) {
            return new State(
                    "unknown",
                    "no broker has responded for " + picture.clusterAge().toSeconds() + " s");
        }
        if (!node.up()) {
            return process != null
                    ? new State("unknown", "its process is running, but it is not responding to the other nodes")
                    : new State("unreachable", "it is not responding to the other nodes");
        }
        return cluster.problem(node)
                .map(reason -> new State("degraded", reason))
                .orElse(new State("healthy", ""));
    }

    /// A supervisor of an earlier release calls a running node with a full disk degraded.
    private static boolean isRunning(SupervisorStatus.Node process) {
        return NodeStatus.of(process.state()).isServing();
    }

    private static String reason(SupervisorStatus.Node process) {
        return switch (process.state()) {
            case "stopped" -> "it was stopped by a user";
            case "killed" -> "it was killed by a user";
            case "crashed", "restarting" ->
                process.reason().startsWith("exited ") ? "its process " + process.reason() : process.reason();
            case "starting" -> "its process is starting";
            default -> process.reason();
        };
    }

    private static ClusterView.@Nullable Exit exit(SupervisorStatus.@Nullable Node process) {
        SupervisorStatus.Exit exit = process == null ? null : process.lastExit();
        return exit == null ? null : new ClusterView.Exit(exit.code(), exit.at(), exit.failureCode());
    }

    /// Without the port -1 of what is not served.
    private static String address(@Nullable String address) {
        return address == null || address.endsWith(":-1") ? "" : address;
    }
}
