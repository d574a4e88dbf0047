package dev.stationmaster.gateway.user;

import dev.stationmaster.gateway.auth.KnownUser;
import dev.stationmaster.gateway.connection.Connz;
import dev.stationmaster.gateway.connection.ConnzReader;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.UsersView;
import dev.stationmaster.metadata.User;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `GET /api/console/users`: the users, with the connections that the monitoring ports tell of. Thread-safe.
public final class UsersQuery {
    private final UserAdmin users;
    private final ConnzReader connz;

    public UsersQuery(UserAdmin users, ConnzReader connz) {
        this.users = users;
        this.connz = connz;
    }

    public UsersView all() {
        return view(users.all());
    }

    /// @throws dev.stationmaster.gateway.Refusal `UNKNOWN`
    public UsersView.Row one(String name) {
        return view(List.of(users.get(name))).users().getFirst();
    }

    private UsersView view(List<User> some) {
        List<Optional<Connz>> pages = connz.readAll();
        Map<String, List<UsersView.Connection>> byUser = new HashMap<>();
        List<Integer> missing = new ArrayList<>();
        for (int node = 1; node <= pages.size(); node++) {
            Optional<Connz> page = pages.get(node - 1);
            if (page.isEmpty()) {
                missing.add(node);
            }
            for (Connz.Client client : page.map(Connz::connections).orElse(List.of())) {
                byUser.computeIfAbsent(client.user(), _ -> new ArrayList<>())
                        .add(new UsersView.Connection(
                                node,
                                client.address(),
                                client.sdk(),
                                client.start().toEpochMilli()));
            }
        }
        return new UsersView(
                some.stream()
                        .map(user -> row(user, byUser.getOrDefault(user.name(), List.of())))
                        .toList(),
                missing);
    }

    private static UsersView.Row row(User user, List<UsersView.Connection> connections) {
        Rights rights = KnownUser.of(user).rights();
        return new UsersView.Row(
                user.name(),
                rights.kind(),
                rights.role(),
                user.profile().description(),
                user.profile().owner(),
                user.createdAt().toEpochMilli(),
                user.alreadyLoggedIn() ? user.lastLogin().toEpochMilli() : null,
                connections.size(),
                connections.stream()
                        .sorted(Comparator.comparingLong(UsersView.Connection::sinceMillis))
                        .limit(UsersView.CONNECTIONS_MAX)
                        .toList());
    }
}
