package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.auth.Right;
import dev.stationmaster.engine.auth.RolePermissions;
import dev.stationmaster.engine.contract.StoppedRoutes;
import dev.stationmaster.engine.meta.UserRef;
import dev.stationmaster.metadata.NamePatterns;
import dev.stationmaster.metadata.TopicRules;
import java.util.List;
import java.util.Optional;

/// What a user's role, present or planned, allows the routes that act for the user. Immutable.
public final class RouteRights {
    /// How many of a route's messages may take it.
    public enum Extent {
        NONE,
        SOME,
        ALL
    }

    private static final RouteRights UNRESTRICTED = new RouteRights(Optional.empty());

    private final Optional<RolePermissions> role;
    private final TopicRules readable;

    private RouteRights(Optional<RolePermissions> role) {
        this.role = role;
        this.readable = role.map(present -> present.topics(Right.READ, "")).orElse(TopicRules.ALL);
    }

    /// With the present role; a deleted user has no rights.
    public static RouteRights of(StationClient client) {
        return new RouteRights(client.access().role(client.identity()));
    }

    public static RouteRights planned(StationClient node, StoppedRoutes.Change change) {
        UserRef user = new UserRef(
                change.user(),
                "",
                "",
                true,
                change.allowRead(),
                change.allowWrite(),
                change.denyRead(),
                change.denyWrite());
        return new RouteRights(Optional.of(node.access().roleOf(user)));
    }

    /// @param stations those that store the filter's topics
    public Extent toRead(List<String> stations, String filter) {
        if (stations.stream().allMatch(station -> readable.allowsAll(station, filter))) {
            return Extent.ALL;
        }
        return stations.stream().anyMatch(station -> readable.allowsSome(station, filter)) ? Extent.SOME : Extent.NONE;
    }

    /// @param name of a station or an exchange; empty if each message has its own
    /// @param carriesTopics whether it is `amq.topic`, to which a role with topic patterns cannot route
    public Extent toPublish(Optional<String> name, boolean carriesTopics) {
        if (role.isEmpty()) {
            return Extent.ALL;
        }
        RolePermissions present = role.get();
        if (name.isPresent()) {
            boolean isLimited =
                    carriesTopics && present.topics(Right.PUBLISH, "").hasTopicPatterns();
            return present.has(Right.PUBLISH, name.get()) && !isLimited ? Extent.ALL : Extent.NONE;
        }
        if (includes(UNRESTRICTED, false)) {
            return Extent.ALL;
        }
        return present.user().allowWrite().isEmpty() ? Extent.NONE : Extent.SOME;
    }

    /// Whether its lists are known to allow all that the other's do.
    ///
    /// @param reading false for publishing
    public boolean includes(RouteRights other, boolean reading) {
        return NamePatterns.includes(allowed(reading), other.allowed(reading))
                && other.denied(reading).containsAll(denied(reading));
    }

    private List<String> allowed(boolean reading) {
        return role.map(RolePermissions::user)
                .map(user -> reading ? user.allowRead() : NamePatterns.toPublish(user.allowWrite()))
                .orElse(List.of("*"));
    }

    private List<String> denied(boolean reading) {
        return role.map(RolePermissions::user)
                .map(user -> reading ? user.denyRead() : user.denyWrite())
                .orElse(List.of());
    }
}
