package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.link.StationClient;
import io.nats.client.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Explains why `consume` delivers other messages than the user expects. It asks the brokers, because an application
/// user cannot use the management API.
record GroupNotices(Connection brokers, String station, String group) {
    /// Empty unless the group is new, and another has a similar name. Call it before the group is created.
    Optional<String> ofMisspelling() throws InterruptedException {
        List<String> groups = request("CONSUMER.NAMES." + StationClient.stream(station, 1))
                .path("consumers")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
        String stored = StationClient.internal(group);
        List<String> similar = groups.contains(stored) ? List.of() : StationLookup.misspellings(stored, groups);
        return similar.isEmpty()
                ? Optional.empty()
                : Optional.of("Group " + group + " did not exist and was created"
                        + Suggestions.didYouMean(similar.stream()
                                .map(name -> name.replace('#', '.'))
                                .toList()));
    }

    Optional<String> ofPause() throws InterruptedException {
        JsonNode info =
                request("CONSUMER.INFO." + StationClient.stream(station, 1) + "." + StationClient.internal(group));
        return info.path("paused").asBoolean(false)
                ? Optional.of("Group " + group + " is paused, so it receives nothing until 'group resume'.")
                : Optional.empty();
    }

    private JsonNode request(String call) throws InterruptedException {
        return NewGroupEffect.request(brokers, call, Map.of());
    }
}
