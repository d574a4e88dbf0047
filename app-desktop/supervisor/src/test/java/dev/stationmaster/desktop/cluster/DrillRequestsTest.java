package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class DrillRequestsTest {
    private final AtomicBoolean busy = new AtomicBoolean();
    private final DrillRequests requests = new DrillRequests(busy);

    private void begin() {
        requests.handle(
                JsonFile.JSON.valueToTree(Map.of("action", "begin", "fault", "stop-node", "node", 2, "seconds", 5)),
                () -> {
                    throw ClusterException.failed("SM-STOPPED", "the cluster is stopping");
                });
    }

    @Test
    void noDrillBeginsDuringScalingOrARestart() {
        busy.set(true);
        assertThatThrownBy(this::begin).hasMessageContaining("scaling is in progress");
        assertThat(busy).isTrue();
    }

    @Test
    void aRefusedDrillDoesNotBlockScaling() {
        assertThatThrownBy(this::begin).hasMessageContaining("the cluster is stopping");
        assertThat(busy).isFalse();
    }
}
