package dev.stationmaster.gateway.scaling;

import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.metadata.SettingsStore;
import java.util.Optional;

/// The nodes without a supervisor that wait to be added. They have no link to the cluster yet, so each registers its
/// address and disk ID in the database.
public record JoiningNodes(SettingsStore settings) {
    public void register(ScaleRequest.Node node) {
        settings.put(key(node.node()), Json.mapper().writeValueAsString(node));
    }

    /// Leaves the registration of another disk.
    public void unregister(int node, String diskId) {
        if (find(node).filter(registered -> registered.diskId().equals(diskId)).isPresent()) {
            settings.remove(key(node));
        }
    }

    public Optional<ScaleRequest.Node> find(int node) {
        return settings.get(key(node)).map(json -> Json.mapper().readValue(json, ScaleRequest.Node.class));
    }

    private static String key(int node) {
        return "hosts.joining." + node;
    }
}
