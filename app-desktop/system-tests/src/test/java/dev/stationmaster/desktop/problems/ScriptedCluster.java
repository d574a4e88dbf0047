package dev.stationmaster.desktop.problems;

import dev.stationmaster.engine.contract.ClientLookup;
import dev.stationmaster.engine.contract.ConnectionEvidence;
import dev.stationmaster.engine.contract.DataLoss;
import dev.stationmaster.engine.contract.ExchangeRequests;
import dev.stationmaster.engine.contract.IncidentEvidence;
import dev.stationmaster.engine.contract.MemberEvidence;
import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.contract.PublisherEvidence;
import dev.stationmaster.engine.contract.RejectionsReply;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StoppedRoutes;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.attention.AttentionCheck;
import dev.stationmaster.gateway.attention.AttentionList;
import dev.stationmaster.gateway.attention.ConnectionCheck;
import dev.stationmaster.gateway.attention.DatabaseCheck;
import dev.stationmaster.gateway.attention.DeadLetterCheck;
import dev.stationmaster.gateway.attention.DroppedBacklogCheck;
import dev.stationmaster.gateway.attention.DroppedMessageCheck;
import dev.stationmaster.gateway.attention.EvidenceReader;
import dev.stationmaster.gateway.attention.GroupCheck;
import dev.stationmaster.gateway.attention.LossCheck;
import dev.stationmaster.gateway.attention.MemberCheck;
import dev.stationmaster.gateway.attention.NodeCheck;
import dev.stationmaster.gateway.attention.PublisherCheck;
import dev.stationmaster.gateway.attention.QuorumCheck;
import dev.stationmaster.gateway.attention.RefusedClientCheck;
import dev.stationmaster.gateway.attention.RejectionCheck;
import dev.stationmaster.gateway.attention.ReplicaCheck;
import dev.stationmaster.gateway.attention.StalledJobCheck;
import dev.stationmaster.gateway.attention.StoppedRouteCheck;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.JobRequest;
import dev.stationmaster.gateway.contract.NodeStatus;
import dev.stationmaster.gateway.watch.ActiveClients;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.DestroyedGroup;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.Outages;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.Sample;
import dev.stationmaster.gateway.watch.StationFigures;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.JobStore;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.NewDeadLetter;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The sources of all checks, for three nodes and the station `orders`. It is healthy until a test changes a field.
final class ScriptedCluster {
    static final long NOW = System.currentTimeMillis();

    final List<DataLoss> losses = new ArrayList<>();
    final List<ExchangeRequests.Drop> drops = new ArrayList<>();
    final List<StoppedRoutes.Route> stoppedRoutes = new ArrayList<>();
    final List<RejectionsReply.Station> rejections = new ArrayList<>();

    final List<MemberEvidence> members = new ArrayList<>();
    final List<ClientLookup.Found> clients = new ArrayList<>();
    final List<ConnectionEvidence> connections = new ArrayList<>();
    final List<PublisherEvidence> publishers = new ArrayList<>();
    final List<DestroyedGroup> destroyed = new ArrayList<>();
    final List<String> divergedCopies = new ArrayList<>();
    final List<ClusterReply.NodeDatabaseFault> databaseFaults = new ArrayList<>();
    MetadataStatus database = new MetadataStatus.Ready(1);
    Diagnosis billing = Diagnosis.of(Diagnosis.Kind.KEEPS_UP);
    final List<NodeHealth.Finding> nodeProblems = new ArrayList<>();
    String thirdNode = "healthy";
    String reason = "its disk is full";
    boolean hasQuorum = true;
    boolean keepsDeadLetters = true;
    long storedLetters;
    List<GroupFigures> groups = List.of();
    int replicas = 3;

    final MetadataStores metadata = MetadataStores.inMemory();

    void addDeadLetter() {
        Instant at = Instant.ofEpochMilli(NOW);
        metadata.deadLetters()
                .add(new NewDeadLetter(
                        "orders",
                        1,
                        7,
                        1,
                        DeadLetter.Kind.POISON,
                        "billing",
                        "",
                        2,
                        "",
                        Map.of(),
                        new byte[0],
                        at,
                        at));
    }

    void addStalledJob() {
        JobStore jobs = metadata.jobs();
        long id = jobs.create(new JobStore.NewJob(JobRequest.RESEND, "orders", "", 0, 5, "ann"))
                .id();
        jobs.take("gateway", Duration.ZERO);
        jobs.save(new JobStore.Hold(id, "gateway", Duration.ZERO), new JobStore.Step(0, List.of(), "Waiting for room"));
    }

    /// A new one has nothing cached.
    AttentionList list() {
        return new AttentionList(this::picture, checks(), metadata.settings(), Clock.systemUTC());
    }

    List<AttentionCheck> checks() {
        GroupsView.Row group = new GroupsView.Row(
                "orders", "billing", 0, 40, 40, 0, null, null, null, null, null, 0L, billing, List.of());
        Clock clock = Clock.fixed(Instant.ofEpochMilli(NOW), ZoneOffset.UTC);
        EvidenceReader evidence =
                new EvidenceReader(replying(new IncidentEvidence(members, connections, publishers, List.of())));
        PublisherCheck publisherCheck = new PublisherCheck(evidence, () -> ActiveClients.UNKNOWN);
        return List.of(
                new LossCheck(() -> losses),
                new QuorumCheck(this::outages),
                new NodeCheck(_ -> nodes(), this::outages),
                new DatabaseCheck(() -> database, () -> NOW - 60_000),
                new MemberCheck(
                        evidence,
                        replying(new ClientLookup.Reply(clients, List.of())),
                        List::of,
                        () -> Optional.of(Map.of("orders", storedLetters)),
                        clock),
                new ConnectionCheck(evidence, Map::of),
                publisherCheck,
                new GroupCheck(_ -> new GroupsView(List.of(group), 1, 0, 0, 0, 0, List.of())),
                new DroppedBacklogCheck(() -> destroyed),
                new RejectionCheck(replying(new RejectionsReply(rejections, List.of()))),
                new DroppedMessageCheck(replying(new ExchangeRequests.Drops(drops, List.of())), publisherCheck),
                new StoppedRouteCheck(replying(new StoppedRoutes(stoppedRoutes, stoppedRoutes.size()))),
                new StalledJobCheck(metadata.jobs(), () -> true, Duration.ZERO),
                new RefusedClientCheck(evidence, Map::of),
                new DeadLetterCheck(
                        () -> Optional.of(metadata.deadLetters().countByStation()), metadata.deadLetters(), clock),
                new ReplicaCheck(replying(Map.of())));
    }

    List<ClusterView.Node> nodes() {
        return Stream.of(1, 2, 3)
                .map(id -> convert(
                        Map.of("id", id, "state", id == 3 ? thirdNode : "healthy", "reason", reason),
                        ClusterView.Node.class))
                .toList();
    }

    private Outages outages() {
        return new Outages(
                Map.of(1, 0L, 2, 0L, 3, NodeStatus.of(thirdNode).isDown() ? NOW : 0L),
                thirdNode.equals("degraded") ? Map.of(3, NOW) : Map.of(),
                hasQuorum ? Map.of() : Map.of("r3-1", NOW));
    }

    Picture picture() {
        Map<String, Object> replica = Map.of("group", "r3-1", "state", "in-sync", "divergedCopies", divergedCopies);
        List<Map<String, Object>> nodes = Stream.of(1, 2, 3)
                .map(id -> Map.<String, Object>of(
                        "id",
                        id,
                        "up",
                        hasQuorum || id != 3 || !thirdNode.equals("killed"),
                        "health",
                        Map.of("problems", nodeProblems, "replicas", id == 2 ? List.of(replica) : List.of())))
                .toList();
        List<Map<String, Object>> replicaStates = Stream.of(1, 2, 3)
                .map(id -> Map.<String, Object>of(
                        "node",
                        id,
                        "inSync",
                        hasQuorum || id == 1,
                        "state",
                        !hasQuorum && id == 3 ? "down" : "follower"))
                .toList();
        Optional<ClusterReply> cluster = Optional.of(convert(
                Map.of(
                        "nodes",
                        nodes,
                        "losses",
                        losses,
                        "databaseFaults",
                        databaseFaults,
                        "groups",
                        List.of(Map.of("id", "r3-1", "members", replicaStates))),
                ClusterReply.class));
        StationsReply.Station orders = new StationsReply.Station(
                "orders",
                "orders",
                "root",
                Instant.ofEpochMilli(NOW).toString(),
                "messages",
                1000,
                "file",
                replicas,
                0,
                keepsDeadLetters,
                true,
                "",
                "order",
                true,
                List.of(new StationsReply.Partition(1, "orders$1", "1", "r3-1")),
                List.of());
        StationFigures figures = new StationFigures(
                orders, StationFigures.unmeasured(orders).partitions(), groups, null, null, null, null);
        // In the future, so that it is current however slowly the test runs.
        long nanos = System.nanoTime() + Duration.ofHours(1).toNanos();
        return new Picture(
                new Sample(nanos, NOW, cluster, Optional.of(List.of(orders)), Map.of(), Map.of(), List.of()),
                cluster,
                nanos,
                List.of(figures),
                List.of(),
                Map.of(),
                Map.of("orders", figures));
    }

    static <T> T convert(Object json, Class<T> type) {
        return Json.read(Json.bytes(json), type);
    }

    private static BrokerLink replying(Object reply) {
        return (BrokerLink) Proxy.newProxyInstance(
                BrokerLink.class.getClassLoader(), new Class<?>[] {BrokerLink.class}, (_, _, _) -> Json.bytes(reply));
    }
}
