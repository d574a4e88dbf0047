package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestartOrderTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);

    @Test
    void waitsForLeadersAndForReplicasThatAreDownOrBehind() {
        assertThat(order(group(1, member(2, "in-sync"))).whyNotInSync()).isEmpty();
        assertThat(order(group(0, member(2, "in-sync"))).whyNotInSync()).contains("no leader");
        assertThat(order(group(1, member(2, "unknown"))).whyNotInSync()).contains("node 2");
        assertThat(order(group(1, member(2, "behind"))).whyNotInSync()).contains("node 2");
        assertThat(order().whyNotInSync()).isNotEmpty();
    }

    @Test
    void anEarlierReleaseIsJudgedByItsLag() {
        assertThat(order(group(1, Map.of("node", 2, "state", "follower", "lag", 3)))
                        .whyNotInSync())
                .isEmpty();
        assertThat(order(group(1, Map.of("node", 2, "state", "follower", "lag", 900)))
                        .whyNotInSync())
                .contains("node 2");
    }

    @Test
    void onlyTheNodeWithAStuckReplicaMayBeRestartedAndOnlyOnce() {
        RestartOrder order = order(three("in-sync", "in-sync", "behind"));
        assertThat(order.stuckNode(ALL)).contains(3);
        assertThat(order.stuckNode(List.of(1, 2))).isEmpty();
    }

    @Test
    void aStuckNodeStaysUpWhileAnotherGroupNeedsIt() {
        assertThat(order(three("in-sync", "in-sync", "behind"), three("in-sync", "behind", "in-sync"))
                        .stuckNode(ALL))
                .isEmpty();
        assertThat(order(three("in-sync", "unknown", "behind")).stuckNode(List.of(3)))
                .isEmpty();
    }

    @Test
    void aSnapshotIsNotInterrupted() {
        assertThat(order(three("in-sync", "in-sync", "installing-snapshot")).stuckNode(ALL))
                .isEmpty();
    }

    private static RestartOrder order(Object... groups) {
        return new RestartOrder(JsonFile.JSON.valueToTree(Map.of("groups", List.of(groups))));
    }

    private static Object three(String first, String second, String third) {
        return group(1, member(1, first), member(2, second), member(3, third));
    }

    private static Object group(int leader, Object... members) {
        return Map.of("id", "r3-1", "leader", leader, "members", List.of(members));
    }

    private static Object member(int node, String replica) {
        String state = replica.equals("unknown") ? "down" : "follower";
        return Map.of("node", node, "state", state, "lag", 1, "inSync", replica.equals("in-sync"), "replica", replica);
    }
}
