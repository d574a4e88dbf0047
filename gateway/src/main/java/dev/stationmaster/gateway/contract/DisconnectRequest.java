package dev.stationmaster.gateway.contract;

/// `POST /api/console/connections/disconnect`. All fields must match the open connection, because a restarted node
/// gives the same IDs to other clients.
public record DisconnectRequest(int node, long id, String user, String address) {
    public static DisconnectRequest of(ConnectionsView.Row connection) {
        return new DisconnectRequest(connection.node(), connection.id(), connection.user(), connection.address());
    }
}
