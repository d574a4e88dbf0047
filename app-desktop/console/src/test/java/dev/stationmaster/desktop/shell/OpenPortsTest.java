package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ClusterView;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class OpenPortsTest {
    @Test
    void portsOfANodeOrServiceThatIsDownAreNotListed() {
        JsonNode json = Json.mapper().valueToTree(new PreviewLink().briefCluster());
        ((ObjectNode) json.at("/nodes/0")).put("state", "healthy").put("monitor", "localhost:1001");
        ((ObjectNode) json.at("/nodes/1")).put("state", "healthy").put("monitor", "localhost:1002");
        ((ObjectNode) json.at("/services/1")).putArray("ports").add(1003);
        assertThat(OpenPorts.of(Json.mapper().treeToValue(json, ClusterView.class)))
                .extracting(OpenPorts.Port::text)
                .contains("monitoring 1001", "monitoring 1002", "database 1003");

        ((ObjectNode) json.at("/nodes/0")).put("state", "killed");
        ((ObjectNode) json.at("/services/1")).put("state", "down");
        assertThat(OpenPorts.of(Json.mapper().treeToValue(json, ClusterView.class)))
                .extracting(OpenPorts.Port::text)
                .contains("monitoring 1002")
                .doesNotContain("monitoring 1001", "database 1003");
    }
}
