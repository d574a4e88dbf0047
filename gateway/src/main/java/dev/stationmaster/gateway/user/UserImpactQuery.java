package dev.stationmaster.gateway.user;

import dev.stationmaster.engine.contract.MqttSessionInfo;
import dev.stationmaster.engine.contract.StoppedRoutes;
import dev.stationmaster.gateway.attention.ItemText;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.OptionalRequests;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserImpact;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.message.ScheduleAuthors;
import dev.stationmaster.gateway.station.StationAdmin;
import dev.stationmaster.gateway.watch.Picture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Finds what acts for a user without a connection, and would stop with a change: AMQP routes, schedules and MQTT
/// sessions. Thread-safe.
public record UserImpactQuery(UserAdmin users, StationAdmin stations, Supplier<Picture> picture) {
    public UserImpact ofDeletion(String name) {
        String user = users.get(name).name();
        List<String> effects = new ArrayList<>();
        boolean isComplete = addRoutes(user, Role.NOTHING, effects)
                & addSchedules(user, effects)
                & addSessions(user, _ -> true, "can no longer be resumed.", effects);
        return new UserImpact(effects, isComplete);
    }

    public UserImpact ofRole(String name, Role role) {
        String user = users.get(name).name();
        UserAdmin.permissions(role);
        Rights planned = new Rights(user, UserKind.APPLICATION, role);
        boolean usesClientId = role.allowRead().stream().anyMatch(pattern -> pattern.contains("%c"));
        List<String> effects = new ArrayList<>();
        boolean isComplete = addRoutes(user, role, effects)
                & addSessions(
                        user,
                        session -> !usesClientId && !session.stations().stream().allMatch(planned::mayReadSomeTopics),
                        "can no longer read all of its stations.",
                        effects);
        return new UserImpact(effects, isComplete);
    }

    /// @return whether they are known, as in the other methods
    private boolean addRoutes(String user, Role role, List<String> effects) {
        StoppedRoutes.Change change =
                new StoppedRoutes.Change(user, role.allowRead(), role.allowWrite(), role.denyRead(), role.denyWrite());
        Optional<StoppedRoutes> stopped =
                new OptionalRequests(stations.link()).send(StoppedRoutes.PREVIEW, change, StoppedRoutes.class);
        String effect = role.equals(Role.NOTHING) ? " stops passing messages." : " stops passing some or all messages.";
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

    private boolean addSessions(
            String user, Predicate<MqttSessionInfo> isAffected, String effect, List<String> effects) {
        Picture current = picture.get();
        List<String> lines = current.sample().sessions().byGroup().values().stream()
                .filter(session -> session.user().equals(user) && session.expirySeconds() > 0)
                .filter(isAffected)
                .map(session -> "The MQTT session " + session.clientId() + " " + effect)
                .sorted()
                .toList();
        add(lines, lines.size(), "other session", effects);
        return current.isCurrent();
    }

    private static void add(List<String> lines, int total, String others, List<String> effects) {
        lines.stream().limit(UserImpact.EFFECTS_MAX).forEach(effects::add);
        if (total > UserImpact.EFFECTS_MAX) {
            effects.add("The same applies to " + ItemText.count(total - UserImpact.EFFECTS_MAX, others) + ".");
        }
    }
}
