package dev.stationmaster.gateway.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.events.Events;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is told when one picture of the cluster follows another.
class ChangesTest {
    @TempDir
    private Path directory;

    private long clock = 1_800_000_000_000L;
    private Events events;
    private Changes changes;

    private final boolean[] up = {true, true, true};
    private final Set<Integer> behind = new HashSet<>();
    private final List<ClusterReply.LostMessage> lost = new ArrayList<>();
    private final List<String> divergedCopies = new ArrayList<>();
    private List<ClusterReply.Recreation> recreations = List.of();
    private int leader = 3;
    private long term = 1;
    private long pause;
    private String secondGroup = "r3-9";
    private int replicas = 3;
    private final List<StationsReply.Station> stations = new ArrayList<>();
    private final Map<String, List<String>> groups = new java.util.HashMap<>();

    @BeforeEach
    void begin() {
        restart();
        stations.add(station("orders", "2026-01-01T00:00:00Z", 3600, 2));
        look();
        assertThat(texts()).isEmpty();
    }

    /// The one before was killed: nothing of it is closed.
    private void restart() {
        events = Events.open(directory.resolve("events"), clock);
        changes = new Changes(events, directory);
    }

    private static StationsReply.Station station(String name, String created, long retention, int partitions) {
        List<StationsReply.Partition> list = new ArrayList<>();
        for (int p = 1; p <= partitions; p++) {
            list.add(new StationsReply.Partition(p, name + "$" + p, "1", "r3-1"));
        }
        return new StationsReply.Station(
                name,
                name,
                "ana",
                created,
                "message_age_sec",
                retention,
                "file",
                3,
                0,
                true,
                true,
                "",
                "",
                false,
                list,
                List.of());
    }

    private void looks(int count) {
        for (int i = 0; i < count; i++) {
            look();
        }
    }

    private void look() {
        clock += 1000;
        List<ClusterReply.Node> nodes = new ArrayList<>();
        List<ClusterReply.Member> members = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            nodes.add(new ClusterReply.Node(
                    id,
                    "n",
                    "",
                    "",
                    "",
                    up[id - 1],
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
                    null,
                    null,
                    0,
                    0,
                    null,
                    up[id - 1] ? health(id) : null,
                    lost,
                    null,
                    null,
                    id == 1 ? recreations : null));
            members.add(new ClusterReply.Member(id, 0, up[id - 1] ? "follower" : "down", !behind.contains(id), null));
        }
        ClusterReply cluster = new ClusterReply(
                "c",
                1,
                1,
                "always",
                nodes,
                List.of(
                        new ClusterReply.Group("r3-1", leader, term, members.subList(0, replicas), 1, true, pause),
                        new ClusterReply.Group(secondGroup, leader, term, members, 1, true, null)),
                List.of());
        Sample sample = new Sample(
                clock * 1_000_000,
                clock,
                Optional.of(cluster),
                Optional.of(List.copyOf(stations)),
                Map.of(),
                Map.of(),
                List.of());
        List<StationFigures> figures = stations.stream().map(this::figures).toList();
        changes.take(Picture.of(sample, Optional.of(cluster), 0, figures, Map.of()));
    }

    private NodeHealth health(int node) {
        boolean inSync = !behind.contains(node);
        return new NodeHealth(
                inSync ? List.of() : List.of(new NodeHealth.Finding("behind", "its replica is behind")),
                List.of(new NodeHealth.Replica(
                        "r3-1",
                        inSync ? "in-sync" : "behind",
                        inSync,
                        0L,
                        0,
                        0,
                        lost.size(),
                        0,
                        0,
                        0,
                        false,
                        List.copyOf(divergedCopies))));
    }

    private StationFigures figures(StationsReply.Station station) {
        List<GroupFigures> list = groups.getOrDefault(station.name(), List.of()).stream()
                .map(name -> new GroupFigures(name, List.of()))
                .toList();
        return new StationFigures(station, List.of(), list, null, null, null, null);
    }

    private List<String> texts() {
        return events.newest(100, event -> true).stream().map(EventView::text).toList();
    }

    @Test
    void tellsOfLeadersInWordsOfStationsAndHowLongThereWasNone() {
        up[2] = false;
        leader = 0;
        look();
        look();
        leader = 1;
        term = 2;
        look();
        look();
        leader = 2;
        term = 3;
        pause = 640;
        look();
        up[2] = true;
        look();
        assertThat(texts())
                .containsExactly(
                        "Leader of orders/1 and orders/2 moved from node 3 to node 1 (2 s without a leader).",
                        "Node 3 is unreachable",
                        "Leader of orders/1 and orders/2 moved from node 1 to node 2 (640 ms without a leader).",
                        "Node 3 is reachable again after 5 s");
        EventView event = events.newest(1, e -> e.kind() == EventKind.LEADER).getFirst();
        assertThat(event.durationMillis()).isEqualTo(640);
        assertThat(event.about().raftGroup()).isEqualTo("r3-1");
    }

    @Test
    void tellsOnceWhenMostNodesAreAwayAndWhenTheyAreBack() {
        up[0] = false;
        up[1] = false;
        looks(7);
        up[0] = true;
        look();
        assertThat(texts())
                .containsExactly(
                        "Node 1 is unreachable",
                        "Node 2 is unreachable",
                        "orders/1 and orders/2 are unavailable: 1 of their 3 replicas is in sync, and a quorum needs 2.",
                        "Node 1 is reachable again after 7 s",
                        "orders/1 and orders/2 are available again.");
    }

    @Test
    void theMetadataLeaderIsCalledByThatName() {
        secondGroup = "meta";
        look();
        leader = 0;
        looks(2);
        leader = 2;
        term = 2;
        look();
        term = 3;
        look();
        assertThat(texts())
                .contains(
                        "Metadata leader moved from node 3 to node 2 (2 s without a leader).",
                        "Node 2 was re-elected metadata leader.",
                        "Node 2 was re-elected leader of orders/1 and orders/2.");
    }

    @Test
    void aStationWithOneReplicaNamesItsNodeAndMetadataItsOwnCause() {
        secondGroup = "meta";
        replicas = 1;
        stations.set(0, station("hello", "2026-01-01T00:00:00Z", 3600, 1));
        look();
        up[0] = false;
        looks(6);
        up[1] = false;
        looks(6);
        up[0] = true;
        look();
        assertThat(texts())
                .containsSubsequence(
                        "hello is unavailable: its only replica is on node 1.",
                        "Cluster metadata is unavailable: 1 of its 3 replicas is in sync, and a quorum needs 2.",
                        "Cluster metadata and hello are available again.");
    }

    @Test
    void reportsANodeThatStaysDegradedOnceAndItsRecovery() {
        behind.add(2);
        looks(2);
        behind.clear();
        look();
        assertThat(texts()).isEmpty();
        behind.add(2);
        looks(6);
        restart();
        looks(6);
        behind.clear();
        looks(2);
        assertThat(texts())
                .containsExactly("Node 2 is degraded: its replica is behind", "Node 2 is healthy again after 12 s");
    }

    @Test
    void aReplicaThatIsBehindDoesNotKeepTheQuorum() {
        up[0] = false;
        behind.add(2);
        looks(6);
        assertThat(texts())
                .contains(
                        "orders/1 and orders/2 are unavailable: 1 of their 3 replicas is in sync, and a quorum needs 2.");
    }

    @Test
    void reportsEachLostMessageOnceThoughEveryReplicaCountsIt() {
        lost.add(new ClusterReply.LostMessage("r3-1", "orders$2", 17));
        looks(2);
        restart();
        lost.add(new ClusterReply.LostMessage("r3-1", "orders$1", 4));
        lost.add(new ClusterReply.LostMessage("r3-1", "orders$1", 5));
        looks(2);
        assertThat(texts())
                .containsExactly(
                        "1 message was lost because no replica has an intact copy: orders/2 #17",
                        "2 messages were lost because no replica has an intact copy: orders/1 #4, orders/1 #5");
    }

    @Test
    void aStationThatRestartsEmptyIsReportedAsLostAndNotAsAvailableAgain() {
        replicas = 1;
        up[0] = false;
        looks(6);
        up[0] = true;
        recreations = List.of(new ClusterReply.Recreation("r3-1", 0, 0, List.of()));
        looks(2);
        recreations = List.of(new ClusterReply.Recreation("r3-1", clock, 3, List.of("KV_prices", "orders$2")));
        looks(2);
        restart();
        looks(2);
        assertThat(texts())
                .hasSize(5)
                .endsWith(
                        "orders/1 and orders/2 are accepting messages again, after a loss of stored messages.",
                        "Messages and consumer groups were lost with the files of node 1. Restarted empty: bucket"
                                + " prices, station orders/2 and 1 more.");
        assertThat(events.newest(1, _ -> true).getFirst().kind()).isEqualTo(EventKind.MESSAGES_LOST);

        up[0] = false;
        looks(6);
        up[0] = true;
        look();
        assertThat(texts()).endsWith("orders/1 and orders/2 are available again.");
    }

    @Test
    void aReplacementThatKeptTheFilesReportsNoLoss() {
        recreations = List.of(new ClusterReply.Recreation("r3-1", clock, 0, List.of()));
        looks(2);
        assertThat(texts()).isEmpty();
    }

    @Test
    void reportsOnceForEachNodeWhereTheFilesOfADivergedReplicaAre() {
        divergedCopies.add("diverged/r3-1.1");
        looks(2);
        restart();
        looks(2);
        assertThat(texts()).hasSize(3).allMatch(text -> text.endsWith("Its files are kept in diverged/r3-1.1"));
    }

    @Test
    void tellsOfStationsAndTheirGroups() {
        stations.add(station("audit", "2026-02-01T00:00:00Z", 60, 1));
        groups.put("orders", List.of("billing"));
        look();
        stations.set(0, station("orders", "2026-01-01T00:00:00Z", 7200, 2));
        groups.put("orders", List.of("a", "b", "c", "d"));
        look();
        stations.set(1, station("audit", "2026-02-02T00:00:00Z", 60, 1));
        look();
        stations.remove(0);
        look();
        assertThat(texts())
                .containsExactly(
                        "Group billing on orders was created",
                        "Station audit was created by ana",
                        "Station orders was updated: retention",
                        "Groups a, b, c and 1 more on orders were created",
                        "Group billing on orders was deleted",
                        "Station audit was deleted",
                        "Station audit was created by ana",
                        "Station orders was deleted");
    }

    @Test
    void aGatewayThatStartsAgainTellsWhatChangedMeanwhileAndNothingTwice() {
        up[2] = false;
        looks(5);
        restart();
        look();
        assertThat(texts()).containsExactly("Node 3 is unreachable");
        stations.add(station("audit", "2026-02-01T00:00:00Z", 60, 1));
        up[2] = true;
        clock += 60_000;
        restart();
        look();
        assertThat(texts())
                .containsExactly(
                        "Node 3 is unreachable",
                        "Station audit was created by ana",
                        "Node 3 is reachable again after 66 s");
    }

    @Test
    void aLookOrTwoThatWereMissedAreNoNews() {
        for (int time = 0; time < 5; time++) {
            up[0] = false;
            up[1] = false;
            looks(2);
            up[0] = true;
            up[1] = true;
            look();
            clock += 1000;
            changes.silence(clock);
            look();
        }
        assertThat(texts()).isEmpty();
    }

    @Test
    void aGatewayThatStartsAgainTakesNoLossBack() {
        up[0] = false;
        up[1] = false;
        looks(5);
        List<String> told = texts();
        assertThat(told).hasSize(3);
        restart();
        looks(6);
        assertThat(texts()).isEqualTo(told);
    }

    @Test
    void nodesThatAllFallSilentAreAwayAfterAWhile() {
        changes.silence(clock + 1000);
        changes.silence(clock + 4000);
        assertThat(texts()).isEmpty();
        changes.silence(clock + 5000);
        changes.silence(clock + 6000);
        assertThat(texts())
                .containsExactlyInAnyOrder("Node 1 is unreachable", "Node 2 is unreachable", "Node 3 is unreachable");
    }
}
