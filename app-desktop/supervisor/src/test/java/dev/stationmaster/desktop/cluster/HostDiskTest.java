package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfigFile.Service;
import dev.stationmaster.engine.boot.ClusterStorage;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.group.ScalePhase;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.SettingsStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a node without a supervisor makes of its directory, given what the database has recorded.
class HostDiskTest {
    private final SettingsStore settings = MetadataStores.inMemory().settings();

    @TempDir
    Path files;

    @TempDir
    Path disks;

    private HostRecords records;

    @BeforeEach
    void createFiles() {
        new HostFiles(files)
                .create(
                        new HostsPlan(
                                List.of("a.example", "b.example", "c.example"),
                                List.of(),
                                List.of(),
                                "jdbc:postgresql://127.0.0.1:1/sm",
                                "correct horse",
                                true),
                        Instant.now());
        records = HostRecords.of(settings, node(1, "any").config());
    }

    @Test
    void aDiskIdIsFormattedOnceAndAReplacementGetsANewOne() {
        String founder = start(node(3, "first"));
        assertThat(new HostDisk(node(3, "first")).idWithoutFormatting()).contains(founder);

        assertThatThrownBy(() -> start(node(3, "second"))).hasMessageContaining("stationmaster hosts replace 3");
        assertThat(disks.resolve("second")).doesNotExist();

        new HostFiles(files).replace(3);
        String replacement = start(node(3, "second"));
        assertThat(replacement).isNotEqualTo(founder).isEqualTo(ClusterStorage.diskId(disks.resolve("second")));
        assertThat(new HostDisk(node(3, "second")).idWithoutFormatting()).contains(replacement);
        assertThatThrownBy(() -> start(node(3, "third"))).hasMessageContaining("has run before");
    }

    @Test
    void aDiskThatWasFormattedElsewhereIsNotFormattedAgain() throws IOException {
        NodeConfig owner = node(1, "existing").config();
        ClusterStorage.format(owner.directory(), owner.members().getFirst().diskId());

        new HostRecorder(owner).record(settings);
        new HostRecorder(node(2, "existing").config()).record(settings);

        assertThatThrownBy(() -> start(node(1, "empty"))).hasMessageContaining("has run before");
        assertThat(start(node(2, "new"))).isEqualTo(owner.members().get(1).diskId());
    }

    @Test
    void theRecordedSizeCountsAndNotThatOfTheConfiguration() {
        start(node(1, "one"));
        addNodes();

        start(node(2, "two"));
        String fourth = start(node(4, "four"));

        assertThat(topology(2, "two").nodes()).containsExactly(1, 2, 3);
        assertThat(ClusterStorage.storedTopology(node(4, "four").config())).isEmpty();
        assertThat(records.joining().find(4)).contains(new ScaleRequest.Node(4, fourth, "d.example", 6666, 6222, 7222));
        assertThat(records.joining().find(2)).isEmpty();
    }

    @Test
    void anAddedNodeNeverFoundsTheCluster() {
        addNodes();

        assertThatThrownBy(() -> start(node(4, "four"))).hasMessageContaining("upgrade and start them first");
        assertThat(records.topology()).isEmpty();
    }

    @Test
    void aSurvivorKeepsALostMemberFromFoundingAgainOnANewDatabase() {
        start(automatic(1, "one"));
        String lost = start(automatic(3, "lost"));
        settings.all().keySet().forEach(settings::remove);
        assertThat(new HostDisk(automatic(3, "empty")).foundsUnattended(records))
                .isTrue();

        new HostRecorder(node(1, "one").config()).record(settings);

        assertThat(new HostDisk(automatic(3, "empty")).foundsUnattended(records))
                .isFalse();
        assertThat(start(automatic(3, "empty"))).isNotEqualTo(lost);
    }

    @Test
    void aRecoveryNumberThatIsRolledBackDiscardsNothing() throws IOException {
        start(automatic(2, "earlier"));
        NodeConfig recovered = node(1, "recovered").config();
        String id = HostDisk.prefix(2) + recovered.members().getFirst().diskId();
        ClusterStorage.format(recovered.directory(), id);
        new HostChanges(files).requestRecovery(false);

        assertThat(start(node(1, "recovered"))).isEqualTo(id);
        assertThat(start(automatic(1, "recovered"))).isEqualTo(id);

        new HostRecovery(records, 2).onNodeStarted(2);
        assertThat(start(automatic(2, "empty"))).startsWith(HostDisk.prefix(2));
        assertThat(start(automatic(2, "earlier"))).isNotEqualTo(ClusterStorage.diskId(disks.resolve("earlier")));
        assertThatThrownBy(() -> new HostRecovery(records, 1).review(recovered, true))
                .hasMessageEndingWith("the next one is 3");
    }

    @Test
    void newFilesForAMemberDoNotReplaceItUnasked() {
        addNodes();
        start(node(1, "one"));
        start(node(5, "five"));
        new HostChanges(files).keepNodes(3);
        addNodes();

        assertThatThrownBy(() -> start(node(5, "empty"))).hasMessageContaining("stationmaster hosts replace 5");
    }

    @Test
    void anAutomaticReplacementGetsANewIdAndTheLatestTopology() {
        String founder = start(automatic(2, "first"));
        addNodes();
        Topology grown = stableAtFive();

        String replacement = start(automatic(2, "second"));

        assertThat(replacement).isNotEqualTo(founder);
        assertThat(topology(2, "second")).isEqualTo(grown);
        assertThat(new HostDisk(automatic(2, "second")).idWithoutFormatting()).contains(replacement);
    }

    @Test
    void aRemovedNodeWaitsAgainButOneThatStillHasReplicasIsKept() throws IOException {
        addNodes();
        Topology draining = stableAtFive().shrinkTo(3, true);
        Topology last = draining;
        while (last.phase() != ScalePhase.DISCONNECTING) {
            last = last.next();
        }
        ClusterStorage.ofOneNode(node(4, "four").config(), last).formatFounder(4);
        ClusterStorage.ofOneNode(node(5, "five").config(), draining).formatFounder(5);
        records.recordTopology(last.next());

        String waiting = start(automatic(4, "four"));

        assertThat(records.joining().find(4).map(ScaleRequest.Node::diskId)).contains(waiting);
        assertThatThrownBy(() -> start(automatic(5, "five"))).hasMessageContaining("has replicas");
        assertThat(topology(5, "five")).isEqualTo(draining);
    }

    @Test
    void aRecoveryWaitsForAllNodesAndTheOperatorAndThenRefusesEarlierDisks() {
        String before = start(node(1, "disk-1"));
        start(node(2, "lost"));
        new HostChanges(files).requestRecovery(false);
        HostRecovery recovery = new HostRecovery(records, 1);
        NodeConfig first = node(1, "disk-1").config();
        assertThat(new HostDisk(node(1, "disk-1")).idWithoutFormatting()).isEmpty();

        HostRecovery.Report report = report(recovery, 1);
        assertThatThrownBy(() -> recovery.review(first, true)).hasMessageStartingWith("nodes [2, 3] have not reported");
        report(recovery, 2);
        report(recovery, 3);
        assertThat(recovery.review(first, false)).singleElement().asString().contains("the cluster starts empty");
        assertThat(recovery.tryApply(first, report)).isFalse();
        assertThat(ClusterStorage.diskId(first.directory())).isEqualTo(before);

        recovery.review(first, true);

        assertThat(start(node(1, "disk-1"))).isEqualTo("00000001" + before);
        String second = start(node(2, "disk-2"));
        assertThat(start(node(2, "lost"))).isEqualTo(second).isNotEqualTo(ClusterStorage.diskId(disks.resolve("lost")));
    }

    @Test
    void aNodeThatRunsAgainWithdrawsItsReport() {
        start(node(1, "disk-1"));
        HostChanges changes = new HostChanges(files);
        changes.requestRecovery(false);
        HostRecovery recovery = new HostRecovery(records, 1);
        List.of(1, 2, 3).forEach(node -> report(recovery, node));

        changes.requestRecovery(true);
        start(node(1, "disk-1"));

        assertThatThrownBy(() -> recovery.review(node(1, "disk-1").config(), true))
                .hasMessageStartingWith("nodes [1] have not reported");
    }

    private HostRecovery.Report report(HostRecovery recovery, int node) {
        Service service = node(node, "disk-" + node);
        return recovery.report(new HostDisk(service), service.config());
    }

    private void addNodes() {
        new HostChanges(files).addNodes(List.of("d.example", "e.example"), Instant.now());
    }

    private Topology stableAtFive() {
        return records.recordTopology(
                new Topology(7, node(5, "any").config().members(), 5, 5, ScalePhase.STABLE, false));
    }

    /// What `node run` does before it serves; returns the disk ID.
    private String start(Service service) {
        String id = new HostDisk(service).idWithoutFormatting().orElseGet(() -> NodeService.prepare(service, records));
        new HostRecorder(service.config().withDiskId(id)).record(settings);
        return id;
    }

    private Topology topology(int node, String disk) {
        return ClusterStorage.storedTopology(node(node, disk).config()).orElseThrow();
    }

    private Service automatic(int node, String disk) {
        return node(node, disk).toBuilder().automaticReplacement(true).build();
    }

    private Service node(int node, String disk) {
        Service service = NodeService.read(files.resolve("node-" + node + "/node.json"));
        return service.toBuilder()
                .config(service.config().in(disks.resolve(disk)))
                .build();
    }
}
