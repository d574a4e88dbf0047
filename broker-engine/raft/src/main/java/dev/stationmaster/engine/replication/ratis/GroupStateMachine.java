package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hands what Ratis commits to the group's [LogReplica]. Runs on Ratis's threads and throws nothing: Ratis closes the
/// whole server when apply throws, and skips an entry whose future fails.
///
/// Our checkpoints are what Ratis calls snapshots, but it never takes, sends or installs one: `takeSnapshot` names the
/// last durable checkpoint, and the log is purged by [RatisLog#forgetUpTo]. A replica that needs a snapshot copies it
/// by
/// itself, and is then opened again.
final class GroupStateMachine extends BaseStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(GroupStateMachine.class);
    private static final long REMOVAL_SECONDS_MAX = 5;

    private final String group;
    private final RaftNames names;
    private final LogReplica replica;
    private final Checkpoints checkpoints = new Checkpoints();
    private final RaftFiles files;
    private final HighWaterMark mark;
    private final ReplicaGuard guard;
    private final LeaderLease lease;
    private final ElectionBackoff.Votes votes;
    private final LogDirectorySync directorySync;
    private final ReadWriteLock purgeLock = new ReentrantReadWriteLock();

    /// When the lease of the previous leader has ended, on the monotonic clock.
    private volatile long takeoverNanos;

    private volatile long failedSenderTerm = -1;
    private volatile boolean failed;
    private volatile boolean closing;
    private volatile boolean leaving;
    private volatile @Nullable RaftStorage raftStorage;
    private volatile Runnable beforeLogCloses = () -> {};

    /// What protects one replica beyond Ratis.
    record Safeguards(HighWaterMark mark, ReplicaGuard guard, LeaderLease lease, ElectionBackoff.Votes votes) {}

    GroupStateMachine(RaftFiles files, RaftNames names, LogReplica replica, Safeguards safeguards) {
        this.group = files.group().name();
        this.names = names;
        this.replica = replica;
        this.files = files;
        this.mark = safeguards.mark();
        this.guard = safeguards.guard();
        this.lease = safeguards.lease();
        this.votes = safeguards.votes();
        this.directorySync = new LogDirectorySync(files.logDirectory());
    }

    static GroupStateMachine of(RaftServer.Division division) {
        return (GroupStateMachine) division.getStateMachine();
    }

    RaftFiles files() {
        return files;
    }

    LogReplica replica() {
        return replica;
    }

    HighWaterMark mark() {
        return mark;
    }

    ReplicaGuard guard() {
        return guard;
    }

    LeaderLease lease() {
        return lease;
    }

    /// A sender holds the read lock while it reads entries, and a purge the write lock.
    ReadWriteLock purgeLock() {
        return purgeLock;
    }

    boolean isClosing() {
        return closing;
    }

    /// How long a new leader must still wait for the lease of the previous one to end; not positive afterwards.
    long nanosUntilTakeover() {
        return takeoverNanos - System.nanoTime();
    }

    /// The last term in which the sender to a voter failed.
    long failedSenderTerm() {
        return failedSenderTerm;
    }

    void onSenderFailed(long term, RaftPeerId follower, boolean isVoter, Exception cause) {
        LOG.warn("[group {}] Replication to node {} failed: {}", group, names.node(follower), cause.toString());
        if (isVoter) {
            failedSenderTerm = term;
            replica.onActivity();
        }
    }

    boolean isMeta() {
        return group.equals(GroupId.META.name());
    }

    /// The division is closed on purpose from now on.
    void onClosing() {
        closing = true;
    }

    void setBeforeLogCloses(Runnable action) {
        beforeLogCloses = action;
    }

    /// Whether the leader is about to remove this peer, upon which Ratis closes the division.
    void setLeaving(boolean isLeaving) {
        leaving = isLeaving;
    }

    /// Ratis keeps the directory of a group that failed to open locked, and the next attempt would fail on that.
    void releaseStorage() throws IOException {
        RaftStorage storage = raftStorage;
        if (storage != null) {
            storage.close();
        }
    }

    /// Closes the high-water mark. Ratis must have closed the log.
    void closeFiles() {
        try (mark) {
            if (!failed) {
                if (mark.current().has(MarkRecord.SYNC_INTERVAL)) {
                    files.flushOpenSegment();
                }
                mark.onLogClosed();
            }
        } catch (IOException | StorageException e) {
            LOG.warn("[group {}] The next start will treat this shutdown as a crash: {}", group, e.toString());
        }
    }

    /// Stops the replica, to be reopened.
    void onStorageFailed(String reason) {
        failed = true;
        if (!closing) {
            replica.onLogFailed(reason);
        }
    }

    void storeVote(long term, String votedFor) throws IOException {
        long start = System.nanoTime();
        try {
            guard.disk().watch(() -> files.vote().write(term, votedFor));
        } catch (IOException e) {
            onStorageFailed(
                    "its term and vote cannot be written to " + files.vote().path() + ": " + e.getMessage());
            throw e;
        }
        mark.onVoteStored();
        votes.onStored(Duration.ofNanos(System.nanoTime() - start));
    }

    /// @return whether the entry may be acknowledged
    boolean tryRecordStored(long index) {
        return tryWrite(() -> mark.onStored(index));
    }

    private boolean tryWrite(DiskWatch.Write write) {
        try {
            write.run();
            return true;
        } catch (IOException | StorageException e) {
            onStorageFailed("a write to " + files.directory() + " failed: " + e.getMessage());
            return false;
        }
    }

    /// Called by the log's writer before each fsync.
    @Override
    public CompletableFuture<Void> flush(long logIndex) {
        return tryWrite(directorySync::beforeFlush)
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new IOException("fsync of " + files.logDirectory() + " failed"));
    }

    @Override
    public CompletableFuture<Void> truncate(long logIndex) {
        directorySync.onTruncating();
        tryWrite(() -> mark.onTruncating(logIndex));
        // The caller holds the log's lock; its writer waits for the result.
        return CompletableFuture.runAsync(() -> tryWrite(mark::force), Thread::startVirtualThread);
    }

    /// Ratis has just written the file without a checksum.
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        votes.onEntryCommitted();
        tryWrite(() -> guard.disk().watch(() -> files.configuration().write(term, index, configuration)));
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        raftStorage = storage;
        super.initialize(server, groupId, storage);
        getLifeCycle().startAndTransition(() -> setLastAppliedTermIndex(termIndex(replica.durablePosition())));
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        CompletableFuture<Message> applied = new CompletableFuture<>();
        ByteBuffer data = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
        int headerLength = data.getInt();
        ByteBuffer header = data.slice(data.position(), headerLength);
        int payloadStart = data.position() + headerLength;
        Payloads payload = Payloads.of(data.slice(payloadStart, data.limit() - payloadStart));
        Position position = new Position(entry.getTerm(), entry.getIndex());
        tryWrite(() -> mark.onCommitted(position.index()));
        replica.onEntry(position, header, payload, () -> applied.complete(Message.EMPTY));
        return applied;
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        tryWrite(() -> mark.onCommitted(index));
        replica.onIndex(new Position(term, index));
    }

    @Override
    public TermIndex getLastAppliedTermIndex() {
        // The constructor of the base class comes here before our fields are set.
        return replica == null ? TermIndex.INITIAL_VALUE : termIndex(replica.appliedPosition());
    }

    @Override
    public void notifyLeaderReady() {
        long term = term();
        long delay = nanosUntilTakeover();
        if (delay <= 0) {
            replica.onLeaderReady(term);
            return;
        }
        CompletableFuture.delayedExecutor(delay, TimeUnit.NANOSECONDS).execute(() -> {
            if (!closing && term() == term) {
                replica.onLeaderReady(term);
            }
        });
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pendingEntries) {
        lease.onLeadershipLost();
        replica.onLeaderLost();
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, @Nullable RaftPeerId leader) {
        takeoverNanos = System.nanoTime() + (lease.hasFollowers() ? LeaderLease.TAKEOVER_NANOS : 0);
        replica.onLeaderChanged(names.node(leader), term());
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto failedEntry) {
        LOG.error("[group {}] the Raft log failed", group, cause);
        onStorageFailed("the Raft log failed: " + cause.getMessage());
    }

    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(RoleInfoProto role, TermIndex firstInLog) {
        // A new peer is notified even if the leader has the whole log.
        if (firstInLog.getIndex() > 0) {
            replica.onBehindLeaderLog(firstInLog.getIndex());
        }
        // Null is "nothing installed": the leader asks again after a while.
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public long takeSnapshot() {
        return replica.durablePosition().index();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return checkpoints;
    }

    /// Called whenever the division closes, before its log does. This is the only notification when Ratis closes the
    /// division after an error, such as a failed write of the configuration.
    @Override
    public void close() {
        getLifeCycle().checkStateAndClose(() -> LOG.debug("[group {}] state machine closed", group));
        if (leaving) {
            // The node closes a removed replica soon. If it does not, the removal may still need this peer's vote.
            CompletableFuture.delayedExecutor(REMOVAL_SECONDS_MAX, TimeUnit.SECONDS)
                    .execute(this::reportUnexpectedClose);
        } else {
            reportUnexpectedClose();
        }
        beforeLogCloses.run();
    }

    private void reportUnexpectedClose() {
        if (!closing) {
            onStorageFailed("Ratis closed the group unexpectedly; the node's log has the cause");
        }
    }

    @Override
    public LifeCycle.State getLifeCycleState() {
        return getLifeCycle().getCurrentState();
    }

    private long term() {
        try {
            return getServer().join().getDivision(getGroupId()).getInfo().getCurrentTerm();
        } catch (IOException e) {
            LOG.debug("[group {}] Cannot read the Raft term: the group is not open", group, e);
            return 0;
        }
    }

    private static TermIndex termIndex(Position position) {
        return TermIndex.valueOf(position.term(), position.index());
    }

    /// Our checkpoint as Ratis sees it: a position without files.
    private final class Checkpoints implements StateMachineStorage {
        @Override
        public void init(RaftStorage storage) {}

        @Override
        public @Nullable SnapshotInfo getLatestSnapshot() {
            Position position = replica.durablePosition();
            return position.index() < 0 ? null : new PositionInfo(termIndex(position));
        }

        @Override
        public void format() {}

        @Override
        public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {}
    }

    private record PositionInfo(TermIndex termIndex) implements SnapshotInfo {
        @Override
        public TermIndex getTermIndex() {
            return termIndex;
        }

        @Override
        public List<FileInfo> getFiles() {
            return List.of();
        }
    }
}
