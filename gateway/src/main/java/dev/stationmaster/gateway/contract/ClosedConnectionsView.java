package dev.stationmaster.gateway.contract;

import java.util.List;
import java.util.Locale;

/// `GET /api/console/connections/closed`: the connections that recently ended or were refused, latest first. A node
/// keeps them in memory until it restarts.
///
/// @param connections the first of those that match
/// @param matching how many rows match, on the nodes that responded
/// @param silentNodes the nodes whose closed connections are unknown
public record ClosedConnectionsView(List<Row> connections, int matching, List<Integer> silentNodes) {

    /// Which connections to list.
    public enum Outcome {
        ALL,
        /// Ended by the node before the client had logged in.
        REFUSED,
        /// Ended by either side after the client had logged in.
        CLOSED;

        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }

        public boolean includes(Row row) {
            return this == ALL || row.refused() == (this == REFUSED);
        }
    }

    /// The connections of one client to one node that ended for the same reason. A generated part of their
    /// names that varied is replaced by an asterisk.
    ///
    /// @param refused whether the node ended them before the client had logged in
    /// @param reason an identifier such as `wrong-password` or `slow-consumer`; later releases may add others
    /// @param message the reason in English, with the details of the latest connection
    /// @param protocol as in [ConnectionsView.Row]
    /// @param user `""` unless such a user exists, because an unknown name can be a misplaced password
    /// @param name the client's own, or for an SDK those of its producers and members; `""` if it is unknown
    /// @param host the client's IP address
    /// @param count how many connections ended like this
    /// @param firstMillis when the first of them ended
    /// @param lastMillis when the latest of them ended
    public record Row(
            int node,
            boolean refused,
            String reason,
            String message,
            String protocol,
            String user,
            String name,
            String sdk,
            String host,
            long count,
            long firstMillis,
            long lastMillis) {}

    public ClosedConnectionsView {
        connections = List.copyOf(connections);
        silentNodes = List.copyOf(silentNodes);
    }
}
