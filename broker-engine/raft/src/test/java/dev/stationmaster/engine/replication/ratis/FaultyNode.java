package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.replication.ratis.ListReplica.Checkpoint;
import dev.stationmaster.engine.time.SuspendAwareTicker;
import dev.stationmaster.engine.time.Ticker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.ratis.server.RaftServer;

/// A real Ratis server with one [ListReplica], a disk that can hang, and clocks that can stop and jump.
final class FaultyNode {
    static final GroupId GROUP = new GroupId("r3-1");

    final int id;
    final RaftFiles files;

    /// What the next [#start] restores.
    Checkpoint checkpoint = Checkpoint.NONE;

    private final NodeConfig config;
    private final FaultyNetwork network;
    private final ListHistory history;
    private final DisabledFix disabled;
    private final FsyncGate fsync = new FsyncGate();
    private final AtomicLong wallOffsetMillis = new AtomicLong();
    private final AtomicLong tickerOffsetNanos = new AtomicLong();
    private final Ticker leaseClock;
    private final RatisLogs logs;
    private RaftServer server;
    private CompletableFuture<Void> resumed = new CompletableFuture<>();

    /// Null while the node is down.
    private volatile Running running;

    private volatile Lease lease;

    private record Running(ReplicatedLog log, RaftServer.Division division, ListReplica replica) {}

    private record Lease(Running holder, long term, long sinceNanos) {}

    /// What was durable when a node lost power.
    record Durable(long index, MarkRecord mark) {}

    FaultyNode(NodeConfig config, FaultyNetwork network, ListHistory history, DisabledFix disabled) {
        this.id = config.node();
        this.config = config;
        this.network = network;
        this.history = history;
        this.disabled = disabled;
        this.files = new RaftFiles(config, GROUP);
        this.leaseClock = new SuspendAwareTicker(
                () -> System.nanoTime() + tickerOffsetNanos.get(),
                () -> Instant.now().plusMillis(wallOffsetMillis.get()));
        UnaryOperator<RaftServer> decorator = inbound -> {
            server = inbound;
            return network.decorate(id, inbound);
        };
        this.logs = new RatisLogs(
                config, new RaftEnvironment(Duration.ofSeconds(4), leaseClock, decorator, disabled::recover), fsync);
        disabled.configure(server.getProperties());
        logs.mergeHeartbeatsOver(network.heartbeats.of(id));
        logs.start();
    }

    /// @throws LogGapException if it needs a snapshot first
    void start() throws IOException {
        ListReplica replica = new ListReplica(checkpoint);
        List<Integer> members =
                config.members().stream().map(NodeConfig.Member::node).toList();
        ReplicatedLog log = logs.open(GROUP, members, replica);
        running = new Running(log, server.getDivision(new RaftNames(config).groupId(GROUP)), replica);
        network.connect(id);
    }

    /// From now on nothing that the node does has an effect on others. [#close] must follow.
    Durable cutPower() {
        network.disconnect(id);
        Running last = running;
        running = null;
        checkpoint = last.replica().durable;
        MarkRecord mark = GroupStateMachine.of(last.division()).mark().current();
        return new Durable(last.division().getRaftLog().getFlushIndex(), mark);
    }

    void close() {
        resume();
        logs.close(GROUP);
    }

    void stop() {
        Running last = running;
        var _ = cutPower();
        close();
        checkpoint = last.replica().durable;
    }

    void shutDown() {
        running = null;
        resume();
        logs.close();
    }

    void installSnapshotOf(FaultyNode source) {
        checkpoint = source.replica().state();
        logs.adoptMembership(GROUP, source.logs.membership(GROUP));
    }

    boolean isRunning() {
        return running != null;
    }

    boolean leads() {
        Running current = running;
        return current != null && current.log().isLeaderReady();
    }

    ReplicatedLog log() {
        return running.log();
    }

    ListReplica replica() {
        return running.replica();
    }

    long configurationIndex() {
        return running.division().getRaftConf().getLogEntryIndex();
    }

    GroupStateMachine machine() {
        return GroupStateMachine.of(running.division());
    }

    void hangDisk() {
        fsync.open = resumed;
    }

    /// Keeps the replica from changing its role, as if the threads that do so were not scheduled.
    void pause() {
        RaftServer.Division division = running.division();
        CompletableFuture<Void> until = resumed;
        CompletableFuture<Void> paused = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> {
            synchronized (division) {
                paused.complete(null);
                until.join();
            }
        });
        paused.join();
    }

    /// Ends [#hangDisk] and [#pause].
    void resume() {
        resumed.complete(null);
        resumed = new CompletableFuture<>();
    }

    void shiftClocks(Duration wall, Duration monotonic) {
        synchronized (leaseClock) {
            wallOffsetMillis.addAndGet(wall.toMillis());
            tickerOffsetNanos.addAndGet(monotonic.toNanos());
        }
    }

    /// Completes with whether the value was acknowledged.
    CompletableFuture<Boolean> append(int payloadBytes) {
        Running current = running;
        if (current == null || !current.log().isLeaderReady()) {
            return CompletableFuture.completedFuture(false);
        }
        long value = history.beginAppend();
        byte[] payload = new byte[payloadBytes];
        Arrays.fill(payload, (byte) 'x');
        CompletableFuture<ReplicatedLog.Proposed> result = new CompletableFuture<>();
        byte[] header = ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        current.log().propose(new ReplicatedLog.Proposal(header, Payloads.of(payload), true, result::complete));
        return result.thenApply(proposed -> {
            boolean acknowledged = proposed == ReplicatedLog.Proposed.APPLIED && current.equals(running);
            if (acknowledged) {
                history.onAppended(id, current.replica().state().values().lastIndexOf(value) + 1, value);
            }
            return acknowledged;
        });
    }

    /// Reads as a group's loop does, under a lease or after a confirmation. Completes with whether it was served.
    CompletableFuture<Boolean> read() {
        long start = System.nanoTime();
        Running current = running;
        if (current == null || !current.log().isLeaderReady()) {
            return CompletableFuture.completedFuture(false);
        }
        Lease next = new Lease(current, current.log().term(), leaseClock.nanos());
        Lease held = lease;
        boolean valid = held != null
                && held.holder().equals(current)
                && held.term() == next.term()
                && next.sinceNanos() - held.sinceNanos() < ReplicatedLog.LEASE_NANOS;
        CompletableFuture<Boolean> confirmation = valid
                ? CompletableFuture.completedFuture(true)
                : disabled.confirmLeadership(current.log(), current.division());
        return confirmation.thenApply(confirmed -> {
            List<Long> values = current.replica().state().values();
            if (confirmed && current.equals(running)) {
                lease = valid ? held : next;
                history.onRead(id, values.size(), values.isEmpty() ? 0 : values.getLast(), start);
            }
            return confirmed;
        });
    }

    @Override
    public String toString() {
        Running current = running;
        return "node " + id
                + (current == null
                        ? " is down"
                        : " " + current.division().getInfo().getCurrentRole() + " "
                                + current.log().status() + " " + current.log().problem() + " "
                                + current.division().getRaftConf());
    }
}
