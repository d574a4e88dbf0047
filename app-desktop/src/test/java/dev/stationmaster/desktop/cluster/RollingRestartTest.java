package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class RollingRestartTest {
    @Test
    void theNextNodeWaitsForLeadersAndForCopiesThatAreAwayOrBehind() {
        assertThat(why(1, "follower", 3)).isEmpty();
        assertThat(why(0, "follower", 0)).contains("leader");
        assertThat(why(1, "down", 0)).contains("node 2");
        assertThat(why(1, "follower", 900)).contains("node 2");
        assertThat(RollingRestart.whyNotInStep(JsonFile.JSON.readTree("{}"))).isNotEmpty();
    }

    private static String why(int leader, String state, int lag) {
        var group = Map.of("leader", leader, "members", List.of(Map.of("node", 2, "state", state, "lag", lag)));
        JsonNode cluster = JsonFile.JSON.valueToTree(Map.of("groups", List.of(group)));
        return RollingRestart.whyNotInStep(cluster);
    }
}
