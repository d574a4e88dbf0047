package dev.stationmaster.desktop.i18n;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.NodeStatus;
import dev.stationmaster.gateway.contract.Quorum;
import dev.stationmaster.gateway.contract.StandardPorts;
import java.util.Optional;
import java.util.stream.Collectors;

/// What becomes of the clients of a node that goes down. Only NATS tells its clients the addresses of other nodes.
public final class NodeClientsText {
    private NodeClientsText() {}

    public static String of(ClusterView cluster, int node) {
        if (cluster.nodes().stream().noneMatch(other -> other.id() != node && serves(cluster, other.id()))) {
            return t("node.clients.none");
        }
        boolean hasQuorum = Quorum.of(
                        cluster.nodes(),
                        ClusterView.Node::id,
                        one -> NodeStatus.of(one.state()).vote())
                .without(node)
                .isInSync();
        boolean blocksLogins = !hasQuorum
                && cluster.nodes().stream()
                        .map(ClusterView.Node::protocols)
                        .anyMatch(own -> !own.mqtt().isEmpty() || !own.amqp().isEmpty());
        return whereTheyGo(cluster, node, blocksLogins ? "node.clients.standard.only" : "node.clients.standard")
                + (blocksLogins ? " " + t("node.clients.quorum") : "");
    }

    /// @param takeoverKey of the text about the node that takes over the standard ports
    private static String whereTheyGo(ClusterView cluster, int node, String takeoverKey) {
        String nats = t("node.clients.nats", node);
        Optional<StandardPorts> ports = Optional.ofNullable(cluster.standardPorts());
        String standard = ports.flatMap(held -> successor(cluster, node)
                        .map(next -> " " + t(takeoverKey, next, StandardPortsText.list(held.open()))))
                .orElse("");
        if (node == 1 && keepsStandardPortsOpen(cluster, node)) {
            return nats + standard;
        }
        String addresses = cluster.nodes().stream()
                .filter(one -> one.id() == node)
                .map(ClusterView.Node::protocols)
                .flatMap(own -> own.served().stream()
                        .map(protocol -> t("node.clients.address", protocol.title(), own.of(protocol))))
                .collect(Collectors.joining(", "));
        return nats + standard + (addresses.isEmpty() ? "" : " " + t("node.clients.others", addresses));
    }

    /// For a node that is frozen or isolated.
    public static String ofHanging(ClusterView cluster, int node) {
        StandardPorts ports = cluster.standardPorts();
        return t("drill.plan.clients.hang", node)
                + (ports != null && ports.node() == node
                        ? " " + t("node.clients.kept", StandardPortsText.list(ports.open()))
                        : "");
    }

    /// Whether another node accepts on the standard ports once this one is down.
    public static boolean keepsStandardPortsOpen(ClusterView cluster, int node) {
        StandardPorts ports = cluster.standardPorts();
        return ports != null
                && (ports.node() == node ? successor(cluster, node).isPresent() : serves(cluster, ports.node()));
    }

    /// The node that would take the standard ports over from this one.
    private static Optional<Integer> successor(ClusterView cluster, int node) {
        StandardPorts ports = cluster.standardPorts();
        return ports == null || ports.node() != node
                ? Optional.empty()
                : ports.successors().stream()
                        .filter(next -> serves(cluster, next))
                        .findFirst();
    }

    private static boolean serves(ClusterView cluster, int node) {
        return cluster.nodes().stream()
                .anyMatch(one -> one.id() == node && NodeStatus.of(one.state()).isServing());
    }
}
