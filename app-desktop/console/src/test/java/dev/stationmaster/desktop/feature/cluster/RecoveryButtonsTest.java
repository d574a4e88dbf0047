package dev.stationmaster.desktop.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.link.ConsoleLink.NodeAction;
import dev.stationmaster.desktop.preview.ClusterViews;
import dev.stationmaster.gateway.contract.ClusterView;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryButtonsTest {
    @Test
    void aStoppedNodeIsStarted() {
        assertThat(RecoveryButtons.of(ClusterViews.inState("degraded", "stopped")))
                .isEqualTo(new RecoveryButtons(List.of(1), List.of(), false, false));
    }

    @Test
    void aNodeWithoutItsDiskIsReplacedAndNotStarted() {
        ClusterView view = withLostDisks(3);
        assertThat(RecoveryButtons.of(view)).isEqualTo(new RecoveryButtons(List.of(), List.of(3), false, true));
        assertThat(NodeCard.actions(view.nodes().getLast(), 3)).startsWith(NodeAction.REPLACE);
    }

    @Test
    void twoLostDisksNeedARecovery() {
        assertThat(RecoveryButtons.of(withLostDisks(2, 3)))
                .isEqualTo(new RecoveryButtons(List.of(), List.of(), true, true));
    }

    private static ClusterView withLostDisks(int... nodes) {
        return ClusterViews.edited(json -> {
            for (int node : nodes) {
                json.withObject("/nodes/" + (node - 1))
                        .put("state", "crashed")
                        .put("reason", "The state is missing; run `stationmaster node replace " + node + "`");
            }
        });
    }
}
