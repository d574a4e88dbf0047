package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.TestTimeouts;
import dev.stationmaster.engine.net.ReassemblyBudget;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterStore;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.PasswordHash;
import dev.stationmaster.metadata.Permissions;
import dev.stationmaster.metadata.User;
import dev.stationmaster.testing.TestPorts;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.ConsumerInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Nodes with stations, MQTT, AMQP and gRPC in this process, over metadata in memory. Every user has [#PASSWORD].
public final class ProtocolCluster implements AutoCloseable {
    public static final String ROOT = "root";
    public static final String PASSWORD = "secret-pw";
    public static final int PAYLOAD_BYTES_MAX = 1 << 20;
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    static final String HASH = PasswordHash.of(PASSWORD);
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final MetadataStores stores = MetadataStores.inMemory();
    private final List<NodeConfig> configs = new ArrayList<>();
    private final Map<Integer, Node> nodes = new ConcurrentHashMap<>();
    private Connection admin;

    private ProtocolCluster() {}

    public static ProtocolCluster startWithMqttWindow(Path base, int inflightMax) throws Exception {
        return startWith(base, protocols -> protocols.mqttMaxInflight(inflightMax));
    }

    public static ProtocolCluster startWith(Path base, UnaryOperator<NodeConfig.Protocols.Builder> change)
            throws Exception {
        ProtocolCluster cluster = new ProtocolCluster();
        cluster.stores.users().create(User.create(ROOT, User.UserType.ROOT, HASH));
        NodeConfig config = format(base, 1, Optional.empty(), "").getFirst();
        cluster.configs.add(config.withProtocols(
                change.apply(config.protocols().toBuilder()).build()));
        cluster.startAll();
        return cluster;
    }

    public static ProtocolCluster start(Path base, int size) throws Exception {
        return start(base, size, Optional.empty(), "");
    }

    /// With TLS, the methods that use NATS do not work.
    public static ProtocolCluster start(Path base, int size, Optional<NodeConfig.Tls> tls, String mqttAnonymous)
            throws Exception {
        ProtocolCluster cluster = new ProtocolCluster();
        cluster.stores.users().create(User.create(ROOT, User.UserType.ROOT, HASH));
        cluster.configs.addAll(format(base, size, tls, mqttAnonymous));
        cluster.startAll();
        return cluster;
    }

    static List<NodeConfig> format(Path base, int size, Optional<NodeConfig.Tls> tls, String mqttAnonymous)
            throws Exception {
        List<NodeConfig> configs = new ArrayList<>();
        Iterator<Integer> ports = TestPorts.next(8 * size).iterator();
        List<NodeConfig.Member> members = new ArrayList<>();
        for (int node = 1; node <= size; node++) {
            String disk = DiskIdentity.formatted(Files.createDirectories(base.resolve("node-" + node)));
            members.add(new NodeConfig.Member(node, disk, "127.0.0.1", ports.next(), ports.next(), ports.next()));
        }
        for (NodeConfig.Member member : members) {
            configs.add(new NodeConfig(
                            member.node(),
                            "node-" + member.node(),
                            "test",
                            "secret",
                            base.resolve("node-" + member.node()),
                            "127.0.0.1",
                            new NodeConfig.Ports(
                                    member.clientPort(),
                                    ports.next(),
                                    ports.next(),
                                    member.clusterPort(),
                                    member.linkPort()),
                            members,
                            NodeConfig.Sync.ALWAYS,
                            Duration.ofSeconds(1),
                            PAYLOAD_BYTES_MAX,
                            new NodeConfig.Access(true, "$internal", PASSWORD, "", List.of()),
                            Optional.of(new NodeConfig.Metadata("jdbc:postgresql:unused", "", "")),
                            List.of(),
                            tls)
                    .withTimeouts(TestTimeouts.NODE)
                    .withProtocols(new NodeConfig.Protocols(ports.next(), ports.next(), ports.next(), mqttAnonymous)));
        }
        return configs;
    }

    public void startAll() {
        configs.stream()
                .map(config -> CompletableFuture.runAsync(() -> start(config.node()), Thread.ofPlatform()::start))
                .toList()
                .forEach(CompletableFuture::join);
        await().atMost(TIMEOUT)
                .until(() -> nodes.keySet().stream()
                        .allMatch(
                                node -> services(node).unavailableReason("test").isEmpty()));
    }

    public void start(int number) {
        NodeConfig config = configs.get(number - 1);
        new NodeDirectory(config).prepareStart();
        Node node = Node.ofCluster(config, _ -> stores);
        try {
            node.start();
        } catch (Exception e) {
            throw new IllegalStateException("node " + number + " did not start", e);
        }
        nodes.put(number, node);
    }

    /// A planned stop.
    public void stop(int number) {
        nodes.remove(number).close();
    }

    public void stopAll() {
        closeAdmin();
        List.copyOf(nodes.keySet()).stream()
                .map(node -> CompletableFuture.runAsync(() -> stop(node), Thread.ofPlatform()::start))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /// For its ports.
    public NodeConfig config(int node) {
        return configs.get(node - 1);
    }

    public StationServices services(int node) {
        return nodes.get(node).protocols().stations();
    }

    public ReassemblyBudget reassembly(int node) {
        return nodes.get(node).protocols().reassembly();
    }

    /// Takes the node's whole reassembly budget, as a complete message would, until it is released.
    public ReassemblyBudget.Reservation fillReassembly(int node) {
        ReassemblyBudget budget = reassembly(node);
        await().atMost(TIMEOUT).until(() -> budget.usedBytes() == 0);
        ReassemblyBudget.Reservation all = budget.newReservation(() -> {});
        assertThat(all.tryGrow(budget.bytesMax())).isTrue();
        all.markComplete();
        return all;
    }

    /// Asks for the whole reassembly budget until the messages that hold some of it have given way.
    public void evictSlowMessages(int node) {
        ReassemblyBudget.Reservation all = reassembly(node).newReservation(() -> {});
        await().atMost(TIMEOUT)
                .pollInSameThread()
                .until(() -> all.tryGrow(reassembly(node).bytesMax()));
        all.release();
    }

    public MetadataStores stores() {
        return stores;
    }

    /// Adds a user with patterns of what they may read and write, and waits until every node has them.
    public void addUser(String name, List<String> read, List<String> write) {
        addUser(name, User.UserType.APPLICATION, Optional.of(new Permissions(read, write, List.of(), List.of())));
    }

    public void addUser(String name, User.UserType type, Optional<Permissions> role) {
        stores.users().create(User.create(name, type, HASH).withPermissions(role));
        await().atMost(TIMEOUT)
                .until(() -> nodes.values().stream()
                        .allMatch(node -> node.directory().user(name) != null));
    }

    public Connection connect(int node, String user) throws IOException, InterruptedException {
        return Nats.connect(Options.builder()
                .server("nats://127.0.0.1:" + config(node).ports().client())
                .userInfo(user, PASSWORD)
                .connectionTimeout(TIMEOUT)
                .build());
    }

    /// A NATS connection of root, which is closed with the cluster.
    public synchronized Connection nats() throws IOException, InterruptedException {
        if (admin == null) {
            admin = connect(nodes.keySet().iterator().next(), ROOT);
        }
        return admin;
    }

    /// Keeps messages for an hour, on all nodes, with dead letters.
    public void createStation(String name, int partitions) throws Exception {
        createStation(name, partitions, "message_age_sec", "");
    }

    /// @param jsonSchema attached without being enforced; `""` for none
    public void createStation(String name, int partitions, String retention, String jsonSchema) throws Exception {
        if (!jsonSchema.isEmpty()) {
            JsonNode created = JSON.readTree(request(
                    "$memphis_schema_creations",
                    Map.of("name", name, "type", "json", "created_by_username", ROOT, "schema_content", jsonSchema)));
            assertThat(created.path("error").asString("")).isEmpty();
        }
        assertThat(request(
                        "$memphis_station_creations",
                        Map.of(
                                "name", name,
                                "username", ROOT,
                                "retention_type", retention,
                                "partitions_number", partitions,
                                "replicas", configs.size(),
                                "schema_name", jsonSchema.isEmpty() ? "" : name,
                                "dls_configuration", Map.of("poison", true, "schemaverse", true))))
                .isEmpty();
    }

    /// Undelivered plus unacknowledged messages of a group on one partition.
    public long lag(String station, int partition, String group) throws Exception {
        ConsumerInfo info = nats().jetStreamManagement().getConsumerInfo(station + "$" + partition, group);
        return info.getNumPending() + info.getNumAckPending();
    }

    public List<DeadLetter> deadLetters(String station) {
        return stores.deadLetters().list(DeadLetterStore.Filter.ofStation(station, 1000, PAYLOAD_BYTES_MAX));
    }

    public String resend(DeadLetter letter) throws Exception {
        return request("$SM.API.DLS.RESEND", Map.of("ids", List.of(letter.id())));
    }

    /// Has another replica lead the stream's Raft group.
    public void changeLeader(String stream) {
        await().atMost(TIMEOUT)
                .until(() -> request("$JS.API.STREAM.LEADER.STEPDOWN." + stream, null)
                        .contains("\"success\":true"));
    }

    public String request(String subject, Object body) throws Exception {
        byte[] payload = body == null ? new byte[0] : JSON.writeValueAsBytes(body);
        return new String(nats().request(subject, payload, TIMEOUT).getData(), StandardCharsets.UTF_8);
    }

    private synchronized void closeAdmin() {
        try {
            if (admin != null) {
                admin.close();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        admin = null;
    }

    @Override
    public void close() {
        stopAll();
    }
}
