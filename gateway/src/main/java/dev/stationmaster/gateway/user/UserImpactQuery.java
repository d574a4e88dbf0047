package dev.stationmaster.gateway.user;

import dev.stationmaster.engine.contract.StoppedRoutes;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.attention.ItemText;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.OptionalRequests;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserImpact;
import dev.stationmaster.gateway.message.ScheduleAuthors;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.watch.MqttSessionDirectory;
import dev.stationmaster.metadata.NamePatterns;
import dev.stationmaster.metadata.Permissions;
import dev.stationmaster.metadata.User;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds what acts for a user without a connection, and would stop with a change: AMQP routes, schedules and MQTT
/// sessions. Thread-safe.
public record UserImpactQuery(UserAdmin users, StationAdmin stations) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    public UserImpact ofDeletion(String name) {
        String user = users.get(name).name();
        List<String> effects = new ArrayList<>();
        boolean isComplete = addRoutes(user, Role.NOTHING, effects);
        isComplete &= addSchedules(user, effects);
        isComplete &= addSessions(user, "can no longer be resumed.", effects);
        return new UserImpact(effects, isComplete);
    }

    public UserImpact ofRole(String name, Role role) {
        User user = users.get(name);
        Permissions planned = UserAdmin.permissions(role);
        Permissions present =
                user.permissions().orElse(new Permissions(List.of("*"), List.of("*"), List.of(), List.of()));
        List<String> effects = new ArrayList<>();
        boolean isComplete = addRoutes(user.name(), role, effects);
        if (!NamePatterns.includes(planned.allowRead(), present.allowRead())
                || !present.denyRead().containsAll(planned.denyRead())) {
            isComplete &= addSessions(user.name(), "may receive fewer messages.", effects);
        }
        return new UserImpact(effects, isComplete);
    }

    /// @return whether they are known, as in the other methods
    private boolean addRoutes(String user, Role role, List<String> effects) {
        StoppedRoutes.Change change =
                new StoppedRoutes.Change(user, role.allowRead(), role.allowWrite(), role.denyRead(), role.denyWrite());
        Optional<StoppedRoutes> stopped =
                new OptionalRequests(stations.link()).send(StoppedRoutes.PREVIEW, change, StoppedRoutes.class);
        String effect =
                role.equals(Role.NOTHING) ? " stops passing messages." : " may stop passing some or all messages.";
        stopped.ifPresent(found -> add(
                found.routes().stream().map(route -> route.describe() + effect).toList(),
                found.total(),
                "other route",
                effects));
        return stopped.isPresent();
    }

    private boolean addSchedules(String user, List<String> effects) {
        try {
            ScheduleAuthors.Counts counts = new ScheduleAuthors(stations).count(user);
            List<String> lines = counts.byStation().entrySet().stream()
                    .map(entry -> "Station " + entry.getKey() + " holds back "
                            + ItemText.count(entry.getValue(), "schedule") + " of this user.")
                    .toList();
            add(lines, lines.size(), "other station", effects);
            return counts.isComplete();
        } catch (BrokerException _) {
            return false;
        }
    }

    private boolean addSessions(String user, String effect, List<String> effects) {
        try {
            List<String> lines =
                    MqttSessionDirectory.NONE.refreshed(stations.link(), true, TIMEOUT).byGroup().values().stream()
                            .filter(session -> session.user().equals(user) && session.expirySeconds() > 0)
                            .map(session -> "The MQTT session " + session.clientId() + " " + effect)
                            .sorted()
                            .toList();
            add(lines, lines.size(), "other session", effects);
            return true;
        } catch (BrokerException | Refusal _) {
            return false;
        }
    }

    private static void add(List<String> lines, int total, String others, List<String> effects) {
        lines.stream().limit(UserImpact.EFFECTS_MAX).forEach(effects::add);
        if (total > UserImpact.EFFECTS_MAX) {
            effects.add("The same applies to " + ItemText.count(total - UserImpact.EFFECTS_MAX, others) + ".");
        }
    }
}
