package dev.stationmaster.gateway.broker;

import dev.stationmaster.gateway.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The versions in the reply to `$SM.API.CLUSTER`.
public record NodeVersions(List<Node> nodes) {
    /// Both are null for a node that did not respond.
    ///
    /// @param usersVersion of the users that it has applied
    /// @param featureLevel in force in the cluster; also null for a release without feature levels
    public record Node(
            @Nullable Long usersVersion, @Nullable Integer featureLevel) {}

    public static NodeVersions read(BrokerLink link, Duration timeout) {
        return Json.read(link.request("$SM.API.CLUSTER", Json.bytes(Map.of()), timeout), NodeVersions.class);
    }

    public boolean hasFeatureLevel(int level) {
        return nodes.stream().anyMatch(node -> node.featureLevel != null && node.featureLevel >= level);
    }
}
