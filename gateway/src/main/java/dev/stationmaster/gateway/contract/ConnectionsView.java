package dev.stationmaster.gateway.contract;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/connections`: the open client connections of all nodes.
///
/// @param connections the first of those that match the filter, in the requested order
/// @param matching how many match the filter, on the nodes that responded
public record ConnectionsView(List<Row> connections, int matching, List<NodeCount> nodes) {

    /// Figures sort from the largest, and names alphabetically.
    public enum Order {
        USER,
        NEWEST,
        IN,
        OUT,
        PENDING;

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param connections before filtering; null if the node did not respond
    public record NodeCount(int node, @Nullable Integer connections) {}

    /// @param id unique on its node until the node restarts
    /// @param user `""` until the client has logged in
    /// @param name as the client calls itself
    /// @param sdk the language and version that the client reports; for MQTT, AMQP and gRPC, the protocol and its
    ///     version
    /// @param address `host:port` of the client
    /// @param internal whether it belongs to the cluster itself, and cannot be disconnected
    /// @param pendingBytes waiting to be written to the client
    /// @param rates null until there are two samples of the connection
    /// @param protocol `nats`, `websocket` (NATS over WebSocket), `mqtt`, `amqp` or `grpc`; `""` if unknown
    public record Row(
            int node,
            long id,
            String user,
            String name,
            String sdk,
            String address,
            boolean internal,
            long sinceMillis,
            int subscriptions,
            long pendingBytes,
            @Nullable Traffic rates,
            String protocol) {
        public Row {
            protocol = Objects.requireNonNullElse(protocol, "");
        }

        /// A connection whose protocol is unknown.
        public Row(
                int node,
                long id,
                String user,
                String name,
                String sdk,
                String address,
                boolean internal,
                long sinceMillis,
                int subscriptions,
                long pendingBytes,
                @Nullable Traffic rates) {
            this(node, id, user, name, sdk, address, internal, sinceMillis, subscriptions, pendingBytes, rates, "");
        }
    }

    /// Per second. *In* is from the client to the node.
    public record Traffic(double inMessages, double inBytes, double outMessages, double outBytes) {}

    public ConnectionsView {
        connections = List.copyOf(connections);
        nodes = List.copyOf(nodes);
    }

    /// The nodes whose connections are unknown.
    public List<Integer> silentNodes() {
        return nodes.stream()
                .filter(node -> node.connections() == null)
                .map(NodeCount::node)
                .toList();
    }
}
