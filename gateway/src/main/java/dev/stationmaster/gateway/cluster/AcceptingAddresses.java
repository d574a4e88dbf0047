package dev.stationmaster.gateway.cluster;

import dev.stationmaster.gateway.contract.ProtocolAddresses;
import dev.stationmaster.gateway.contract.StandardPorts;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.gateway.watch.ClusterReply;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The WebSocket, MQTT, AMQP and gRPC addresses that accept clients now, in the order of the nodes. Node 1 reports its
/// own only while it responds, but another node may accept on them.
///
/// @param websockets `host:port`, with the port -1 where it is not served
public record AcceptingAddresses(List<String> websockets, List<ProtocolAddresses> protocols) {

    /// @param supervisor is asked only while node 1 does not respond
    public static AcceptingAddresses of(
            List<ClusterReply.Node> nodes, Supplier<Optional<SupervisorStatus>> supervisor) {
        boolean isFirstUp = nodes.stream().anyMatch(node -> node.id() == 1 && node.up());
        List<SupervisorStatus.Node> substituted = isFirstUp
                ? List.of()
                : supervisor.get().filter(AcceptingAddresses::hasSubstitute).stream()
                        .flatMap(status -> status.nodes().stream())
                        .filter(node -> node.id() == 1)
                        .toList();
        return new AcceptingAddresses(
                Stream.concat(
                                substituted.stream().map(SupervisorStatus.Node::websocket),
                                nodes.stream().map(ClusterReply.Node::websocket).filter(Objects::nonNull))
                        .toList(),
                Stream.concat(
                                substituted.stream().map(SupervisorStatus.Node::protocols),
                                nodes.stream().map(ClusterReply.Node::protocols).filter(Objects::nonNull))
                        .toList());
    }

    /// A port that the substitute could not open belongs to another program.
    private static boolean hasSubstitute(SupervisorStatus status) {
        StandardPorts ports = status.standardPorts();
        return ports != null && ports.node() > 1 && ports.closed().isEmpty();
    }
}
