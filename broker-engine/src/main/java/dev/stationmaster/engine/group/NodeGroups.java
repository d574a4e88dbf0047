package dev.stationmaster.engine.group;

import dev.stationmaster.engine.DiskReserve;
import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.metrics.NodeMeter;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.origin.Origin;
import dev.stationmaster.engine.origin.OriginPump;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.replication.ReplicatedLogs;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.time.WallClock;
import dev.stationmaster.engine.worker.TimedStep;
import dev.stationmaster.engine.worker.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The Raft groups of a node: those that it holds a replica of, and its origin sessions to all of the cluster.
public final class NodeGroups implements GroupHost {
    private static final Logger LOG = LoggerFactory.getLogger(NodeGroups.class);

    /// What may wait in the origins before commands are refused; publishers are slowed long before.
    private static final long WAITING_BYTES_MAX = 128L << 20;

    private static final long CONGESTED_BYTES = 32L << 20;
    private static final long SLOW_NANOS = 1_500_000_000L;
    static final Duration TRANSFER_MAX = Duration.ofSeconds(2);

    /// What was acknowledged is durable before a node closes: a log or a last checkpoint that takes longer only
    /// makes the next start slower.
    private static final Duration CLOSE_LOGS_MAX = Duration.ofSeconds(4);

    private static final Duration CLOSE_LOOPS_MAX = Duration.ofSeconds(2);

    /// Between two tries to hand a group's leadership to a node with room on its disk.
    private static final long LEAVE_NANOS = 5_000_000_000L;

    private final NodeConfig config;
    private final NodeMetrics metrics;
    private final LogLimits logLimits;
    private final ReplicatedLogs logs;
    private final BatchTransport transport;
    private final PeerRpc peers;
    private final MemoryAdmission memory;
    private final FeatureLevel features = new FeatureLevel();
    private final PeerDamage peerDamage;
    private final GroupLayout layout;
    private final Map<GroupId, Group> groups = new LinkedHashMap<>();
    private final OriginPump pump = new OriginPump(Ticker.system());
    private final Checkpointer checkpointer = new Checkpointer();
    private final AtomicLong waitingBytes = new AtomicLong();
    /// Written by the pump: commands wait long though their leaders are known.
    private volatile boolean slow;

    /// Set by [#start].
    private volatile @Nullable DiskSpace diskSpace;

    /// One for each publishing connection at most.
    private final ConcurrentLinkedQueue<Runnable> resumes = new ConcurrentLinkedQueue<>();

    private final DiskRoom room = new DiskRoom();
    private final List<Consumer<Boolean>> diskListeners = new CopyOnWriteArrayList<>();

    private final List<LeaderListener> leaderListeners = new CopyOnWriteArrayList<>();
    private final GroupMachine.Factory metaMachine;
    private final GroupMachine.Factory dataMachine;
    private final BiConsumer<GroupId, String> onBroken;

    /// @param transport how origins reach leaders on other nodes; [BatchTransport#NONE] for a node by itself
    /// @param metaMachine makes the machine of the group `meta`
    /// @param dataMachine makes the machines of the other groups
    /// @param onBroken hears that a replica of this node stopped by itself, and why; on any thread
    public NodeGroups(
            NodeConfig config,
            ReplicatedLogs logs,
            BatchTransport transport,
            GroupMachine.Factory metaMachine,
            GroupMachine.Factory dataMachine,
            BiConsumer<GroupId, String> onBroken) {
        this(config, LogLimits.DEFAULT, logs, transport, metaMachine, dataMachine, onBroken);
    }

    public NodeGroups(
            NodeConfig config,
            LogLimits logLimits,
            ReplicatedLogs logs,
            BatchTransport transport,
            GroupMachine.Factory metaMachine,
            GroupMachine.Factory dataMachine,
            BiConsumer<GroupId, String> onBroken) {
        this(config, logLimits, logs, transport, metaMachine, dataMachine, onBroken, NodeMetrics.NONE);
    }

    public NodeGroups(
            NodeConfig config,
            LogLimits logLimits,
            ReplicatedLogs logs,
            BatchTransport transport,
            GroupMachine.Factory metaMachine,
            GroupMachine.Factory dataMachine,
            BiConsumer<GroupId, String> onBroken,
            NodeMetrics metrics) {
        this.config = config;
        this.metrics = metrics;
        this.logLimits = logLimits;
        this.logs = logs;
        this.transport = transport;
        this.peers = new PeerRpc(transport);
        this.memory = new MemoryAdmission(config, peers, Ticker.system());
        this.peerDamage = new PeerDamage(peers, Ticker.system(), this::damagedGroups);
        this.metaMachine = metaMachine;
        this.dataMachine = dataMachine;
        this.onBroken = onBroken;
        this.layout = new GroupLayout(
                config.members().stream().map(NodeConfig.Member::node).toList());
        layout.groups().forEach(group -> groups.put(group, new Group(group)));
    }

    @Override
    public void start() {
        DiskSpace disk = new DiskSpace(config.directory());
        diskSpace = disk;
        onDisk(config.node(), disk.isFull());
        logs.lookUpDisksWith(DiskIdExchange.serve(config, peers));
        logs.start();
        checkpointer.start();
        for (GroupId group : layout.groupsOf(config.node())) {
            group(group).replica.start();
        }
        pump.start(groups.values().stream().map(group -> group.origin).toList(), this::turn);
    }

    /// The threads that the groups cannot do without, beside their loops.
    public Stream<Worker> workers() {
        Stream<Worker> proposers = groups.values().stream()
                .flatMap(group -> Stream.ofNullable(group.replica.loop()))
                .flatMap(GroupLoop::workers);
        return Stream.of(Stream.of(pump.worker(), checkpointer.worker()), logs.workers().stream(), proposers)
                .flatMap(Function.identity());
    }

    @Override
    public void close() {
        groups.values().forEach(group -> group.replica.stopRecovery());
        handLeadershipsOver();
        pump.stop();
        groups.values().forEach(group -> group.replica.abandonHeldEntries());
        TimedStep.run("closing the logs", CLOSE_LOGS_MAX, logs::close);
        List<TimedStep> loops = groups.values().stream()
                .map(group -> TimedStep.start("closing group " + group.id, () -> group.replica.close(CLOSE_LOOPS_MAX)))
                .toList();
        loops.forEach(loop -> loop.await(CLOSE_LOOPS_MAX));
        checkpointer.close();
    }

    @Override
    public FeatureLevel features() {
        return features;
    }

    public NodeMetrics metrics() {
        return metrics;
    }

    @Override
    public PeerRpc peers() {
        return peers;
    }

    @Override
    public CompletableFuture<byte[]> askReplica(GroupId group, int node, byte[] request) {
        String method = LocalReplica.method(group);
        return node == config.node() ? peers.onCall(node, method, request) : peers.call(node, method, request);
    }

    /// Whether a node is known to have a damaged or stopped replica of a replicated group. The answer for another node
    /// is the one it gave to an earlier call.
    public boolean isDamaged(int node) {
        return node == config.node() ? !damagedGroups().isEmpty() : peerDamage.hasKnownDamage(node);
    }

    private List<GroupId> damagedGroups() {
        return groups.values().stream()
                .filter(group -> (group.replica.health().isDamaged() || group.replica.isStopped())
                        && !group.peers().isEmpty())
                .map(group -> group.id)
                .toList();
    }

    @Override
    public List<GroupId> groups() {
        return layout.groups();
    }

    @Override
    public List<Integer> members(GroupId group) {
        return layout.members(group);
    }

    @Override
    public List<GroupStatus> status() {
        return groups.values().stream()
                .map(Group::status)
                .filter(java.util.Objects::nonNull)
                .toList();
    }

    /// Where the replicas of a group are that this node has a part in.
    public ReplicatedLog.Status logStatus(GroupId group) {
        ReplicatedLog own = group(group).replica.log();
        return own == null ? new ReplicatedLog.Status(0, 0, -1, -1, -1, List.of()) : own.status();
    }

    @Override
    public int leader(GroupId group) {
        return group(group).leader();
    }

    @Override
    public void propose(GroupId group, PartitionCommand command, OutcomeHandler handler) {
        propose(group, command, true, handler);
    }

    /// As [#propose].
    ///
    /// @param lasting false when the command may be lost in a power cut: a message of a memory stream
    public void propose(GroupId group, PartitionCommand command, boolean lasting, OutcomeHandler handler) {
        Origin origin = group(group).origin;
        if (isFull(handler)) {
            return;
        }
        if (!LargeCommands.needsParts(command)) {
            origin.propose(command, lasting, handler);
            return;
        }
        JetStreamError refusal = LargeCommands.refusal(command, features);
        if (refusal == null) {
            origin.proposeAll(LargeCommands.parts(command, config.node()), handler);
        } else {
            pump.execute(now -> handler.onOutcome(new Outcome.Refused(refusal)));
        }
    }

    @Override
    public void proposeRaw(GroupId group, byte[] command, OutcomeHandler handler) {
        if (!isFull(handler)) {
            group(group).origin.proposeRaw(command, handler);
        }
    }

    private boolean isFull(OutcomeHandler handler) {
        if (waitingBytes.get() < WAITING_BYTES_MAX) {
            return false;
        }
        pump.execute(now -> handler.onOutcome(new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES)));
        return true;
    }

    /// Whether so much waits, or waits so long for leaders that are there, that publishers should be slower: what
    /// waits longer than 4 s would be given up.
    public boolean isCongested() {
        return waitingBytes.get() > CONGESTED_BYTES || slow;
    }

    /// Counts bytes that wait outside the origins as if they were in them; negative when they leave.
    public void addWaitingBytes(long bytes) {
        waitingBytes.addAndGet(bytes);
    }

    /// Runs `then` once: at once while nothing is congested, else when it is well over.
    public void whenNotCongested(Runnable then) {
        if (!isCongested()) {
            then.run();
            return;
        }
        resumes.add(then);
        pump.wake();
    }

    private void resume() {
        long now = System.nanoTime();
        long oldest = 0;
        for (Group group : groups.values()) {
            oldest = Math.max(oldest, group.origin.oldestAge(now));
        }
        slow = oldest > (slow ? SLOW_NANOS / 2 : SLOW_NANOS);
        while (!slow && waitingBytes.get() <= CONGESTED_BYTES / 2) {
            Runnable next = resumes.poll();
            if (next == null) {
                return;
            }
            next.run();
        }
    }

    @Override
    public void request(GroupId group, GroupRequest request) {
        group(group).request(request, 0);
    }

    @Override
    public void onRequest(int fromNode, GroupId group, GroupRequest request) {
        group(group).request(request, fromNode);
    }

    @Override
    public void onBatch(int fromNode, Batch batch, Consumer<BatchReply> reply) {
        group(batch.group()).offer(batch, reply);
    }

    @Override
    public void onBatchReply(int fromNode, BatchReply reply) {
        Group group = group(reply.group());
        if (reply.kind() == BatchReply.Kind.NOT_LEADER) {
            group.hint((int) reply.value(), 0, fromNode);
        }
        pump.execute(now -> group.origin.onReply(reply, now));
    }

    @Override
    public void onLeaderHint(GroupId group, long term, int leader) {
        group(group).hint(leader, term, 0);
        pump.wake();
    }

    @Override
    public void onLinkUp(int node) {
        room.setAway(node, false);
        groups.values().forEach(group -> group.pause.onLinkUp(node));
        pump.execute(now -> groups.values().forEach(group -> group.origin.resend(now)));
    }

    @Override
    public void onLinkDown(int node) {
        room.setAway(node, true);
        groups.values().forEach(group -> group.linkDown(node));
        pump.execute(now -> groups.values().forEach(group -> group.origin.resend(now)));
    }

    @Override
    public void onLeaderChange(LeaderListener listener) {
        leaderListeners.add(listener);
        groups.values().forEach(group -> {
            if (group.replica.log() != null) {
                listener.onLeader(group.id, group.toldTerm, group.toldLeader);
            }
        });
    }

    @Override
    public void onDisk(int node, boolean full) {
        boolean before = room.isFull(node);
        room.set(node, full);
        if (node == config.node() && before != full) {
            diskListeners.forEach(listener -> listener.accept(full));
        }
    }

    @Override
    public boolean isDiskFull(int node) {
        return room.isFull(node);
    }

    @Override
    public boolean hasRoom(GroupId group) {
        return room.isEverywhere() || room.isThere(layout.members(group), leader(group));
    }

    @Override
    public MemoryAdmission memory() {
        return memory;
    }

    /// The error for a message to a group that takes none for lack of memory; null when it takes some.
    public @Nullable JetStreamError tryRefuseForMemory(GroupId group) {
        return memory.isUnderPressure() ? memory.tryRefuse(layout.members(group)) : null;
    }

    @Override
    public void onOwnDisk(Consumer<Boolean> listener) {
        diskListeners.add(listener);
        listener.accept(room.isFull(config.node()));
    }

    /// At each turn of the pump: leaders that went away without a word, and requests that wait.
    private void turn() {
        DiskSpace disk = diskSpace;
        if (disk != null && disk.changed(System.nanoTime())) {
            onDisk(config.node(), disk.isFull());
        }
        memory.turn();
        groups.values().forEach(Group::turn);
        resume();
    }

    private Group group(GroupId id) {
        Group group = groups.get(id);
        if (group == null) {
            throw new IllegalArgumentException("group " + id + " is not one of " + groups.keySet());
        }
        return group;
    }

    private void handLeadershipsOver() {
        List<TimedStep> transfers = new ArrayList<>();
        for (Group group : groups.values()) {
            ReplicatedLog log = group.replica.log();
            if (log != null && layout.members(group.id).size() > 1 && log.leader() == config.node()) {
                transfers.add(TimedStep.start(
                        "transferring leadership of group " + group.id,
                        () -> log.transferLeadership(0, TRANSFER_MAX.toMillis())));
            }
        }
        // A little more than a transfer gives itself: where all nodes stop at once, nobody is there to take over.
        transfers.forEach(transfer -> transfer.await(TRANSFER_MAX.plusMillis(500)));
    }

    /// One group of the cluster as this node knows it.
    private final class Group implements LocalReplica.Host {
        private final GroupId id;
        private final Origin origin;
        private final ParkedRequests parked = new ParkedRequests();

        private final LocalReplica replica;
        private final DamageHandover damageHandover = new DamageHandover();

        /// What other nodes told, for groups that this node has no part in or whose leader it does not know.
        private volatile int hintedLeader;

        private volatile long hintedTerm;

        private volatile int toldLeader;
        private volatile long toldTerm;
        private final LeaderPause pause = new LeaderPause();

        /// When leadership was last offered to a node with room. Confined to the pump.
        private long leftTicks = System.nanoTime() - LEAVE_NANOS;

        Group(GroupId id) {
            this.id = id;
            GroupMachine.Factory factory = id.equals(GroupId.META) ? metaMachine : dataMachine;
            this.replica = new LocalReplica(id, config, layout.members(id), factory, logs, peers, checkpointer, this);
            this.origin = new Origin(
                    id,
                    config.node(),
                    this::leader,
                    this::send,
                    System::nanoTime,
                    WallClock.system(),
                    waitingBytes,
                    pump::wake,
                    produceLatency());
        }

        private LongConsumer produceLatency() {
            String durability = layout.members(id).size() > 1 ? "quorum" : "leader";
            return id.equals(GroupId.META)
                    ? _ -> {}
                    : metrics.recorder(NodeMeter.PRODUCE_LATENCY, "durability", durability);
        }

        @Override
        public NodeMetrics metrics() {
            return metrics;
        }

        @Override
        public LogRetention newLogRetention() {
            return new LogRetention(logLimits, () -> DiskReserve.freeBytes(config.directory()));
        }

        @Override
        public boolean isDiskFull() {
            // The disk limit must not keep a replica from recovering.
            DiskSpace disk = diskSpace;
            return disk != null && disk.isVolumeFull();
        }

        @Override
        public int leader() {
            ReplicatedLog own = replica.log();
            GroupLoop running = replica.loop();
            if (own == null || running == null || running.isBroken()) {
                return hintedLeader;
            }
            int known = own.leader();
            return known != 0 ? known : hintedTerm > own.term() ? hintedLeader : 0;
        }

        /// @param term 0 when it is not known, as in a refusal
        synchronized void hint(int leader, long term, int from) {
            if (term == 0) {
                if (leader != 0) {
                    hintedLeader = leader;
                } else if (hintedLeader == from) {
                    hintedLeader = 0;
                }
                return;
            }
            if (term > hintedTerm || (term == hintedTerm && leader != 0)) {
                hintedTerm = term;
                hintedLeader = leader;
            }
        }

        synchronized void linkDown(int node) {
            pause.onLinkDown(node, System.nanoTime());
            if (hintedLeader == node) {
                hintedLeader = 0;
            }
        }

        void offer(Batch batch, Consumer<BatchReply> reply) {
            GroupLoop own = replica.loop();
            if (own == null) {
                reply.accept(BatchReply.of(batch, BatchReply.Kind.NOT_LEADER, hintedLeader));
            } else {
                int count = batch.count();
                own.offerBatch(batch, answer -> reply.accept(explained(answer, count)));
            }
        }

        private BatchReply explained(BatchReply reply, int count) {
            return memory.isUnderPressure() && hasRoom() ? memory.explain(reply, count, layout.members(id)) : reply;
        }

        @Override
        public MemoryPressure memoryPressure() {
            return memory.isUnderPressure() ? memory.pressure(layout.members(id)) : MemoryPressure.NONE;
        }

        @Override
        public void onHeapChanged(long bytes) {
            memory.onHeapChanged(bytes);
        }

        private boolean send(int node, Batch batch) {
            if (node != config.node()) {
                return transport.sendBatch(node, batch);
            }
            offer(batch, reply -> pump.execute(now -> origin.onReply(reply, now)));
            return true;
        }

        void request(GroupRequest request, int fromNode) {
            parked.offer(request, fromNode, System.nanoTime(), this::trySend);
        }

        private boolean trySend(GroupRequest request, int notTo) {
            GroupLoop own = replica.loop();
            if (own != null && own.isLeader()) {
                return own.offerRequest(request);
            }
            int leader = leader();
            boolean elsewhere = leader != 0 && leader != config.node() && leader != notTo;
            return elsewhere && transport.sendRequest(leader, id, request);
        }

        void turn() {
            leaveToOneWithRoom();
            checkDamage();
            replica.maintain(System.nanoTime());
            if (!parked.isEmpty()) {
                parked.retry(System.nanoTime(), this::trySend);
            }
            ReplicatedLog own = replica.log();
            if (own != null) {
                tell(own.leader(), own.term());
            }
        }

        @Override
        public void onLeaderChanged(GroupId group, int node, long term) {
            tell(node, term);
            pump.wake();
        }

        private void tell(int leader, long term) {
            synchronized (this) {
                if ((leader == toldLeader && term == toldTerm) || term < toldTerm) {
                    return;
                }
                toldLeader = leader;
                toldTerm = term;
            }
            pause.onLeader(leader, term, System.nanoTime());
            leaderListeners.forEach(listener -> listener.onLeader(id, term, leader));
        }

        @Override
        public void onPassedOn(GroupRequest request) {
            // Not at once: this node may not have noticed yet that it leads no more.
            parked.offer(request, 0, System.nanoTime(), (one, notTo) -> false);
        }

        @Override
        public boolean hasRoom() {
            return room.isEverywhere() || room.isThere(layout.members(id), config.node());
        }

        @Override
        public long spareDiskBytes() {
            DiskSpace disk = diskSpace;
            return disk == null ? Long.MAX_VALUE : disk.spareBytes();
        }

        private void checkDamage() {
            GroupLoop own = replica.loop();
            if (own == null) {
                return;
            }
            long now = System.nanoTime();
            // Raft's view: a replica whose entries are held is elected without ever becoming ready.
            boolean leadsDamaged = replica.health().isDamaged() && leader() == config.node();
            int successor = damageHandover.successor(
                    now,
                    leadsDamaged,
                    leadsDamaged ? peers() : List.of(),
                    node -> peerDamage.isKnownIntact(node, id) && !room.isFull(node));
            if (successor != 0) {
                LOG.warn("[group {}] this replica is damaged; transferring leadership to node {}", id, successor);
                own.handOver(successor, done -> {});
            }
        }

        /// While others have room, the group goes on without this node's.
        private void leaveToOneWithRoom() {
            GroupLoop own = replica.loop();
            long now = System.nanoTime();
            if (!room.isFull(config.node()) || own == null || !own.isLeader() || now - leftTicks < LEAVE_NANOS) {
                return;
            }
            int heir = room.heir(layout.members(id));
            if (heir != 0) {
                leftTicks = now;
                own.handOver(heir, done -> {});
            }
        }

        @Override
        public void onBroken(GroupId group, String reason) {
            replica.onStopped(reason);
            onBroken.accept(group, reason);
        }

        @Override
        public List<Integer> peers() {
            return layout.members(id).stream()
                    .filter(node -> node != config.node())
                    .toList();
        }

        @Override
        public CompletableFuture<byte[]> askReplica(int node, byte[] request) {
            return NodeGroups.this.askReplica(id, node, request);
        }

        @Override
        public FeatureLevel features() {
            return features;
        }

        @Override
        public ReplicaHealth health() {
            return replica.health();
        }

        @Override
        public void onSnapshotNeeded(String reason) {
            replica.onSnapshotNeeded(reason);
        }

        @Nullable
        GroupStatus status() {
            ReplicatedLog own = replica.log();
            if (own == null && !layout.members(id).contains(config.node())) {
                return null;
            }
            String broken = replica.stoppedReason();
            String stopped = own == null && broken.isEmpty() ? "the replica is opening" : broken;
            ReplicatedLog.Status status = own == null
                    ? new ReplicatedLog.Status(hintedLeader, hintedTerm, -1, -1, -1, List.of())
                    : own.status();
            Map<Integer, Long> lags = new LinkedHashMap<>();
            for (ReplicatedLog.Follower follower : status.followers()) {
                lags.put(follower.node(), Math.max(0, status.lastIndex() - follower.matchIndex()));
            }
            long applied = replica.appliedIndex();
            return new GroupStatus(
                    id,
                    status.leader(),
                    status.term(),
                    status.commitIndex(),
                    status.leaderCommitIndex(),
                    applied,
                    lags,
                    pause.millis(),
                    stopped,
                    replica.health().status());
        }
    }
}
