package dev.stationmaster.gateway.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ClusterView.Trouble;
import dev.stationmaster.gateway.contract.ClusterView.TroubleKind;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.StationFigures;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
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
        return node(id, state, null);
    }

    private static ClusterView.Node node(int id, String state, NodeHealth health) {
        return new ClusterView.Node(
                id,
                "",
                state,
                state.equals("degraded") ? "its disk is almost full: 9 MiB left" : "",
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
                "",
                health);
    }

    private static ClusterReply.Group group(String id, int leader, Set<Integer> away, int... members) {
        return new ClusterReply.Group(
                id,
                leader,
                1,
                Arrays.stream(members)
                        .mapToObj(node ->
                                new ClusterReply.Member(node, 0, away.contains(node) ? "down" : "follower", null, null))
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
    void aNodeThatIsDownNamesWhatAnotherFailureStops() {
        assertThat(with(2).state()).isEqualTo("degraded");
        assertThat(with(2).sentence())
                .isEqualTo("All stations are available, with reduced redundancy. Node 2 is down. If another node"
                        + " fails, these stations may become unavailable: orders.");
    }

    @Test
    void anInternalStreamIsNamedOnlyWhenItAloneHasNoQuorum() {
        List<ClusterView.Node> nodes = List.of(node(1, "healthy"), node(2, "healthy"), node(3, "killed"));
        List<ClusterReply.Group> groups = List.of(group("r3-1", 1, Set.of(3), 1, 2, 3), group("r1-3", 0, Set.of(3), 3));
        StationFigures orders = station("orders", "r3-1");

        assertThat(Health.of(nodes, groups, List.of(orders, station("stream:$SM_a", "r3-1")), true)
                        .trouble())
                .isEqualTo(ClusterView.Trouble.of(ClusterView.TroubleKind.AWAY, List.of("orders"), List.of(3)));
        assertThat(Health.of(nodes, groups, List.of(orders, station("stream:$SM_a", "r1-3")), true)
                        .trouble())
                .isEqualTo(ClusterView.Trouble.of(ClusterView.TroubleKind.HALTED, List.of("stream:$SM_a"), List.of(3)));
    }

    @Test
    void aSingleNodeThatWaitsForNewNodesClaimsNoFaultTolerance() {
        Health health = Health.of(
                List.of(node(1, "healthy"), node(2, "starting")),
                List.of(group("meta", 1, Set.of(), 1)),
                List.of(),
                true);
        assertThat(health.sentence()).isEqualTo("All stations are available. Node 2 is starting.");
    }

    @Test
    void theOnlyReplicaOnANodeThatIsDownStopsItsStation() {
        assertThat(with(3).sentence())
                .isEqualTo("clicks is unavailable: its only replica is on node 3. Node 3 is down. Start node 3.");
    }

    @Test
    void withoutAQuorumTheStationsAndTheRemedyAreNamed() {
        assertThat(with(1, 2).sentence())
                .contains(": orders.", "Start node 1 or node 2.")
                .doesNotContain("r3", "meta");
    }

    @Test
    void aLostDiskIsNamedWithItsRemedyInsteadOfAStart() {
        assertThat(withCrashed("", "", lostDisk(3)))
                .isEqualTo("clicks is unavailable: its only replica is on node 3. Node 3 cannot start: Data directory"
                        + " d has disk ID (none), but the cluster recorded 7 for this node. Bring the disk back, or"
                        + " replace node 3.");
        assertThat(withCrashed("", lostDisk(2), "")).contains("reduced redundancy", "or replace node 2.");
    }

    @Test
    void aReplacementWaitsForAQuorumAndTwoLostDisksNeedARecovery() {
        assertThat(withCrashed("exited with code 137", lostDisk(2), ""))
                .contains("Node 1 is down: its process exited with code 137.")
                .endsWith("Start node 1. Bring the disk back, or replace node 2 once the other nodes have a quorum.");
        assertThat(withCrashed("", lostDisk(2), lostDisk(3)))
                .contains("`stationmaster recover`")
                .doesNotContain("Start node", "node replace");
        assertThat(withCrashed(lostDisk(1), lostDisk(2), lostDisk(3)))
                .contains("No node is running", "Node 1 cannot start", "`stationmaster recover`");
    }

    @Test
    void anyOtherRefusalToStartIsQuoted() {
        assertThat(withCrashed("", "", "node-3 failed to start: The client port 6668 is already in use"))
                .endsWith("Node 3 cannot start: The client port 6668 is already in use. Fix the cause, then start"
                        + " node 3.");
    }

    @Test
    void aNodeThatIsRestartingNeedsNoStart() {
        List<ClusterView.Node> nodes = List.of(node(1, "healthy"), node(2, "restarting"), node(3, "stopped"));
        List<ClusterReply.Group> groups = List.of(group("r3-1", 0, Set.of(2, 3), 1, 2, 3));

        assertThat(Health.of(nodes, groups, stations, true).sentence()).endsWith("Start node 3.");
    }

    private static String lostDisk(int node) {
        return "node-" + node + " failed to start: Data directory d has disk ID (none), but the cluster recorded 7 for"
                + " this node. If the recorded disk is lost, run `stationmaster node replace " + node + "`";
    }

    /// @param reasons why each of three nodes has crashed, as the supervisor reports it; `""` for one that runs
    private String withCrashed(String... reasons) {
        List<ClusterView.Node> nodes = new ArrayList<>();
        Set<Integer> gone = new HashSet<>();
        for (String reason : reasons) {
            int id = nodes.size() + 1;
            if (reason.isEmpty()) {
                nodes.add(node(id, "healthy"));
            } else {
                gone.add(id);
                nodes.add(Nodes.ofProcess(
                        new SupervisorStatus.Node(id, "crashed", reason, null, 0, null, 0, "", "", "", "", "", "")));
            }
        }
        List<ClusterReply.Group> groups = List.of(
                group("r3-1", gone.size() > 1 ? 0 : 1, gone, 1, 2, 3),
                group("r1-3", gone.contains(3) ? 0 : 3, gone, 3));
        return Health.of(nodes, groups, stations, true).sentence();
    }

    @Test
    void aMomentWithoutALeaderIsNoLossOfNodes() {
        Health health =
                Health.of(List.of(node(1, "healthy")), List.of(group("r3-1", 0, Set.of(), 1, 2, 3)), stations, true);
        assertThat(health.sentence()).isEqualTo("A leader election is in progress. Messages of orders are delayed.");
    }

    @Test
    void aBriefTransferOfLeadershipIsHealthy() {
        List<ClusterReply.Member> members = List.of(new ClusterReply.Member(1, 0, "follower", true, "in-sync"));
        ClusterReply.Group group = new ClusterReply.Group("r3-1", 0, 1, members, 9, true, 0L);
        assertThat(Health.of(List.of(node(1, "healthy")), List.of(group), stations, true)
                        .state())
                .isEqualTo("healthy");
    }

    @Test
    void aDegradedNodeIsNamedWithItsReason() {
        Health health = Health.of(List.of(node(1, "degraded")), List.of(), stations, true);
        assertThat(health.sentence()).isEqualTo("Node 1 is degraded: its disk is almost full: 9 MiB left.");
    }

    @Test
    void theDiskLimitIsNotReportedAsAFullDisk() {
        assertThat(rejectingBecause(NodeHealth.Finding.DISK_LIMIT))
                .startsWith("The disk limit is reached on node 1.")
                .contains("orders", "raise the limit");
        assertThat(rejectingBecause(NodeHealth.Finding.DISK_FULL)).startsWith("A disk is full.");
    }

    private String rejectingBecause(String problem) {
        NodeHealth health = new NodeHealth(List.of(new NodeHealth.Finding(problem, "")), List.of());
        List<ClusterReply.Member> members = List.of(new ClusterReply.Member(1, 0, "leader", true, "in-sync"));
        ClusterReply.Group group = new ClusterReply.Group("r3-1", 1, 1, members, 9, false, 0L);
        return Health.of(List.of(node(1, "degraded", health)), List.of(group), stations, true)
                .sentence();
    }

    @Test
    void aReplicaThatIsBehindOrDamagedIsNoSpare() {
        for (String replica : List.of("behind", "damaged", "installing-snapshot", "stopped")) {
            Health health = withReplicas("in-sync", "in-sync", replica);
            assertThat(health.state()).as(replica).isEqualTo("degraded");
            assertThat(health.trouble()).isEqualTo(Trouble.of(TroubleKind.REPLICAS, List.of("orders"), List.of(3)));
        }
    }

    @Test
    void aReplicaThatIsBehindDoesNotCountForTheQuorum() {
        assertThat(withReplicas("in-sync", "unknown", "behind").trouble())
                .isEqualTo(Trouble.of(TroubleKind.HALTED, List.of("orders"), List.of(2, 3)));
        assertThat(withReplicas("in-sync", "unknown", "damaged").trouble().kind())
                .isEqualTo(TroubleKind.REPLICAS);
    }

    @Test
    void oneMoreNodeMayFailOnlyWhileEnoughReplicasAreInSync() {
        assertThat(withReplicas("in-sync", "in-sync", "in-sync", "in-sync", "unknown")
                        .sentence())
                .endsWith("tolerate the failure of one more node.");
        assertThat(withReplicas("in-sync", "in-sync", "in-sync", "behind", "unknown")
                        .sentence())
                .endsWith("these stations may become unavailable: orders.");
    }

    @Test
    void withoutACurrentReadingTheStateIsUnknownUnlessNoProcessRuns() {
        assertThat(Health.of(List.of(node(1, "unknown")), List.of(), stations, false)
                        .state())
                .isEqualTo("unknown");
        assertThat(with(1, 2, 3).state()).isEqualTo("down");
    }

    /// One group, led by node 1. The node of a replica that is `unknown` was killed.
    private Health withReplicas(String... replicas) {
        List<ClusterView.Node> nodes = new ArrayList<>();
        List<ClusterReply.Member> members = new ArrayList<>();
        for (String replica : replicas) {
            int id = nodes.size() + 1;
            boolean down = replica.equals("unknown");
            boolean inSync = replica.equals("in-sync") || replica.equals("damaged");
            nodes.add(node(id, down ? "killed" : replica.equals("in-sync") ? "healthy" : "degraded"));
            members.add(new ClusterReply.Member(id, 1, down ? "down" : "follower", inSync, replica));
        }
        return Health.of(nodes, List.of(new ClusterReply.Group("r3-1", 1, 1, members, 9, true, 0L)), stations, true);
    }
}
