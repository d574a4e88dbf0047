package dev.stationmaster.engine.group;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.TestTimeouts;
import dev.stationmaster.engine.boot.GroupLogs;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ratis.RaftFiles;
import dev.stationmaster.metadata.DirectoryKind;
import dev.stationmaster.metadata.OwnedDirectory;
import dev.stationmaster.metadata.TestOwnership;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/// Nodes with real Ratis in one JVM, joined by a transport in memory that can lose and repeat what it carries.
public final class TestCluster implements AutoCloseable {
    public final Map<Integer, NodeGroups> nodes = new ConcurrentHashMap<>();
    public final Map<String, ListMachine> machines = new ConcurrentHashMap<>();

    /// Memory limits of nodes that start from now on; others share the budget of the process.
    public final Map<Integer, Long> memoryLimits = new ConcurrentHashMap<>();

    final Map<String, String> stopped = new ConcurrentHashMap<>();
    private final List<NodeConfig.Member> members = new ArrayList<>();
    private final Map<Integer, ExecutorService> wires = new ConcurrentHashMap<>();
    private final Path base;

    /// Whether something from one node to another is lost.
    volatile BiPredicate<Integer, Integer> lost = (from, to) -> false;

    /// For the nodes that are started from now on.
    public LogLimits logLimits = LogLimits.DEFAULT;

    /// How many copies of a batch arrive.
    volatile java.util.function.IntSupplier copies = () -> 1;

    public TestCluster(Path base, int nodeCount) {
        this.base = base;
        for (int node = 1; node <= nodeCount; node++) {
            members.add(new NodeConfig.Member(node, "disk" + node, "127.0.0.1", 1, TestPorts.next(), 1));
        }
    }

    public NodeConfig config(int node) {
        return new NodeConfig(
                        node,
                        "node-" + node,
                        "test",
                        "secret",
                        base.resolve("node-" + node),
                        "127.0.0.1",
                        new NodeConfig.Ports(-1, -1, -1, members.get(node - 1).clusterPort(), -1),
                        members,
                        NodeConfig.Sync.ALWAYS,
                        Duration.ofSeconds(1),
                        1 << 20,
                        new NodeConfig.Access(false, "", "", "", List.of()),
                        Optional.empty())
                .withTimeouts(TestTimeouts.NODE);
    }

    public void startAll() {
        startEach(this::start);
    }

    public void startAll(GroupMachine.Factory factory) {
        startEach(node -> start(node, factory));
    }

    private void startEach(java.util.function.IntConsumer start) {
        List<Thread> threads = new ArrayList<>();
        for (NodeConfig.Member member : members) {
            threads.add(Thread.ofPlatform().start(() -> start.accept(member.node())));
        }
        threads.forEach(thread -> {
            try {
                thread.join();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    public NodeGroups start(int node) {
        return start(node, (context, directory) -> {
            ListMachine machine = new ListMachine(context);
            machines.put(node + "/" + context.group(), machine);
            return machine;
        });
    }

    public NodeGroups start(int node, GroupMachine.Factory factory) {
        try {
            Files.createDirectories(base.resolve("node-" + node));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        NodeConfig config = config(node);
        wires.computeIfAbsent(
                node,
                n -> Executors.newSingleThreadExecutor(r -> {
                    Thread thread = new Thread(r, "wire to " + n);
                    thread.setDaemon(true);
                    return thread;
                }));
        BiConsumer<GroupId, String> onBroken = (group, reason) -> stopped.put(node + "/" + group, reason);
        NodeGroups groups = new NodeGroups(
                config, logLimits, GroupLogs.ofCluster(config), transport(node), factory, factory, onBroken);
        if (memoryLimits.containsKey(node)) {
            groups.memory().useBudget(new MemoryBudget(memoryLimits.get(node)));
        }
        groups.start();
        nodes.put(node, groups);
        return groups;
    }

    public void stop(int node) {
        NodeGroups groups = nodes.remove(node);
        if (groups != null) {
            groups.close();
        }
    }

    /// Gives a stopped node another disk id, and an empty directory from which it joins its groups.
    void replaceDisk(int node) throws IOException {
        NodeConfig.Member old = members.get(node - 1);
        members.set(node - 1, new NodeConfig.Member(node, old.diskId() + "a", old.host(), 1, old.clusterPort(), 1));
        TestOwnership.of(config(node).directory()).delete();
        OwnedDirectory.claim(config(node).directory(), DirectoryKind.NODE);
        GroupLayout layout =
                new GroupLayout(members.stream().map(NodeConfig.Member::node).toList());
        for (GroupId group : layout.groupsOf(node)) {
            if (layout.members(group).size() > 1) {
                new RaftFiles(config(node), group).createJoining();
            }
        }
    }

    /// Node that leads the group and is ready, 0 for none.
    int leaderOf(GroupId group) {
        for (Map.Entry<Integer, NodeGroups> entry : nodes.entrySet()) {
            ListMachine machine = machines.get(entry.getKey() + "/" + group);
            if (machine != null && machine.context.isLeader()) {
                return entry.getKey();
            }
        }
        return 0;
    }

    /// Waits until a node of this JVM knows who leads the group: on a busy machine commands would be refused before.
    public void awaitLeader(GroupId group) {
        org.awaitility.Awaitility.await()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(60))
                .until(() -> nodes.values().stream().anyMatch(node -> node.leader(group) != 0));
    }

    private BatchTransport transport(int from) {
        return new BatchTransport() {
            @Override
            public boolean sendBatch(int node, Batch batch) {
                if (!nodes.containsKey(node)) {
                    return false;
                }
                ByteBuffer bytes = ByteBuffer.allocate(batch.encodedLength());
                batch.writeTo(bytes);
                for (int i = 0; i < copies.getAsInt(); i++) {
                    if (!lost.test(from, node)) {
                        wires.get(node).execute(() -> {
                            NodeGroups target = nodes.get(node);
                            if (target != null) {
                                Batch read = Batch.read(ByteBuffer.wrap(bytes.array()));
                                target.onBatch(from, read, reply -> sendReply(node, from, reply));
                            }
                        });
                    }
                }
                return true;
            }

            @Override
            public CompletableFuture<byte[]> call(int node, String method, byte[] request) {
                NodeGroups target = nodes.get(node);
                return target == null || lost.test(from, node)
                        ? CompletableFuture.failedFuture(new IOException("node " + node + " is not connected"))
                        : target.peers().onCall(from, method, request);
            }

            @Override
            public boolean sendRequest(int node, GroupId group, GroupRequest request) {
                NodeGroups target = nodes.get(node);
                if (target == null) {
                    return false;
                }
                wires.get(node).execute(() -> target.onRequest(from, group, request));
                return true;
            }
        };
    }

    private void sendReply(int from, int to, BatchReply reply) {
        if (lost.test(from, to)) {
            return;
        }
        ByteBuffer bytes = ByteBuffer.allocate(reply.encodedLength());
        reply.writeTo(bytes);
        wires.get(to).execute(() -> {
            NodeGroups target = nodes.get(to);
            if (target != null) {
                target.onBatchReply(from, BatchReply.read(ByteBuffer.wrap(bytes.array())));
            }
        });
    }

    @Override
    public void close() {
        List<Thread> threads = new ArrayList<>();
        for (int node : List.copyOf(nodes.keySet())) {
            threads.add(Thread.ofPlatform().start(() -> stop(node)));
        }
        threads.forEach(thread -> {
            try {
                thread.join();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        wires.values().forEach(ExecutorService::shutdownNow);
    }

    /// Makes all nodes of this process that share its budget short of heap, until the result is closed.
    public static AutoCloseable fillHeap() {
        long limit = MemoryBudget.PROCESS.status().limitBytes();
        long bytes = limit + limit / 8 - MemoryBudget.PROCESS.status().usedBytes();
        MemoryBudget.PROCESS.add(bytes);
        return () -> MemoryBudget.PROCESS.add(-bytes);
    }
}
