package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.LogGapException;
import dev.stationmaster.testing.StandstillGuard;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;

/// A Raft group of [FaultyNode]s with clients. While it waits, it reopens stopped replicas and installs snapshots, as
/// a broker does.
final class FaultyGroup implements AutoCloseable {
    static final Duration ELECTION_TIMEOUT = Duration.ofMillis(300);
    /// Outlasts a stall of the machine: no election succeeds while a vote takes longer than the election timeout.
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    final FaultyNetwork network;
    final List<FaultyNode> nodes = new ArrayList<>();
    final ListHistory history = new ListHistory();

    /// Whether the clients send requests.
    volatile boolean busy;

    private final List<Thread> clients = new ArrayList<>();
    private final Set<FaultyNode> awaitingSnapshot = new HashSet<>();
    private volatile boolean closed;

    FaultyGroup(Path directory, int size, long seed, DisabledFix disabled) throws IOException {
        network = new FaultyNetwork(seed);
        List<NodeConfig.Member> members = IntStream.rangeClosed(1, size)
                .mapToObj(node -> new NodeConfig.Member(node, "disk" + node, "127.0.0.1", 1, TestPorts.next(), 1))
                .toList();
        for (NodeConfig.Member member : members) {
            nodes.add(new FaultyNode(config(directory, member.node(), members), network, history, disabled));
        }
        startAll();
        for (FaultyNode node : nodes) {
            Random sizes = new Random(seed + node.id);
            startClient(() -> node.append(sizes.nextInt(4) == 0 ? sizes.nextInt(20_000) : 100));
            startClient(node::read);
        }
    }

    static NodeConfig config(Path directory, int node, List<NodeConfig.Member> members) throws IOException {
        return new NodeConfig(
                        node,
                        "node-" + node,
                        "test",
                        directory.toString(),
                        Files.createDirectories(directory.resolve("node-" + node)),
                        "127.0.0.1",
                        new NodeConfig.Ports(-1, -1, -1, members.get(node - 1).clusterPort(), -1),
                        members,
                        NodeConfig.Sync.ALWAYS,
                        Duration.ofSeconds(1),
                        1 << 20,
                        new NodeConfig.Access(false, "", "", "", List.of()),
                        Optional.empty())
                .withTimeouts(NodeConfig.Timeouts.DEFAULT
                        .withElection(ELECTION_TIMEOUT)
                        .withScrubInterval(Duration.ofMillis(500)));
    }

    private void startClient(Supplier<CompletableFuture<Boolean>> request) {
        clients.add(Thread.ofPlatform().daemon().start(() -> {
            while (!closed) {
                if (busy) {
                    var _ = succeeds(request.get(), Duration.ofMillis(100));
                }
                pass(Duration.ofMillis(25));
            }
        }));
    }

    static boolean succeeds(CompletableFuture<Boolean> request, Duration timeout) {
        return request.copy()
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /// The length of a fault. No assertion depends on what happens within it.
    static void pass(Duration time) {
        new CompletableFuture<Void>()
                .completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    void start(FaultyNode node) throws IOException {
        try {
            node.start();
            awaitingSnapshot.remove(node);
        } catch (LogGapException _) {
            awaitingSnapshot.add(node);
        }
    }

    void startAll() throws IOException {
        for (FaultyNode node : nodes) {
            if (!node.isRunning()) {
                start(node);
            }
        }
    }

    /// Ratis takes up to a second to close a log.
    static void inParallel(List<FaultyNode> nodes, Consumer<FaultyNode> action) {
        nodes.stream()
                .map(node -> CompletableFuture.runAsync(
                        () -> action.accept(node), task -> Thread.ofPlatform().start(task)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    List<FaultyNode> except(FaultyNode node) {
        return nodes.stream().filter(other -> other.id != node.id).toList();
    }

    /// Returns the node among these that acknowledged a new value, if one does at once.
    Optional<FaultyNode> tryAppend(List<FaultyNode> among, int payloadBytes) {
        return among.stream()
                .filter(node -> succeeds(node.append(payloadBytes), Duration.ofSeconds(2)))
                .findFirst();
    }

    FaultyNode append(List<FaultyNode> among, int payloadBytes) {
        return awaitValue("an acknowledgement", () -> tryAppend(among, payloadBytes));
    }

    /// The node that has just acknowledged a value.
    FaultyNode leader() {
        return append(nodes, 100);
    }

    /// Ends all faults, and waits until every replica votes and has applied a new value.
    FaultyNode recover() throws IOException {
        network.heal();
        nodes.forEach(FaultyNode::resume);
        startAll();
        FaultyNode leader = leader();
        long index = leader.replica().appliedPosition().index();
        awaitTrue(
                "the recovery of all replicas",
                () -> nodes.stream()
                        .allMatch(node -> node.isRunning()
                                && node.log().problem().isEmpty()
                                && node.replica().appliedPosition().index() >= index));
        return leader;
    }

    /// Stops the clients, and checks the history and that all replicas and their configurations are equal.
    void verify() throws IOException {
        stopClients();
        network.setFaultPercent(0);
        var _ = recover();
        List<ListReplica.Checkpoint> states = awaitValue(
                "equal positions",
                () -> Optional.of(nodes.stream()
                                .map(node -> node.isRunning() ? node.replica().state() : ListReplica.Checkpoint.NONE)
                                .toList())
                        .filter(all -> all.stream()
                                        .map(ListReplica.Checkpoint::position)
                                        .distinct()
                                        .count()
                                == 1));
        assertThat(Set.copyOf(states).size()).as("different replicas").isEqualTo(1);
        history.assertLinearizable(states.getFirst().values());
        awaitTrue(
                "equal Raft configurations",
                () -> nodes.stream().allMatch(FaultyNode::isRunning)
                        && nodes.stream()
                                        .map(FaultyNode::configurationIndex)
                                        .distinct()
                                        .count()
                                == 1);
    }

    void awaitTrue(String what, BooleanSupplier condition) {
        var _ = awaitValue(what, () -> Optional.of(condition.getAsBoolean()).filter(met -> met));
    }

    private <T> T awaitValue(String what, Supplier<Optional<T>> value) {
        try {
            return await().atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(20))
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .until(
                            () -> {
                                assertNoReplicasDiffer();
                                repairReplicas();
                                return value.get();
                            },
                            Optional::isPresent)
                    .orElseThrow();
        } catch (ConditionTimeoutException e) {
            String machine = describeMachine();
            nodes.forEach(FaultyNode::resume);
            throw new AssertionError("Timed out waiting for " + what + " (" + machine + "): " + nodes, e);
        }
    }

    /// Distinguishes an overloaded machine from a deadlock.
    private static String describeMachine() {
        String load =
                "load average " + ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        try {
            return load + ", threads in " + StandstillGuard.dumpThreads();
        } catch (IOException e) {
            return load + ", no thread dump: " + e;
        }
    }

    private void assertNoReplicasDiffer() {
        List<List<Long>> lists = nodes.stream()
                .filter(FaultyNode::isRunning)
                .map(node -> node.replica().state().values())
                .sorted(Comparator.comparingInt(List::size))
                .toList();
        for (List<Long> list : lists) {
            if (!lists.getLast().subList(0, list.size()).equals(list)) {
                throw new AssertionError("Lost value: replicas have applied different entries");
            }
        }
    }

    private void repairReplicas() throws IOException {
        for (FaultyNode node : nodes) {
            if (node.isRunning() ? node.replica().needsSnapshot : awaitingSnapshot.contains(node)) {
                installSnapshot(node);
            } else if (node.isRunning() && !node.replica().failure.isEmpty()) {
                node.stop();
                start(node);
            }
        }
    }

    private void installSnapshot(FaultyNode node) throws IOException {
        long applied = (node.isRunning() ? node.replica().state() : node.checkpoint)
                .position()
                .index();
        Optional<FaultyNode> source = except(node).stream()
                .filter(other ->
                        other.isRunning() && other.replica().appliedPosition().index() >= applied)
                .max(Comparator.comparingLong(
                        other -> other.replica().appliedPosition().index()));
        if (source.isPresent()) {
            if (node.isRunning()) {
                node.stop();
            }
            node.installSnapshotOf(source.get());
            start(node);
        }
    }

    private void stopClients() {
        closed = true;
        network.heal();
        nodes.forEach(FaultyNode::resume);
        await().atMost(TIMEOUT)
                .dontCatchUncaughtExceptions()
                .until(() -> clients.stream().noneMatch(Thread::isAlive));
    }

    @Override
    public void close() {
        stopClients();
        inParallel(nodes, FaultyNode::shutDown);
        network.close();
    }
}
