package dev.stationmaster.desktop.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.DataInspection;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.metadata.MetadataStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChecksTest {
    private static final List<List<String>> RESTART = List.of(List.of("down"), List.of("up"));
    private static final NodeHealth.Replica IN_SYNC = replica(NodeHealth.Replica.IN_SYNC, 0);

    @Test
    void theFullestVolumeDecides() {
        MachineChecks.Volume roomy = new MachineChecks.Volume(Path.of("data"), 900, 1_000, 50);
        assertThat(Stream.of(100, 99, 49)
                        .map(free -> MachineChecks.disk(
                                        List.of(roomy, new MachineChecks.Volume(Path.of("node-2"), free, 1_000, 50)))
                                .status()))
                .containsExactly(Finding.Status.OK, Finding.Status.WARNING, Finding.Status.FAILED);
        assertThat(MachineChecks.disk(List.of(new MachineChecks.Volume(Path.of("data"), 0, 0, 0)))
                        .status())
                .isEqualTo(Finding.Status.UNKNOWN);
    }

    @Test
    void theHeapsMustFitInTheMachine() {
        assertThat(Stream.of(1_000, 1_001, 3_001)
                        .map(heap -> MachineChecks.memory(new DataInspection.Memory(3, heap, heap, 3_000), RESTART)
                                .status()))
                .containsExactly(Finding.Status.OK, Finding.Status.WARNING, Finding.Status.FAILED);
    }

    @Test
    void aNodeThatRejectsMessagesIsNamed() {
        NodeHealth full = new NodeHealth(
                List.of(
                        new NodeHealth.Finding(NodeHealth.Finding.MEMORY_FULL, "streams use 146 MiB"),
                        new NodeHealth.Finding(NodeHealth.Finding.DISK_FULL, "its disk is full")),
                List.of());
        List<NodeFacts> nodes = List.of(running(1, IN_SYNC), node(2, "degraded", "", full));

        assertThat(NodeChecks.memoryFull(nodes, RESTART).orElseThrow().text()).contains("Node 2", "146 MiB");
        assertThat(NodeChecks.diskFull(nodes).orElseThrow().text()).contains("node 2");
        assertThat(NodeChecks.diskFull(nodes.subList(0, 1))).isEmpty();
    }

    @Test
    void aPurgeIsAdvisedOnlyWhileTheReplicasRun() {
        List<NodeHealth.Finding> full =
                List.of(new NodeHealth.Finding(NodeHealth.Finding.DISK_FULL, "its disk is full"));

        assertThat(Stream.of(IN_SYNC, replica(NodeHealth.Replica.STOPPED, 1))
                        .map(replica -> node(1, "degraded", "", new NodeHealth(full, List.of(replica))))
                        .map(node -> NodeChecks.diskFull(List.of(node)).orElseThrow())
                        .map(finding -> finding.remedy().text().contains("station purge")))
                .containsExactly(true, false);
    }

    @Test
    void aNodeThatReportsAClockProblemIsNamed() {
        NodeHealth wrong = new NodeHealth(
                List.of(new NodeHealth.Finding(NodeHealth.Finding.CLOCK, "its clock is 1h0m0s behind")), List.of());
        List<NodeFacts> nodes = List.of(running(1, IN_SYNC), node(2, "degraded", "", wrong));

        assertThat(NodeChecks.clockProblem(nodes).orElseThrow().text()).contains("Node 2", "1h0m0s behind");
        assertThat(NodeChecks.clockProblem(nodes.subList(0, 1))).isEmpty();
    }

    @Test
    void theWorstClockDecides() {
        assertThat(Stream.of(1, -5, 61)
                        .map(seconds -> MachineChecks.nodeClocks(
                                        Map.of(1, Duration.ZERO, 2, Duration.ofSeconds(seconds)), RESTART)
                                .status()))
                .containsExactly(Finding.Status.OK, Finding.Status.WARNING, Finding.Status.FAILED);
        assertThat(MachineChecks.nodeClocks(Map.of(), RESTART).status()).isEqualTo(Finding.Status.UNKNOWN);
    }

    @Test
    void onlyANodeWithItsDiskIsStartedAutomatically() {
        Remedy start = NodeChecks.nodes(
                        List.of(running(1, IN_SYNC), node(2, "crashed", "exited with code 137", null)), List.of())
                .remedy();
        Remedy replace = NodeChecks.nodes(List.of(running(1, IN_SYNC), lostDisk(2), running(3, IN_SYNC)), List.of())
                .remedy();

        assertThat(start.automatic()).isTrue();
        assertThat(start.commands()).containsExactly(List.of("node", "start", "2"));
        assertThat(replace.automatic()).isFalse();
        assertThat(replace.commands()).containsExactly(List.of("node", "replace", "2"));
    }

    @Test
    void aStoppedNodeIsStartedBeforeASilentOneIsTouched() {
        List<NodeFacts> nodes =
                List.of(running(1, IN_SYNC), node(2, "unknown", "", null), node(3, "stopped", "", null));
        Finding replicas = NodeChecks.replicas(nodes, List.of());
        assertThat(replicas.text()).endsWith("Whether the cluster has a quorum is unknown.");
        assertThat(List.of(replicas, NodeChecks.nodes(nodes, List.of())))
                .allSatisfy(finding ->
                        assertThat(finding.remedy().commands()).containsExactly(List.of("node", "start", "3")));
    }

    @Test
    void aSilentNodeIsKilledOnlyIfTheOthersHaveAQuorum() {
        NodeFacts silent = node(2, "unknown", "", null);
        assertThat(NodeChecks.nodes(List.of(running(1, IN_SYNC), silent, running(3, IN_SYNC)), List.of())
                        .remedy()
                        .commands())
                .contains(List.of("node", "kill", "2"));
        for (String third : List.of("unknown", "restarting", "starting")) {
            List<NodeFacts> nodes = List.of(running(1, IN_SYNC), silent, node(3, third, "", null));
            assertThat(List.of(NodeChecks.nodes(nodes, List.of()), NodeChecks.replicas(nodes, List.of())))
                    .flatExtracting(finding -> finding.remedy().commands())
                    .extracting(List::getFirst)
                    .containsOnly("logs");
        }
    }

    @Test
    void noNodeIsStoppedWhileAnotherReplicaDoesNotCountForTheQuorum() {
        NodeFacts first = running(1, IN_SYNC);
        NodeFacts recovering = running(3, replica(NodeHealth.Replica.RECOVERING, 5));
        NodeFacts behind = running(2, replica(NodeHealth.Replica.BEHIND, 5));

        assertThat(List.of(
                        NodeChecks.nodes(List.of(first, node(2, "unknown", "", null), recovering), List.of()),
                        NodeChecks.replicas(List.of(first, behind, recovering), List.of())))
                .flatExtracting(finding -> finding.remedy().commands())
                .extracting(List::getFirst)
                .containsOnly("logs");
        assertThat(NodeChecks.replicas(List.of(first, behind, running(3, IN_SYNC)), List.of())
                        .remedy()
                        .commands())
                .contains(List.of("node", "stop", "2"));
    }

    @Test
    void aMajorityOfFiveNodesDoesNotMakeItSafeToKillOne() {
        NodeHealth.Replica other =
                new NodeHealth.Replica("r3-3", NodeHealth.Replica.IN_SYNC, true, 0L, 0, 0, 0, 0, 0, 0);
        List<NodeFacts> nodes = List.of(
                node(1, "unknown", "", null),
                node(2, "unknown", "", null),
                running(3, IN_SYNC),
                running(4, other),
                running(5, other));
        assertThat(NodeChecks.nodes(nodes, List.of()).remedy().commands())
                .containsExactly(List.of("logs", "--process", "node-1"));
    }

    @Test
    void aReplacementIsSuggestedOnlyIfItCanWork() {
        Finding twoLost = NodeChecks.nodes(List.of(running(1, IN_SYNC), lostDisk(2), lostDisk(3)), List.of());
        assertThat(twoLost.remedy().commands()).containsExactly(List.of("down"), List.of("recover"));
        assertThat(twoLost.text()).doesNotContain("node replace");

        List<NodeFacts> silent = List.of(running(1, IN_SYNC), node(2, "unknown", "", null), lostDisk(3));
        assertThat(NodeChecks.nodes(silent, List.of()).remedy().commands()).containsExactly(List.of("status"));
    }

    @Test
    void aStoppedReplicaIsNotHiddenByALesserProblem() {
        NodeFacts behind = running(1, replica(NodeHealth.Replica.BEHIND, 5));
        NodeFacts stopped = running(2, replica(NodeHealth.Replica.STOPPED, 0));

        for (NodeFacts third : List.of(running(3, IN_SYNC), node(3, "stopped", "", null))) {
            Finding finding = NodeChecks.replicas(List.of(behind, stopped, third), List.of());

            assertThat(finding.status()).isEqualTo(Finding.Status.FAILED);
            assertThat(finding.text())
                    .startsWith(
                            "The replica of Raft group r3-1 on node 2 has stopped. 1 other replica is not in sync.");
            assertThat(finding.text().contains("on node 3")).isEqualTo(!third.responds());
        }
    }

    @Test
    void replicasAreOkOnlyIfAllReportInSync() {
        NodeFacts first = running(1, IN_SYNC);
        NodeFacts down = node(3, "stopped", "", null);

        assertThat(NodeChecks.replicas(List.of(first), List.of()).status()).isEqualTo(Finding.Status.OK);
        assertThat(NodeChecks.replicas(List.of(first, running(2, replica(NodeHealth.Replica.BEHIND, 1_200))), List.of())
                        .text())
                .isEqualTo("The replica of Raft group r3-1 on node 2 is behind by 1,200 log entries.");
        assertThat(NodeChecks.replicas(List.of(first, node(2, "healthy", "", null)), List.of())
                        .status())
                .isEqualTo(Finding.Status.UNKNOWN);
        assertThat(NodeChecks.replicas(List.of(first, running(2, IN_SYNC), down), List.of())
                        .status())
                .isEqualTo(Finding.Status.WARNING);
        assertThat(NodeChecks.replicas(List.of(first, node(2, "stopped", "", null), down), List.of())
                        .status())
                .isEqualTo(Finding.Status.FAILED);
    }

    @Test
    void theFilesOfADivergedReplicaAreNamedAfterItsRepair() {
        NodeHealth.Replica repaired = new NodeHealth.Replica(
                "r3-1", NodeHealth.Replica.IN_SYNC, true, 0L, 0, 0, 0, 0, 0, 1, false, List.of("diverged/r3-1.1"));

        Finding finding = NodeChecks.replicas(List.of(running(1, repaired)), List.of());

        assertThat(finding.status()).isEqualTo(Finding.Status.WARNING);
        assertThat(finding.text()).contains("diverged/r3-1.1 on node 1");
    }

    @Test
    void anEmptiedDatabaseIsNotTakenForAnOlderSchema(@TempDir Path directory) throws IOException {
        Files.createDirectory(directory.resolve("gateway"));

        Finding finding = new DatabaseCheck(new DataInspection(new DataDirectory(directory)), Optional.empty(), RESTART)
                .evaluate(new MetadataStatus.WrongSchema(0, 12), Remedy.NONE);

        assertThat(finding.status()).isEqualTo(Finding.Status.FAILED);
        assertThat(finding.remedy().commands()).isEmpty();
    }

    @Test
    void anUnavailableOrNewerDatabaseFails() {
        assertThat(Stream.of(
                                new MetadataStatus.Ready(12),
                                new MetadataStatus.WrongSchema(11, 12),
                                new MetadataStatus.WrongSchema(13, 12),
                                new MetadataStatus.Unavailable("refused"))
                        .map(database -> new DatabaseCheck(
                                        new DataInspection(new DataDirectory(Path.of("data"))),
                                        Optional.empty(),
                                        RESTART)
                                .evaluate(database, Remedy.NONE)
                                .status()))
                .containsExactly(
                        Finding.Status.OK, Finding.Status.WARNING, Finding.Status.FAILED, Finding.Status.FAILED);
    }

    private static NodeFacts node(int id, String state, String reason, NodeHealth health) {
        return new NodeFacts(id, state, reason, health, null);
    }

    @Test
    void theFailureCodeDecidesWhetherADiskIsLost() {
        assertThat(new NodeFacts(3, "crashed", "worded differently", null, "SM-DISK-IDENTITY").hasLostDisk())
                .isTrue();
        assertThat(new NodeFacts(3, "crashed", lostDisk(3).reason(), null, "SM-PORT-TAKEN").hasLostDisk())
                .isFalse();
    }

    private static NodeFacts lostDisk(int id) {
        String reason = "node-" + id + " failed to start: No state; run `stationmaster node replace " + id + "`";
        return node(id, "crashed", reason, null);
    }

    private static NodeFacts running(int id, NodeHealth.Replica replica) {
        return node(id, "healthy", "", new NodeHealth(List.of(), List.of(replica)));
    }

    private static NodeHealth.Replica replica(String state, long lag) {
        return new NodeHealth.Replica("r3-1", state, lag == 0, lag, 0, 0, 0, 0, 0, 0);
    }
}
