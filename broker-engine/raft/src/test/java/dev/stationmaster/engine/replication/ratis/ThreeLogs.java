package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.TestTimeouts;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.awaitility.core.ConditionTimeoutException;

/// The three replicas of one group in this process, each connected to each other through a [StallingProxy].
final class ThreeLogs implements AutoCloseable {
    static final List<Integer> NODES = List.of(1, 2, 3);

    private static final int START_ATTEMPTS = 7;
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    /// Shorter than in other tests, because these wait for elections.
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    private final Map<Integer, RatisLogs> servers = new HashMap<>();
    private final Map<Integer, ReplicatedLog> logs = new HashMap<>();
    private final Map<Integer, CountingReplica> replicas = new HashMap<>();
    /// By the node that connects, then by the node that it connects to.
    private final Map<Integer, Map<Integer, StallingProxy>> ways = new HashMap<>();

    private final GroupId group;
    private final AtomicInteger heartbeatsReceived = new AtomicInteger();
    private DirectHeartbeats merged;

    ThreeLogs() {
        this(GroupId.META);
    }

    private ThreeLogs(GroupId group) {
        this.group = group;
    }

    /// Starts a group whose election timeout outlasts the test, and waits for its first leader. After a split vote the
    /// next election would wait for that timeout, so a group without a leader is replaced.
    static ThreeLogs startWithLeader(GroupId id, Path directory, Duration timeout) throws Exception {
        return startWithLeader(id, directory, TestTimeouts.NODE.withElection(timeout));
    }

    static ThreeLogs startWithLeader(GroupId id, Path directory, NodeConfig.Timeouts timeouts) throws Exception {
        for (int attempt = 1; attempt <= START_ATTEMPTS; attempt++) {
            ThreeLogs group = new ThreeLogs(id);
            group.start(directory.resolve("attempt-" + attempt), timeouts, timeouts.electionMax());
            try {
                await().atMost(Duration.ofSeconds(5L * attempt)).until(() -> group.leader() != 0);
                return group;
            } catch (ConditionTimeoutException _) {
                group.close();
            }
        }
        throw new AssertionError("No first election succeeded in " + START_ATTEMPTS + " groups");
    }

    /// Call before [#start].
    void mergeHeartbeatsOver(DirectHeartbeats channels) {
        merged = channels;
    }

    /// Those that the senders themselves have sent, in a group that merges heartbeats.
    int heartbeatsReceived() {
        return heartbeatsReceived.get();
    }

    private RaftEnvironment environment(Duration silenceTimeout) {
        RaftEnvironment system = RaftEnvironment.system(silenceTimeout);
        return merged == null
                ? system
                : new RaftEnvironment(silenceTimeout, system.leaseClock(), this::countHeartbeats, system.recovery());
    }

    private RaftServer countHeartbeats(RaftServer server) {
        Set<AppendEntriesRequestProto> seen = ConcurrentHashMap.newKeySet();
        return ElectionGate.proxy(RaftServer.class, (_, method, arguments) -> {
            if (arguments != null
                    && arguments[0] instanceof AppendEntriesRequestProto request
                    && request.getEntriesCount() == 0
                    && seen.add(request)) {
                heartbeatsReceived.incrementAndGet();
            }
            return ElectionGate.forward(server, method, arguments);
        });
    }

    void setHeartbeatIntervalMax(Duration interval) {
        servers.values().forEach(server -> server.setHeartbeatIntervalMax(interval));
    }

    @Override
    public void close() throws IOException {
        servers.values().forEach(RatisLogs::close);
        for (Map<Integer, StallingProxy> from : ways.values()) {
            for (StallingProxy way : from.values()) {
                way.close();
            }
        }
    }

    /// Its peers then get a refused connection, as from a node that has stopped.
    void stop(int node) throws IOException {
        logs.remove(node);
        servers.remove(node).close();
        for (int other : NODES) {
            way(other, node).close();
        }
    }

    StallingProxy way(int from, int to) {
        return ways.getOrDefault(from, Map.of()).get(to);
    }

    ReplicatedLog log(int node) {
        return logs.get(node);
    }

    CountingReplica replica(int node) {
        return replicas.get(node);
    }

    int awaitLeader() {
        return await().atMost(Duration.ofSeconds(60)).until(this::leader, leader -> leader != 0);
    }

    /// The leader that all agree upon, 0 without one.
    int leader() {
        List<Integer> known =
                logs.values().stream().map(ReplicatedLog::leader).distinct().toList();
        boolean ready = known.size() == 1
                && known.getFirst() != 0
                && log(known.getFirst()).isLeaderReady();
        return ready ? known.getFirst() : 0;
    }

    void propose(int leader, int entries) throws Exception {
        CompletableFuture<ReplicatedLog.Proposed> proposed = new CompletableFuture<>();
        log(leader)
                .propose(new ReplicatedLog.Proposal(new byte[8], Payloads.of(new byte[64]), true, proposed::complete));
        assertThat(proposed.get(60, TimeUnit.SECONDS)).isEqualTo(ReplicatedLog.Proposed.APPLIED);
        assertThat(replica(leader).entries).hasValue(entries);
    }

    void start(Path directory) throws Exception {
        start(directory, TestTimeouts.NODE.withElection(ELECTION_TIMEOUT), PATIENCE);
    }

    private void start(Path directory, NodeConfig.Timeouts timeouts, Duration silenceTimeout) throws Exception {
        Map<Integer, Integer> ports = new HashMap<>();
        NODES.forEach(node -> ports.put(node, TestPorts.next()));
        for (int node : NODES) {
            Map<Integer, StallingProxy> own = new HashMap<>();
            for (int other : NODES) {
                own.put(other, new StallingProxy(ports.getOrDefault(other, 0)));
            }
            ways.put(node, own);
            IntUnaryOperator clusterPort =
                    other -> other == node ? ports.get(node) : own.get(other).port();
            RatisLogs server = new RatisLogs(
                    config(directory, node, clusterPort).withTimeouts(timeouts),
                    environment(silenceTimeout),
                    NodeMetrics.NONE);
            if (merged != null) {
                server.mergeHeartbeatsOver(merged.of(node));
            }
            CountingReplica replica = new CountingReplica();
            servers.put(node, server);
            replicas.put(node, replica);
            server.start();
            logs.put(node, server.open(group, NODES, replica));
        }
    }

    /// @param clusterPort the port at which this node reaches each node
    static NodeConfig config(Path directory, int node, IntUnaryOperator clusterPort) throws IOException {
        List<NodeConfig.Member> members = IntStream.rangeClosed(1, 3)
                .mapToObj(other ->
                        new NodeConfig.Member(other, "disk" + other, "127.0.0.1", 1, clusterPort.applyAsInt(other), 1))
                .toList();
        return new NodeConfig(
                node,
                "node-" + node,
                "test",
                "secret",
                Files.createDirectories(directory.resolve("node-" + node)),
                "127.0.0.1",
                new NodeConfig.Ports(-1, -1, -1, clusterPort.applyAsInt(node), -1),
                members,
                NodeConfig.Sync.ALWAYS,
                Duration.ofSeconds(1),
                1 << 20,
                new NodeConfig.Access(false, "", "", "", List.of()),
                Optional.empty());
    }
}
