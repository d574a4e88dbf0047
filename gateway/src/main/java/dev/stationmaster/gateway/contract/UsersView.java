package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/users`: all users, by name.
///
/// @param missing nodes that did not say who is connected to them
public record UsersView(List<Row> users, List<Integer> missing) {
    /// Connections that a row lists at most.
    public static final int CONNECTIONS_MAX = 100;

    /// Also the answer of `GET /api/console/users/{name}`, and of `DELETE`, where it says what there was.
    ///
    /// @param role null for who may do everything with every station
    /// @param loginMillis last login to the management API; null when there was none
    /// @param connections to the brokers, the oldest first, [#CONNECTIONS_MAX] at most; `connected` there are
    public record Row(
            String name,
            UserKind kind,
            @Nullable Role role,
            String description,
            String createdBy,
            long createdMillis,
            @Nullable Long loginMillis,
            int connected,
            List<Connection> connections) {
        public Row {
            connections = List.copyOf(connections);
        }

        public Rights rights() {
            return new Rights(name, kind, role);
        }
    }

    /// @param address `host:port` of the client
    /// @param client its language and version, as it tells them
    public record Connection(int node, String address, String client, long sinceMillis) {}

    public UsersView {
        users = List.copyOf(users);
        missing = List.copyOf(missing);
    }
}
