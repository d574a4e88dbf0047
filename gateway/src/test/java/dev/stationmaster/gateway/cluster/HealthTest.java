package dev.stationmaster.gateway.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.StationFigures;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What people read when something is wrong with the cluster.
class HealthTest {
    private final List<StationFigures> stations = List.of(station("orders", "r3-1", "r3-2"), station("clicks", "r1-3"));

    private static StationFigures station(String name, String... groups) {
        List<StationsReply.Partition> partitions = new ArrayList<>();
        for (String group : groups) {
            partitions.add(new StationsReply.Partition(partitions.size() + 1, name, "1", group));
        }
        return new StationFigures(
                new StationsReply.Station(
                        name,
                        name,
                        "root",
                        "2026-01-01T00:00:00Z",
                        "messages",
                        5,
                        "file",
                        3,
                        0,
                        true,
                        true,
                        "",
                        "",
                        false,
                        partitions,
                        List.of()),
                List.of(),
                List.of(),
                null,
                null,
                null,
                null);
    }

    private static ClusterView.Node node(int id, String state) {
        return new ClusterView.Node(
                id,
                "",
                state,
                "its disk is almost full: 9 MiB left",
                false,
                0,
                0,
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
                "");
    }

    private static ClusterReply.Group group(String id, int leader, Set<Integer> away, int... members) {
        return new ClusterReply.Group(
                id,
                leader,
                1,
                Arrays.stream(members)
                        .mapToObj(node -> new ClusterReply.Member(node, 0, away.contains(node) ? "down" : "follower"))
                        .toList(),
                0,
                true,
                0L);
    }

    /// Three nodes, some of them away.
    private Health with(Integer... away) {
        Set<Integer> gone = Set.of(away);
        int leader = gone.size() > 1 ? 0 : gone.contains(1) ? 2 : 1;
        return Health.of(
                List.of(
                        node(1, gone.contains(1) ? "killed" : "healthy"),
                        node(2, gone.contains(2) ? "killed" : "healthy"),
                        node(3, gone.contains(3) ? "killed" : "healthy")),
                List.of(
                        group("meta", leader, gone, 1, 2, 3),
                        group("r3-1", leader, gone, 1, 2, 3),
                        group("r3-2", leader, gone, 1, 2, 3),
                        group("r3-9", 0, gone, 1, 2, 3),
                        group("r1-3", gone.contains(3) ? 0 : 3, gone, 3)),
                stations,
                true);
    }

    @Test
    void aWholeClusterIsHealthyThoughAGroupThatNobodyUsesHasNoLeader() {
        assertThat(with().state()).isEqualTo("healthy");
    }

    @Test
    void withoutASpareItSaysWhatOneMoreFailureStops() {
        assertThat(with(2).state()).isEqualTo("degraded");
        assertThat(with(2).sentence())
                .isEqualTo(
                        "Everything still works, with no spare. Away: node 2. If one more node fails, these can stop:"
                                + " orders; nothing acknowledged is lost.");
    }

    @Test
    void theOnlyCopyOnANodeThatIsAwayStopsItsStation() {
        assertThat(with(3).sentence())
                .isEqualTo(
                        "These take and deliver no messages, or not all: clicks. Too many nodes with their copies are"
                                + " away. Start node 3; nothing acknowledged is lost.");
    }

    @Test
    void withoutAMajorityTheStationsAndTheWayOutAreNamed() {
        assertThat(with(1, 2).sentence())
                .contains(": orders.", "Start node 1 or node 2;")
                .doesNotContain("r3", "meta");
    }

    @Test
    void aMomentWithoutALeaderIsNoLossOfNodes() {
        Health health =
                Health.of(List.of(node(1, "healthy")), List.of(group("r3-1", 0, Set.of(), 1, 2, 3)), stations, true);
        assertThat(health.sentence()).isEqualTo("A new leader is being chosen. Messages of orders wait for a moment.");
    }

    @Test
    void aNodeThatServesAndNeedsALookIsNamedWithItsReason() {
        Health health = Health.of(List.of(node(1, "degraded")), List.of(), stations, true);
        assertThat(health.sentence()).isEqualTo("Node 1 needs a look: its disk is almost full: 9 MiB left.");
    }
}
