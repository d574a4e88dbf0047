package dev.stationmaster.desktop.preview;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ClusterView;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/// Variants of the preview cluster's view.
public final class ClusterViews {
    private ClusterViews() {}

    /// The healthy three-node cluster, with `change` applied to its JSON.
    public static ClusterView edited(Consumer<ObjectNode> change) {
        ObjectNode json = Json.mapper().valueToTree(new PreviewLink().cluster());
        change.accept(json);
        return Json.mapper().treeToValue(json, ClusterView.class);
    }

    /// @param nodes the states of the first nodes
    public static ClusterView inState(String cluster, String... nodes) {
        return edited(json -> {
            json.put("state", cluster);
            for (int i = 0; i < nodes.length; i++) {
                json.withObject("/nodes/" + i).put("state", nodes[i]);
            }
        });
    }
}
