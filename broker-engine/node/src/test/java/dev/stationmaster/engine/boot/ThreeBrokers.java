package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.TestTimeouts;
import dev.stationmaster.engine.auth.Authenticator;
import dev.stationmaster.engine.auth.Credentials;
import dev.stationmaster.engine.auth.Permissions;
import dev.stationmaster.engine.auth.Verdict;
import dev.stationmaster.engine.contract.ScaleRequest;
import dev.stationmaster.metadata.TestOwnership;
import dev.stationmaster.testing.TestPorts;
import io.nats.client.Connection;
import io.nats.client.JetStreamOptions;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// A cluster of three nodes in this process, without metadata, for tests with unmodified clients.
final class ThreeBrokers implements AutoCloseable {
    /// For a retry loop. A request is dropped while its group has no leader, and then takes the connection's timeout of
    /// one minute.
    static final Duration RETRY_TIMEOUT = Duration.ofMinutes(3);

    /// For requests that are retried and are likely to be dropped.
    static final JetStreamOptions RETRIED =
            JetStreamOptions.builder().requestTimeout(Duration.ofSeconds(10)).build();

    /// Accepts every client, as the user that it names.
    private static final String INTERNAL_USER = "internal";
    private static final Authenticator ANY_USER = new Authenticator() {
        @Override
        public boolean required() {
            return false;
        }

        @Override
        public void authenticate(Credentials credentials, Consumer<Verdict> done) {
            done.accept(new Verdict.Granted(
                    credentials.user(), Permissions.ALL, credentials.user().equals(INTERNAL_USER)));
        }
    };

    private final Path base;
    private final List<NodeConfig.Member> members = new ArrayList<>();
    private final Map<Integer, Node> nodes = new ConcurrentHashMap<>();

    private ThreeBrokers(Path base) {
        this.base = base;
    }

    static ThreeBrokers start(Path base) throws Exception {
        return start(base, 3);
    }

    /// For tests that scale the cluster.
    static ThreeBrokers start(Path base, int size) throws Exception {
        ThreeBrokers cluster = new ThreeBrokers(base);
        Iterator<Integer> ports = TestPorts.next(3 * size).iterator();
        for (int node = 1; node <= size; node++) {
            Path directory = Files.createDirectories(base.resolve("node-" + node));
            cluster.members.add(new NodeConfig.Member(
                    node, DiskIdentity.formatted(directory), "127.0.0.1", ports.next(), ports.next(), ports.next()));
        }
        cluster.startAll();
        return cluster;
    }

    /// Starts all nodes, the first time or again.
    void startAll() throws InterruptedException {
        startAll(members.stream().map(NodeConfig.Member::node).toList());
    }

    void startAll(List<Integer> numbers) throws InterruptedException {
        List<Thread> starts = new ArrayList<>();
        for (int node : numbers) {
            starts.add(Thread.ofPlatform().start(() -> start(node)));
        }
        for (Thread start : starts) {
            start.join();
        }
        assertThat(nodes).as("started nodes").hasSameSizeAs(numbers);
    }

    private void startNode(NodeConfig.Member member) {
        NodeConfig config = new NodeConfig(
                        member.node(),
                        "node-" + member.node(),
                        "test",
                        "secret",
                        base.resolve("node-" + member.node()),
                        "127.0.0.1",
                        new NodeConfig.Ports(member.clientPort(), -1, -1, member.clusterPort(), member.linkPort()),
                        members,
                        NodeConfig.Sync.ALWAYS,
                        Duration.ofSeconds(1),
                        1 << 20,
                        new NodeConfig.Access(false, "", "", "", List.of()),
                        Optional.empty())
                .withTimeouts(TestTimeouts.NODE);
        new NodeDirectory(config).prepareStart();
        Node node = Node.bare(config, ANY_USER, ClientTerms.of(config));
        try {
            node.start();
        } catch (Exception e) {
            throw new IllegalStateException("node " + member.node() + " did not start", e);
        }
        nodes.put(member.node(), node);
    }

    void stop(int node) {
        Node running = nodes.remove(node);
        if (running != null) {
            running.close();
        }
    }

    /// Starts a node again, with what it has on the disk.
    void start(int node) {
        startNode(members.get(node - 1));
    }

    Path directory(int node) {
        return base.resolve("node-" + node);
    }

    /// The node directories, with the disk ids that the nodes are started with.
    ClusterStorage storage() {
        return new ClusterStorage(
                "test",
                "secret",
                members.stream().map(member -> directory(member.node())).toList(),
                members.stream().map(NodeConfig.Member::diskId).toList());
    }

    /// Records a new disk id for a node. Running nodes keep the configuration of their start.
    void recordNewDisk(int node) {
        NodeConfig.Member old = members.get(node - 1);
        members.set(
                node - 1,
                new NodeConfig.Member(
                        node, old.diskId() + "a", old.host(), old.clientPort(), old.clusterPort(), old.linkPort()));
    }

    /// Formats new nodes up to that number, without starting them.
    List<ScaleRequest.Node> formatJoining(int size) throws IOException {
        List<ScaleRequest.Node> joining = new ArrayList<>();
        for (int node = members.size() + 1; node <= size; node++) {
            List<Integer> ports = TestPorts.next(3);
            String diskId = Integer.toHexString(ports.getFirst());
            ClusterStorage.formatJoining(directory(node), diskId);
            members.add(new NodeConfig.Member(node, diskId, "127.0.0.1", ports.get(0), ports.get(1), ports.get(2)));
            joining.add(new ScaleRequest.Node(node, diskId, "127.0.0.1", ports.get(0), ports.get(1), ports.get(2)));
        }
        return joining;
    }

    /// Deletes the stopped node with the highest number.
    void discard(int node) throws IOException {
        members.remove(node - 1);
        TestOwnership.of(directory(node)).delete();
    }

    /// Gives all nodes other Raft ports for their next start.
    void changeRaftPorts() {
        members.replaceAll(old -> new NodeConfig.Member(
                old.node(), old.diskId(), old.host(), old.clientPort(), TestPorts.next(), old.linkPort()));
    }

    /// Retries, because a slow node accepts clients before the cluster has leaders.
    static void addStream(Connection connection, StreamConfiguration config) {
        await("stream " + config.getName())
                .pollDelay(Duration.ZERO)
                .atMost(RETRY_TIMEOUT)
                .ignoreExceptions()
                .until(() -> connection.jetStreamManagement().addStream(config) != null);
    }

    Connection connectAsRoot(int node) throws Exception {
        return connectAs("root", node);
    }

    /// With the rights of the broker's own parts.
    Connection connectInternal(int node) throws Exception {
        return connectAs(INTERNAL_USER, node);
    }

    private Connection connectAs(String user, int node) throws Exception {
        return Nats.connect(Options.builder()
                .server("nats://127.0.0.1:" + members.get(node - 1).clientPort())
                .userInfo(user, user)
                .connectionTimeout(Duration.ofMinutes(1))
                .build());
    }

    Connection connect(int node) throws Exception {
        return Nats.connect(Options.builder()
                .server("nats://127.0.0.1:" + members.get(node - 1).clientPort())
                .connectionTimeout(Duration.ofMinutes(1))
                .build());
    }

    @Override
    public void close() {
        stopAll();
    }

    /// Stops all nodes at the same time.
    ///
    /// @return how long each took
    List<Duration> stopAll() {
        List<Duration> took = Collections.synchronizedList(new ArrayList<>());
        List<Thread> stops = List.copyOf(nodes.values()).stream()
                .map(node -> Thread.ofPlatform().start(() -> {
                    long start = System.nanoTime();
                    node.close();
                    took.add(Duration.ofNanos(System.nanoTime() - start));
                }))
                .toList();
        nodes.clear();
        for (Thread stop : stops) {
            try {
                stop.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return took;
    }
}
