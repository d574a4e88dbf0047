package dev.stationmaster.desktop.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.cluster.Fault;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.gateway.contract.ClusterView;
import org.junit.jupiter.api.Test;

class DrillPlanTest {
    private final PreviewLink link = new PreviewLink();

    @Test
    void aPartitionSelectsItsLeaderAndIsNamedInTheConsequences() {
        ClusterView.Placement second = link.cluster().partitions().get(1);
        DrillPlan plan =
                DrillPlan.of(link.cluster(), Fault.KILL_LEADER, second.station() + "/" + second.partition(), 7);
        assertThat(plan.node()).isEqualTo(second.leader());
        assertThat(plan.consequences().getFirst()).contains("Node " + second.leader() + " is killed", "7 s");
        assertThat(plan.consequences().get(1)).contains("new leader", second.station());
    }

    @Test
    void unknownTargetsAndAnUnhealthyClusterAreRefused() {
        assertThatThrownBy(() -> DrillPlan.of(link.cluster(), Fault.STOP_NODE, "4", 7))
                .hasMessage("Node 4 not found (expected: 1..3).");
        assertThatThrownBy(() -> DrillPlan.of(link.cluster(), Fault.STOP_NODE, "orders/99", 7))
                .hasMessage("Partition orders/99 not found.");
        link.wounded = true;
        assertThatThrownBy(() -> DrillPlan.of(link.cluster(), Fault.STOP_NODE, "", 7))
                .hasMessageStartingWith("A drill requires a healthy cluster.");
    }
}
