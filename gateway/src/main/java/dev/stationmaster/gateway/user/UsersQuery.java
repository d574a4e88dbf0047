package dev.stationmaster.gateway.user;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.auth.KnownUser;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.UsersView;
import dev.stationmaster.metadata.User;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// `GET /api/console/users`: the users, with the connections that the monitoring ports tell of. Thread-safe.
public final class UsersQuery {
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final int NODE_CONNECTIONS_MAX = 65_536;

    private record Connz(List<Open> connections) {}

    private record Open(
            @JsonProperty("authorized_user") @Nullable String user,
            String ip,
            int port,
            String start,
            @Nullable String lang,
            @Nullable String version) {
        UsersView.Connection at(int node) {
            String client = Objects.requireNonNullElse(lang, "") + " " + Objects.requireNonNullElse(version, "");
            return new UsersView.Connection(
                    node, ip + ":" + port, client.strip(), Instant.parse(start).toEpochMilli());
        }
    }

    private final UserAdmin users;
    private final Supplier<List<String>> monitors;

    /// @param monitors `host:port` of every node, from the first on
    public UsersQuery(UserAdmin users, Supplier<List<String>> monitors) {
        this.users = users;
        this.monitors = monitors;
    }

    public UsersView all() {
        return view(users.all());
    }

    /// @throws dev.stationmaster.gateway.Refusal `UNKNOWN`
    public UsersView.Row one(String name) {
        return view(List.of(users.get(name))).users().getFirst();
    }

    private UsersView view(List<User> some) {
        List<CompletableFuture<Optional<Connz>>> asked = monitors.get().stream()
                .map(monitor -> CompletableFuture.supplyAsync(() -> ask(monitor), Thread::startVirtualThread))
                .toList();
        Map<@Nullable String, List<UsersView.Connection>> byUser = new HashMap<>();
        List<Integer> missing = new ArrayList<>();
        for (int node = 1; node <= asked.size(); node++) {
            Optional<Connz> answer = asked.get(node - 1).join();
            if (answer.isEmpty()) {
                missing.add(node);
            }
            for (Open open : answer.map(Connz::connections).orElse(List.of())) {
                byUser.computeIfAbsent(open.user(), _ -> new ArrayList<>()).add(open.at(node));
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

    private static Optional<Connz> ask(String monitor) {
        try {
            URLConnection page = URI.create("http://" + monitor + "/connz?auth=true&limit=" + NODE_CONNECTIONS_MAX)
                    .toURL()
                    .openConnection();
            page.setConnectTimeout(TIMEOUT_MILLIS);
            page.setReadTimeout(TIMEOUT_MILLIS);
            try (InputStream in = page.getInputStream()) {
                return Optional.of(Json.mapper().readValue(in, Connz.class));
            }
        } catch (IOException | JacksonException _) {
            return Optional.empty();
        }
    }
}
