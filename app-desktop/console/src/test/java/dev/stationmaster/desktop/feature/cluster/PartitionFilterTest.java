package dev.stationmaster.desktop.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.contract.ClusterView.Member;
import dev.stationmaster.gateway.contract.ClusterView.Placement;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PartitionFilterTest {
    private static final List<Placement> ROWS = List.of(
            row("orders", 1, 1, "leader"), row("orders", 2, 2, "down"), row("stream:KV_Orders", 1, 3, "leader"));

    private static Placement row(String station, int partition, int node, String state) {
        return new Placement(
                station, partition, "r1-" + node, node, 0.0, List.of(new Member(node, state, 0, true, "")));
    }

    private static List<String> labels(String text, boolean onlyProblems, Integer... silent) {
        return ROWS.stream()
                .filter(new PartitionFilter(text, onlyProblems, Set.of(silent))::matches)
                .map(PartitionFilter::label)
                .toList();
    }

    @Test
    void stationsAndStreamsAreFoundByAPartOfTheirLabel() {
        assertThat(labels("ORDERS", false)).containsExactly("orders / 1", "orders / 2", "KV_Orders (stream)");
        assertThat(labels("orders/2", false)).containsExactly("orders / 2");
        assertThat(labels("stream", false)).containsExactly("KV_Orders (stream)");
    }

    @Test
    void offlineAndUnknownReplicasAreProblems() {
        assertThat(labels("", true)).containsExactly("orders / 2");
        assertThat(labels("", true, 1)).containsExactly("orders / 1", "orders / 2");
    }
}
