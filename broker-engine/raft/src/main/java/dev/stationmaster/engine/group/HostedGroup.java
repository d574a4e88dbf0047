package dev.stationmaster.engine.group;

import dev.stationmaster.engine.DiskReserve;
import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.metrics.NodeMeter;
import dev.stationmaster.engine.metrics.NodeMetrics;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.origin.Origin;
import dev.stationmaster.engine.origin.OriginPump;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogProblem;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.time.WallClock;
import dev.stationmaster.engine.worker.IdleDetector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One Raft group of the cluster as this node knows it: its leader, this node's origin for it, and this node's replica
/// if it has one. Thread-safe.
final class HostedGroup implements LocalReplica.Host {
    private static final Logger LOG = LoggerFactory.getLogger(HostedGroup.class);

    /// Between two tries to hand a group's leadership to a node with room on its disk.
    private static final long LEAVE_NANOS = 5_000_000_000L;

    private final GroupId id;
    private final GroupServices node;
    private final NodeConfig config;
    private final OriginPump pump;
    private final DiskRoom room;
    private final MemoryAdmission memory;
    private final Origin origin;
    private final ParkedRequests parked = new ParkedRequests();

    private volatile GroupReplicas replicas;

    /// Replaced by one that is not started when this node leaves the group.
    private volatile LocalReplica replica;

    /// Whether the replica was started.
    private volatile boolean held;

    private final DamageHandover damageHandover = new DamageHandover();
    private final DamageHandover clockHandover = new DamageHandover();

    /// What other nodes told, for groups that this node has no part in or whose leader it does not know.
    private volatile int hintedLeader;

    private volatile long hintedTerm;

    private volatile int toldLeader;
    private volatile long toldTerm;
    private final LeaderPause pause = new LeaderPause();

    /// When leadership was last offered to a node with room. Confined to the pump.
    private long leftTicks = System.nanoTime() - LEAVE_NANOS;

    HostedGroup(GroupId id, GroupReplicas replicas, GroupServices node) {
        this.id = id;
        this.replicas = replicas;
        this.node = node;
        this.config = node.config();
        this.pump = node.pump();
        this.room = node.room();
        this.memory = node.memory();
        this.replica = newReplica();
        this.origin = new Origin(
                id,
                config.node(),
                this::leader,
                this::send,
                System::nanoTime,
                WallClock.system(),
                node.waitingBytes(),
                () -> pump.sendOrWake(origin()),
                produceLatency());
    }

    private LocalReplica newReplica() {
        GroupMachine.Factory factory = id.equals(GroupId.META) ? node.metaMachine() : node.dataMachine();
        return new LocalReplica(id, config, factory, node.logs(), node.peers(), node.checkpointer(), this);
    }

    GroupId id() {
        return id;
    }

    Origin origin() {
        return origin;
    }

    LocalReplica replica() {
        return replica;
    }

    @Override
    public GroupReplicas replicas() {
        return replicas;
    }

    @Override
    public boolean isOnlyNode() {
        return node.nodes().get().size() == 1;
    }

    List<Integer> members() {
        return replicas.members();
    }

    void setReplicas(GroupReplicas next) {
        replicas = next;
        replica.updateMembers();
    }

    /// Does nothing if the replica is open.
    void openReplica() {
        if (held) {
            return;
        }
        held = true;
        replica.start();
    }

    /// Closes the replica for good, so that its files can be deleted.
    void closeReplica() throws InterruptedException {
        if (held) {
            replica.remove();
            replica = newReplica();
            held = false;
            forgetAnnouncedLeader();
        }
    }

    /// The next replica starts with an empty log, from the first term.
    private synchronized void forgetAnnouncedLeader() {
        toldLeader = 0;
        toldTerm = 0;
    }

    /// Whether this node is a member and has yet to apply a Raft configuration of exactly the members.
    boolean isChanging() {
        ReplicatedLog own = replica.log();
        List<Integer> members = members();
        if (own == null) {
            return replicas.holders().contains(config.node());
        }
        return members.contains(config.node()) && !own.voters().equals(new ReplicatedLog.Voters(members, true));
    }

    void onLinkUp(int peer) {
        pause.onLinkUp(peer);
    }

    void replayLeader(GroupHost.LeaderListener listener) {
        if (replica.log() != null) {
            listener.onLeader(id, toldTerm, toldLeader);
        }
    }

    private LongConsumer produceLatency() {
        String durability = replicas.holders().size() > 1 ? "quorum" : "leader";
        return id.equals(GroupId.META)
                ? _ -> {}
                : metrics().recorder(NodeMeter.PRODUCE_LATENCY, "durability", durability);
    }

    @Override
    public NodeMetrics metrics() {
        return node.metrics();
    }

    @Override
    public LogRetention newLogRetention() {
        return new LogRetention(node.logLimits(), () -> DiskReserve.freeBytes(config.directory()));
    }

    @Override
    public boolean isDiskFull() {
        // The disk limit must not keep a replica from recovering.
        DiskSpace disk = node.diskSpace().get();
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
        if (known != config.node() && replicas.leaving().contains(config.node())) {
            // The leader no longer informs a replica that it has removed.
            return hintedLeader;
        }
        if (known != 0) {
            return known;
        }
        // A replica that cannot store a term, or accepts no leader yet, learns of the leader only from other nodes.
        boolean followsHint = hintedTerm > own.term()
                || (hintedLeader != config.node() && own.problem().isPresent());
        return followsHint ? hintedLeader : 0;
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
        // A group of one has one sender, so its hints arrive in order. Its terms restart when the disk is replaced.
        if (replicas.holders().size() == 1 || term > hintedTerm || (term == hintedTerm && leader != 0)) {
            hintedTerm = term;
            hintedLeader = leader;
        }
    }

    synchronized void linkDown(int peer) {
        pause.onLinkDown(peer, System.nanoTime());
        ReplicatedLog own = replica.log();
        if (own != null) {
            own.onLinkDown(peer);
        }
        if (hintedLeader == peer) {
            hintedLeader = 0;
        }
        if (hintedLeader == 0 && replicas.holders().contains(peer)) {
            // Terms are comparable only within one log, and the member may return with another.
            hintedTerm = 0;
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
        return memory.isUnderPressure() && hasRoom() ? memory.explain(reply, count, members()) : reply;
    }

    @Override
    public MemoryPressure memoryPressure() {
        return memory.isUnderPressure() ? memory.pressure(members()) : MemoryPressure.NONE;
    }

    @Override
    public void onHeapChanged(long bytes) {
        memory.onHeapChanged(bytes);
    }

    private boolean send(int to, Batch batch) {
        if (to != config.node()) {
            return node.transport().sendBatch(to, batch);
        }
        offer(batch, reply -> pump.execute(now -> origin.onReply(reply, now)));
        return true;
    }

    void request(GroupRequest request, int fromNode) {
        if (parked.isEmpty() && trySend(request, fromNode)) {
            return;
        }
        parked.offer(request, fromNode, System.nanoTime(), this::trySend);
        if (!parked.isEmpty()) {
            idle().onActivity();
        }
    }

    private boolean trySend(GroupRequest request, int notTo) {
        GroupLoop own = replica.loop();
        if (own != null && own.isLeader()) {
            return own.offerRequest(request);
        }
        int leader = leader();
        boolean elsewhere = leader != 0 && leader != config.node() && leader != notTo;
        return elsewhere && node.transport().sendRequest(leader, id, request);
    }

    @Override
    public IdleDetector idle() {
        return node.idle();
    }

    /// Whether this node has nothing to retry or repair in the group, and its replica, if any, has a leader.
    boolean isSettled() {
        return (!held || leader() != 0)
                && parked.isEmpty()
                && replicas.joining().isEmpty()
                && replicas.leaving().isEmpty()
                && !replica.health().isDamaged()
                && !replica.isStopped();
    }

    void turn() {
        leaveToOneWithRoom();
        checkDamage();
        checkClock();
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
    public void onLeaderChanged(GroupId group, int leader, long term) {
        tell(leader, term);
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
        idle().onActivity();
        node.onLeader().onLeader(id, term, leader);
    }

    @Override
    public void onPassedOn(GroupRequest request) {
        // Not at once: this node may not have noticed yet that it leads no more.
        parked.offer(request, 0, System.nanoTime(), (one, notTo) -> false);
        idle().onActivity();
    }

    @Override
    public boolean hasRoom() {
        return room.isEverywhere() || room.isThere(members(), config.node());
    }

    @Override
    public boolean hasReserve() {
        return room.hasReserve(members(), config.node()) && memory.hasReserve(members());
    }

    @Override
    public long spareDiskBytes() {
        DiskSpace disk = node.diskSpace().get();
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
                peer -> node.peerDamage().isKnownIntact(peer, id) && !room.isFull(peer));
        if (successor != 0) {
            LOG.warn("[group {}] this replica is damaged; transferring leadership to node {}", id, successor);
            own.handOver(successor, done -> {});
        }
    }

    private void checkClock() {
        GroupLoop own = replica.loop();
        if (own == null) {
            return;
        }
        boolean unfit = !node.clock().agrees() && own.isLeader();
        int successor = clockHandover.successor(
                System.nanoTime(),
                unfit,
                unfit ? peers() : List.of(),
                peer -> node.clock().isKnownToAgree(peer)
                        && node.peerDamage().isKnownIntact(peer, id)
                        && !room.isFull(peer));
        if (successor != 0) {
            LOG.warn(
                    "[group {}] No majority agrees with this node's clock; transferring leadership to node {}",
                    id,
                    successor);
            own.handOver(successor, _ -> {});
        }
    }

    @Override
    public ClusterClock clock(GroupRuntime runtime) {
        return node.clock();
    }

    /// While others have room, the group goes on without this node's.
    private void leaveToOneWithRoom() {
        GroupLoop own = replica.loop();
        long now = System.nanoTime();
        if (!room.isFull(config.node()) || own == null || !own.isLeader() || now - leftTicks < LEAVE_NANOS) {
            return;
        }
        int heir = room.heir(members());
        if (heir != 0) {
            leftTicks = now;
            own.handOver(heir, done -> {});
        }
    }

    @Override
    public void onBroken(GroupId group, String reason) {
        replica.onStopped(reason);
        idle().onActivity();
        node.onBroken().accept(group, reason);
    }

    @Override
    public List<Integer> peers() {
        return members().stream().filter(member -> member != config.node()).toList();
    }

    @Override
    public CompletableFuture<byte[]> askReplica(int peer, byte[] request) {
        return node.askReplica(id, peer, request);
    }

    @Override
    public FeatureLevel features() {
        return node.features();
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
        if (own == null && !members().contains(config.node())) {
            return null;
        }
        String broken = replica.stoppedReason();
        String stopped = own == null && broken.isEmpty() ? "the replica is opening" : broken;
        ReplicatedLog.Status status =
                own == null ? new ReplicatedLog.Status(hintedLeader, hintedTerm, -1, -1, -1, List.of()) : own.status();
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
                replica.health().status(),
                logProblem());
    }

    Optional<LogProblem> logProblem() {
        ReplicatedLog own = replica.log();
        return own == null ? Optional.empty() : own.problem();
    }
}
