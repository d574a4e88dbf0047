package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.boot.QuorumRecovery.GroupPlan;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterRecoveryTest {
    @Test
    void thePreviewPromisesNoLossOnlyWhereNoReplicaIsDiscarded() {
        assertThat(ClusterRecovery.describe(new GroupPlan("r3-1", List.of(1, 2, 3), 3, 2, 40)))
                .endsWith("Nothing is lost unless the replicas have diverged; they are not compared.");
        assertThat(ClusterRecovery.describe(new GroupPlan("meta", List.of(1), 1, 1, 40)))
                .endsWith("Nothing is lost.");
    }
}
