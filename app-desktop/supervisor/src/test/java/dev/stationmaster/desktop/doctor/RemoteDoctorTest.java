package dev.stationmaster.desktop.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ProtocolAddresses;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemoteDoctorTest {
    @Test
    void aRestartIsAdvisedOnlyWhileNoDiskIsFull() {
        NodeHealth.Finding full = new NodeHealth.Finding(NodeHealth.Finding.DISK_FULL, "its disk is full");

        assertThat(remedyForALaggingNode(List.of()).commands()).contains(List.of("node", "stop", "3"));
        assertThat(remedyForALaggingNode(List.of(full)).commands()).containsExactly(List.of("doctor"));
        assertThat(remedyForALaggingNode(List.of(full)).text()).startsWith("The disk is full, so free space first.");
    }

    private static Remedy remedyForALaggingNode(List<NodeHealth.Finding> problems) {
        List<ClusterView.Node> nodes = List.of(node(1, 0, List.of()), node(2, 0, List.of()), node(3, 9, problems));
        ClusterView.Totals totals = new ClusterView.Totals(null, null, null, null);
        ClusterView view = new ClusterView(
                "c",
                "0.6.0",
                "",
                0,
                "degraded",
                "",
                null,
                nodes,
                List.of(),
                List.of(),
                List.of(),
                totals,
                List.of(),
                0,
                List.of(),
                null);
        return RemoteDoctor.findings(view).stream()
                .filter(finding -> finding.check() == Check.REPLICAS)
                .findFirst()
                .orElseThrow()
                .remedy();
    }

    private static ClusterView.Node node(int id, long lag, List<NodeHealth.Finding> problems) {
        String state = lag == 0 ? NodeHealth.Replica.IN_SYNC : NodeHealth.Replica.BEHIND;
        NodeHealth health = new NodeHealth(
                problems, List.of(new NodeHealth.Replica("r3-1", state, lag == 0, lag, 0, 0, 0, 0, 0, 0)));
        return new ClusterView.Node(
                id,
                "node-" + id,
                "healthy",
                "",
                false,
                0,
                1,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                "",
                "",
                "",
                health,
                ProtocolAddresses.NONE);
    }
}
