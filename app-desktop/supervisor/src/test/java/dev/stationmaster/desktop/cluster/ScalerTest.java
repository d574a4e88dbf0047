package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.cluster.ScaleIntent.Phase;
import dev.stationmaster.engine.contract.AmqpRequests;
import dev.stationmaster.engine.contract.Inventory;
import dev.stationmaster.engine.contract.MovesReply;
import dev.stationmaster.engine.contract.ReplicasRequest;
import dev.stationmaster.engine.contract.ScaleReply;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.engine.contract.ScaleStatus;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StationsRequest;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import dev.stationmaster.gateway.contract.ScaleProgress;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import dev.stationmaster.gateway.scaling.ScaleClient;
import dev.stationmaster.gateway.scaling.ScalePlanner;
import dev.stationmaster.metadata.MetadataConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The supervisor's part of scaling, against scripted nodes and without processes.
class ScalerTest implements Scaler.NodeControl {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    private final Set<Integer> running = ConcurrentHashMap.newKeySet();
    private final List<ScaleRequest> requests = new CopyOnWriteArrayList<>();
    private volatile List<StationsReply.Station> stored = List.of(station("orders", 1), station("billing", 3));
    private final List<String> raised = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile boolean membershipDone;
    private SupervisedNodes nodes;
    private Scaler scaler;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    void growthContinuesAfterARestartWithTheSameDisksAndThenRaisesReplicas() {
        start(1);
        int firstPort = nodes.plan().ports().of(PortKey.CLIENT, 1);
        scaler.scale(new ScaleChange(3, false, true, false));
        awaitDetail("Waiting for node 3");
        assertThat(running).containsExactly(1, 2, 3);
        assertThat(nodes.plan().ports().of(PortKey.CLIENT, 1)).isEqualTo(firstPort);
        assertThat(stored().version())
                .as("a version that earlier releases refuse")
                .isEqualTo(2);
        assertThatThrownBy(() -> scaler.scale(new ScaleChange(5, false, false, false)))
                .hasMessageStartingWith("scaling from 1 to 3 nodes is in progress");
        assertThat(scaler.scale(new ScaleChange(3, false, true, false)).from()).isOne();
        List<String> disks = stored().diskIds();

        scaler.close();
        start(1);
        awaitDetail("Waiting for node 3");
        assertThat(running).containsExactly(1, 2, 3);
        assertThat(raised).isEmpty();
        finish();

        assertThat(requests.getLast().joining())
                .extracting(ScaleRequest.Node::diskId)
                .isEqualTo(disks.subList(1, 3));
        assertThat(raised).containsExactly("orders");
        assertThat(stored().diskIds()).isEqualTo(disks);
        assertThatThrownBy(() -> start(1)).hasMessageEndingWith("run `stationmaster scale --nodes 1`");
    }

    @Test
    void newNodesServeTheProtocols() {
        start(1);
        scaler.scale(new ScaleChange(3, false, false, false));
        finish();

        assertThat(nodes.plan().protocolAddresses(3).served()).containsExactly(ClientProtocol.MQTT);
        assertThat(nodes.plan().ports().of(PortKey.MQTT, 1)).isEqualTo(1883);
    }

    @Test
    void shrinkingNeedsConfirmationAndDeletesNodesOnlyWhenTheyHaveLeft() {
        start(3);
        assertThat(scaler.scale(new ScaleChange(1, false, false, true)).moves())
                .containsExactly(new ScalePlan.Move("billing", 2, 3, 1, 30));
        assertThatThrownBy(() -> scaler.scale(new ScaleChange(1, false, false, false)))
                .hasMessageContaining("lose replicas: billing (3 to 1)")
                .hasMessageContaining("--shrink");
        assertThat(stored().version()).isOne();
        assertThat(requests).isEmpty();

        scaler.scale(new ScaleChange(1, true, false, false));
        awaitDetail("Waiting for node 3");
        assertThat(running).containsExactly(1, 2, 3);
        assertThat(data().node(3)).isNotEmptyDirectory();
        finish();

        assertThat(running).containsExactly(1);
        assertThat(nodes.processes()).containsOnlyKeys(1);
        assertThat(data().node(1)).isNotEmptyDirectory();
        assertThat(data().node(2)).doesNotExist();
        assertThat(data().node(3)).doesNotExist();
    }

    @Test
    void anInterruptedDeletionIsFinishedWithoutStartingTheRemovedNodes() {
        start(3);
        JsonFile.write(data().clusterFile(), stored().withScaling(new ScaleIntent(3, 1, false, Phase.DELETE)));
        start(1);
        finish();
        assertThat(running).containsExactly(1);
        assertThat(data().node(3)).doesNotExist();
    }

    @Test
    void theLostAndFoundDirectoryOfAMountedVolumeIsLeftAlone() throws IOException {
        start(1);
        Path lostAndFound = Files.createDirectories(data().node(3).resolve("lost+found"));

        scaler.scale(new ScaleChange(3, false, false, false));
        finish();
        scaler.scale(new ScaleChange(1, true, false, false));
        finish();

        assertThat(data().node(3).toFile().listFiles()).containsExactly(lostAndFound.toFile());
    }

    @Test
    void aRefusedRequestChangesNothing() throws IOException {
        start(3);
        ScaleChange grow = new ScaleChange(5, false, false, false);
        assertThatThrownBy(() -> scaler.scale(new ScaleChange(4, false, false, false)))
                .hasMessage("the number of nodes must be 1, 3 or 5, got 4");
        busy.set(true);
        assertThatThrownBy(() -> scaler.scale(grow)).hasMessageContaining("in progress");
        busy.set(false);
        Path foreign = Files.createFile(Files.createDirectory(data().node(5)).resolve("notes"));
        assertThatThrownBy(() -> scaler.scale(grow)).hasMessageContaining("node-5 already exists");
        running.remove(2);
        assertThatThrownBy(() -> scaler.scale(grow)).hasMessageStartingWith("node 2 is not running");
        assertThat(foreign).exists();
        assertThat(stored().nodes()).isEqualTo(3);
    }

    /// What `up --nodes count` does.
    private void start(int count) {
        ClusterOptions options = ClusterFixture.options(folder, Optional.of(count));
        data().create();
        ClusterIdentity identity = ClusterIdentity.loadOrForm(options);
        Secrets secrets = Secrets.loadOrMake(options);
        ClusterPlan plan = new ClusterPlan(
                data(),
                identity,
                secrets,
                ClusterPorts.fixed(identity.nodes(), Set.of(ClientProtocol.MQTT), PortBases.NONE),
                options.host(),
                List.of(),
                ProxySettings.update(options),
                new MetadataConfig("jdbc:postgresql:unused", "unused", "unused"),
                Optional.empty(),
                SupervisorStatus.Protocols.NONE,
                ProtocolSettings.NEW_CLUSTER);
        Releases releases =
                new Releases(new Installation(ClusterFixture.classPathOfFakes()), data().keptReleases(), plan.nodes());
        SupervisorLoop loop = new SupervisorLoop();
        nodes = new SupervisedNodes(
                options,
                ClusterFixture.PROGRAMS,
                plan,
                Optional.of(PortChoice.of(new PortCheck(options.host()), data(), options.bases())),
                new NodeDisks(data(), identity, secrets),
                releases,
                new NodePorts(plan.ports(), new PortCheck(options.host()), loop, () -> false),
                program -> new Supervised(program, loop, new Processes(data()), () -> false));
        running.clear();
        IntStream.rangeClosed(1, identity.stableNodes()).forEach(running::add);
        scaler = new Scaler(nodes, this, new ScaleClient(this::respond), busy);
        resources.addAll(List.of(scaler::close, loop, releases));
        scaler.maybeResume();
    }

    private String respond(String subject, String body) {
        Object reply = switch (subject) {
            case ScaleRequest.SUBJECT -> respond(Json.mapper().readValue(body, ScaleRequest.class));
            case StationsRequest.SUBJECT ->
                new StationsReply(body.contains("\"streams\":true") ? stored : List.of(stored.getFirst()), null);
            case AmqpRequests.TEMPORARY -> new AmqpRequests.Stations(List.of("replies"));
            case ReplicasRequest.SUBJECT -> {
                raised.add(Json.mapper().readValue(body, ReplicasRequest.class).name());
                yield new MovesReply(List.of(), "", "");
            }
            default -> new MovesReply(List.of(), "", "");
        };
        return Json.mapper().writeValueAsString(reply);
    }

    private ScaleReply respond(ScaleRequest request) {
        if (!request.dryRun()) {
            requests.add(request);
        }
        String phase = membershipDone ? ScaleStatus.STABLE : "connecting";
        List<StreamMove> moves = request.nodes() > 1 ? List.of() : List.of(move(1, 10), move(2, 20));
        return new ScaleReply(
                new ScaleStatus(0, request.nodes(), phase, 1, 4, 1, "Waiting for node 3", 1, false), moves, "", "");
    }

    private static StreamMove move(int partition, long bytes) {
        return new StreamMove(
                "billing$" + partition, "billing", partition, "r3-1", "r1-1", 3, 1, StreamMove.PLANNED, 0, bytes, "");
    }

    @Test
    void everyKindWithStreamsIsRaisedUnlessItsReplicasAreAutomatic() {
        stored = oneOfEachKind();

        assertThat(ScalePlanner.plan(new ScaleClient(this::respond), 1, 3, true).moves())
                .extracting(ScalePlan.Move::name)
                .containsExactlyInAnyOrder("a", "stream:a", "stream:KV_a", "stream:OBJ_a");
    }

    @Test
    void aReplacementNamesEveryKindThatOnlyTheNodeHas() {
        stored = oneOfEachKind();
        Inventory inventory = new ScaleClient(this::respond).inventory();

        assertThat(NodeReplacement.onlyOn(1, inventory))
                .containsExactlyInAnyOrder(
                        "station a",
                        "stream a",
                        "bucket a",
                        "object store a",
                        "temporary queue replies",
                        "internal stream $SM_a");
        assertThat(NodeReplacement.onlyOn(2, inventory)).isEmpty();
    }

    private static List<StationsReply.Station> oneOfEachKind() {
        return Stream.of(StoredKind.values())
                .filter(kind -> kind.location() == StoredKind.Location.OWN_STREAMS)
                .map(kind -> switch (kind) {
                    case TEMPORARY_QUEUE -> "replies";
                    case INTERNAL_STREAM -> "stream:$SM_a";
                    default -> kind.namePrefix() + "a";
                })
                .map(name -> station(name, 1))
                .toList();
    }

    private static StationsReply.Station station(String name, int replicas) {
        return new StationsReply.Station(
                name,
                name,
                "root",
                "",
                "ack_based",
                0,
                "memory",
                replicas,
                0,
                true,
                true,
                "",
                "",
                false,
                List.of(new StationsReply.Partition(1, name, "1", "r" + replicas + "-1")),
                List.of());
    }

    private void awaitDetail(String detail) {
        await().atMost(TIMEOUT).until(() -> scaler.progress().map(ScaleProgress::detail), Optional.of(detail)::equals);
    }

    private void finish() {
        membershipDone = true;
        await().atMost(TIMEOUT).until(() -> scaler.progress().isEmpty() && !busy.get());
        assertThat(stored().scaling()).isNull();
    }

    private DataDirectory data() {
        return new DataDirectory(folder);
    }

    private ClusterIdentity stored() {
        return ClusterIdentity.load(data()).orElseThrow();
    }

    @Override
    public Set<Integer> ready() {
        return running;
    }

    @Override
    public void launch(int node) {
        assertThat(data().node(node).resolve("disk.json")).exists();
        running.add(node);
    }

    @Override
    public void stop(int node) {
        running.remove(node);
    }
}
