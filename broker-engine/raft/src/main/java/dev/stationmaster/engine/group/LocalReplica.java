package dev.stationmaster.engine.group;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.image.UnsupportedFormatException;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogGapException;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.replication.ReplicatedLogs;
import dev.stationmaster.engine.replication.ReplicationException;
import dev.stationmaster.engine.storage.GroupDirectories;
import dev.stationmaster.engine.storage.PinnedFiles;
import dev.stationmaster.engine.storage.StagedFiles;
import dev.stationmaster.metadata.DurableFiles;
import dev.stationmaster.metadata.OwnedDirectory;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The life cycle of this node's replica of one group: its loop and its log are opened, closed and opened again.
/// Thread-safe. Where the node is no member of the group, it is never started.
final class LocalReplica implements ReplicaRecovery.Replica {
    private static final Logger LOG = LoggerFactory.getLogger(LocalReplica.class);

    private final GroupId id;
    private final NodeConfig config;
    private final GroupMachine.Factory factory;
    private final ReplicatedLogs logs;
    private final PeerRpc peers;
    private final Checkpointer checkpointer;
    private final Host host;
    private final ReplicaHealth health;
    private final OwnedDirectory directory;
    private final StagedFiles staged;
    private final SnapshotSource snapshots;
    private final ReplicaRecovery recovery;
    private final CheckpointScrub checkpointScrub;
    private final DivergedCopies divergedCopies;
    private final DivergenceCheck divergenceCheck;

    /// Both null while the replica is closed.
    private volatile @Nullable ReplicatedLog log;

    private volatile @Nullable GroupLoop loop;

    /// Why the replica has stopped; empty while it runs.
    private volatile String broken = "";

    /// The group as the node knows it.
    interface Host extends LoopListener {
        int leader();

        boolean isDiskFull();

        GroupReplicas replicas();

        /// Whether the cluster has no other node.
        boolean isOnlyNode();
    }

    LocalReplica(
            GroupId id,
            NodeConfig config,
            GroupMachine.Factory factory,
            ReplicatedLogs logs,
            PeerRpc peers,
            Checkpointer checkpointer,
            Host host) {
        this.id = id;
        this.health = new ReplicaHealth(host.idle()::onActivity);
        this.config = config;
        this.factory = factory;
        this.logs = logs;
        this.peers = peers;
        this.checkpointer = checkpointer;
        this.host = host;
        this.directory = GroupDirectories.of(config.directory(), id.name());
        this.staged = new StagedFiles(directory);
        this.snapshots = new SnapshotSource(id, directory, logs, health, () -> loop);
        this.divergedCopies = new DivergedCopies(id, config.directory(), directory.path(), health);
        this.divergenceCheck = new DivergenceCheck(id, peers, this, host.idle());
        this.recovery = new ReplicaRecovery(id, this, health, peers, logs, staged, divergedCopies);
        this.checkpointScrub = new CheckpointScrub(
                directory.path(), health, checkpointer, config.timeouts().scrubInterval());
    }

    /// The [PeerRpc] method of [GroupLoop#answerReplica].
    static String method(GroupId group) {
        return "replica/" + group.name();
    }

    @Nullable
    ReplicatedLog log() {
        return log;
    }

    @Nullable
    GroupLoop loop() {
        return loop;
    }

    ReplicaHealth health() {
        return health;
    }

    /// Empty while the replica runs.
    String stoppedReason() {
        return broken;
    }

    void onStopped(String reason) {
        broken = reason;
        recovery.start();
    }

    void onSnapshotNeeded(String reason) {
        if (!host.peers().isEmpty() && health.onSnapshotNeeded(reason)) {
            LOG.warn("[group {}] this replica needs a snapshot: {}", id, reason);
            recovery.start();
        }
    }

    /// Hands the group's current members to the log.
    synchronized void updateMembers() {
        ReplicatedLog open = log;
        if (open != null) {
            GroupReplicas replicas = host.replicas();
            open.setMembers(replicas.members(), replicas.leaving());
        }
    }

    /// Closes the replica for good, without a checkpoint. Afterwards nothing uses its files.
    void remove() throws InterruptedException {
        recovery.closeAndWait();
        broken = "the replica was removed";
        shutDown(broken);
    }

    /// Periodic work. Called from one thread.
    void maintain(long nowNanos) {
        snapshots.expire(nowNanos);
        divergenceCheck.turn(nowNanos);
        divergedCopies.turn(nowNanos);
        GroupLoop running = loop;
        if (running != null) {
            checkpointScrub.turn(running, nowNanos);
        }
    }

    /// From now on the replica is not reopened.
    void stopRecovery() {
        recovery.close();
    }

    /// In a cluster, a replica whose files cannot be restored does not keep the node from starting.
    void start() {
        snapshots.serve(peers);
        divergenceCheck.serve();
        divergedCopies.refresh();
        try {
            PinnedFiles.releaseAll(directory);
            staged.discard();
        } catch (IOException e) {
            throw new ReplicationException("cannot delete the incomplete snapshot next to " + directory, e);
        }
        try {
            open();
        } catch (UnrestorableReplicaException e) {
            if (host.isOnlyNode()) {
                throw e;
            }
            LOG.error("[group {}] this replica cannot be restored: {}", id, e.getMessage());
            host.onBroken(id, String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void reopen() {
        broken = "";
        try {
            open();
            LOG.info("[group {}] Reopened this replica at entry {}", id, appliedIndex());
        } catch (RuntimeException | OutOfMemoryError e) {
            broken = String.valueOf(e.getMessage());
            throw e;
        }
    }

    private void open() {
        try {
            staged.finishInstallation();
            DurableFiles.createDirectories(directory.path());
        } catch (IOException e) {
            throw new ReplicationException("cannot create directory " + directory, e);
        }
        GroupReplicas replicas = host.replicas();
        // The meta group gains members while it runs.
        boolean groupOfOne = replicas.holders().size() == 1 && !id.equals(GroupId.META);
        GroupLoop opened = new GroupLoop(
                id, config.node(), groupOfOne, directory, factory, checkpointer, host, GroupRuntime.SYSTEM);
        try {
            opened.restore();
        } catch (RuntimeException e) {
            throw UnsupportedFormatException.find(e).isPresent() ? e : unrestorable(e);
        }
        opened.startThread();
        loop = opened;
        peers.register(method(id), (_, request) -> opened.answerReplica(request));
        try {
            ReplicatedLog openedLog = logs.open(id, replicas.members(), opened);
            log = openedLog;
            updateMembers();
            opened.attach(openedLog);
        } catch (LogGapException e) {
            throw unrestorable(e);
        }
    }

    private UnrestorableReplicaException unrestorable(RuntimeException cause) {
        onSnapshotNeeded(String.valueOf(cause.getMessage()));
        return new UnrestorableReplicaException(cause);
    }

    @Override
    public void shutDown(String reason) throws InterruptedException {
        ReplicatedLog openLog = log;
        GroupLoop running = loop;
        if (broken.isEmpty()) {
            if (openLog != null) {
                openLog.transferLeadership(0, NodeGroups.TRANSFER_MAX.toMillis());
            }
            broken = reason;
        }
        abandonHeldEntries();
        log = null;
        loop = null;
        logs.close(id);
        if (running != null) {
            running.abort();
            checkpointer.awaitSubmitted();
        }
    }

    @Override
    public CompletableFuture<Long> checkpoint() {
        GroupLoop running = loop;
        return running == null || running.isBroken()
                ? CompletableFuture.completedFuture(-1L)
                : running.withNextCheckpoint(index -> index);
    }

    @Override
    public boolean isStopped() {
        return !broken.isEmpty();
    }

    @Override
    public boolean isDiskFull() {
        return host.isDiskFull();
    }

    @Override
    public long appliedIndex() {
        GroupLoop running = loop;
        return running == null ? -1 : running.appliedPosition().index();
    }

    @Override
    public List<Integer> sources() {
        int leader = host.leader();
        return host.peers().stream()
                .sorted(Comparator.comparing(node -> node != leader))
                .toList();
    }

    @Override
    public void onSnapshotActivity() {
        GroupLoop running = loop;
        if (running != null) {
            running.onSnapshotActivity();
        }
    }

    void abandonHeldEntries() {
        GroupLoop running = loop;
        if (running != null) {
            running.abandonHeldEntries();
        }
    }

    void close(Duration timeout) {
        GroupLoop running = loop;
        if (running != null) {
            running.close(timeout.toMillis());
        }
    }
}
