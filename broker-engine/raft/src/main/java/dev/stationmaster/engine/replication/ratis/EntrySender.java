package dev.stationmaster.engine.replication.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/// Sends a leader's log to one follower, and repeats an entry until the follower has confirmed it.
///
/// Ratis 3.3 forgets a response that is lost with its connection: it takes the entry as sent, and heartbeats do not
/// confirm it. With one of three nodes down, a new leader's first entry is then never committed (RATIS-976).
final class EntrySender extends GrpcLogAppender {
    private static final Duration RESTART_DELAY = Duration.ofMillis(500);

    private final GroupStateMachine machine;
    private final long term;
    private final LeaderLease.Follower lease;
    private final LongSupplier heartbeatMillisMax;
    private final boolean announcesCommits;
    private final boolean waitsForRepetitions;
    private final MergedHeartbeats merged;
    private final RepeatableHeartbeat repeatable;

    /// Used by the sender's thread only.
    private long announcedCommit = RaftLog.INVALID_LOG_INDEX;

    /// Whether the follower has asked for an entry that it had acknowledged.
    private volatile boolean regressed;

    /// The lowest index that the follower has asked for since it last accepted a request.
    private final AtomicLong lowestRequested = new AtomicLong(Long.MAX_VALUE);

    EntrySender(
            RaftServer.Division server,
            LeaderState state,
            FollowerInfo follower,
            LongSupplier heartbeatMillisMax,
            MergedHeartbeats merged) {
        super(server, new ObservedLeaderState(state), follower);
        this.heartbeatMillisMax = heartbeatMillisMax;
        this.merged = merged;
        repeatable = new RepeatableHeartbeat(follower::updateLastRpcResponseTime);
        machine = GroupStateMachine.of(server);
        announcesCommits = machine.isMeta();
        waitsForRepetitions = server.properties().minRpcTimeoutMs() >= MergedHeartbeats.ELECTION_MILLIS_MIN;
        term = server.getInfo().getCurrentTerm();
        lease = machine.lease().addFollower(term, follower.getId(), this::notifyLogAppender);
    }

    @Override
    public GrpcServicesImpl getServerRpc() {
        return ElectionGate.transport(getServer().getRaftServer());
    }

    /// Ratis replaces a failed sender at once and only warns, but no longer counts its follower towards commits.
    @Override
    public void run() throws IOException {
        merged.add(repeatable, getFollowerId());
        try {
            super.run();
        } catch (IOException | RuntimeException e) {
            if (isRunning()) {
                machine.onSenderFailed(
                        term, getFollowerId(), getServer().getRaftConf().getPeer(getFollowerId()) != null, e);
                LockSupport.parkNanos(RESTART_DELAY.toNanos());
            }
            throw e;
        } finally {
            merged.remove(repeatable);
        }
    }

    void onReply(AppendEntriesReplyProto reply) {
        repeatable.onReply(reply);
        if (reply.getResult() != AppendEntriesReplyProto.AppendResult.NOT_LEADER) {
            lease.onAccepted(reply.getServerReply().getCallId());
        }
        if (reply.getResult() == AppendEntriesReplyProto.AppendResult.INCONSISTENCY) {
            onRejected(reply.getNextIndex());
        } else {
            lowestRequested.set(Long.MAX_VALUE);
        }
    }

    /// Ratis searches backwards for the follower's last matching entry, and counts each step as an error. After an
    /// outage it would sleep for the longest retry delay at every step. A step without progress still waits.
    private void onRejected(long requestedIndex) {
        if (requestedIndex < lowestRequested.getAndAccumulate(requestedIndex, Math::min)) {
            getFollower().getErrorState().updateErrorCount(false);
        }
    }

    @Override
    public boolean shouldSendAppendEntries() {
        return lease.needsHeartbeat() || super.shouldSendAppendEntries();
    }

    /// Ratis assumes that a follower keeps what it has acknowledged, and would not send it again.
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        if (replyNextIndex > getFollower().getMatchIndex() || replyNextIndex == requestFirstIndex) {
            return super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
        }
        regressed = true;
        return replyNextIndex;
    }

    /// Only the setter of the snapshot index can lower the match index.
    private void forgetMatchIndex() {
        regressed = false;
        FollowerInfo follower = getFollower();
        long next = follower.getNextIndex();
        follower.setSnapshotIndex(RaftLog.INVALID_LOG_INDEX);
        follower.setNextIndex(next);
    }

    /// Ratis sends a commit index only with the next entry or heartbeat. A metadata change is answered when all
    /// nodes have applied it, so the meta group sends a heartbeat at once. In a data group that would add a
    /// request to each publish, and no client waits for it.
    private boolean hasCommitToAnnounce() {
        if (!announcesCommits || hasPendingDataRequests() || hasAppendEntries()) {
            return false;
        }
        long commit = getRaftLog().getLastCommittedIndex();
        FollowerInfo follower = getFollower();
        return commit > announcedCommit && commit > follower.getCommitIndex() && commit <= follower.getMatchIndex();
    }

    private void offerHeartbeatIfIdle() {
        FollowerInfo follower = getFollower();
        long last = follower.getMatchIndex();
        if (!regressed
                && !hasPendingDataRequests()
                && last == getRaftLog().getNextIndex() - 1
                && !getLeaderState().isFollowerBootstrapping(follower)) {
            repeatable.offer(last);
        }
    }

    /// Called before each wait. Ratis drops a wake-up that arrives while the sender is busy.
    @Override
    public long getWaitTimeMs() {
        offerHeartbeatIfIdle();
        return lease.needsHeartbeat() || hasCommitToAnnounce() ? 0 : super.getWaitTimeMs();
    }

    /// Ratis calls this when the follower asks for votes, so repetitions have not reached it.
    @Override
    public void triggerHeartbeat() {
        repeatable.cancel();
        super.triggerHeartbeat();
    }

    /// Ratis sends a heartbeat after half the minimum election timeout. Followers learn of a commit from it, so a
    /// raised timeout must not make heartbeats rarer than they are by default.
    @Override
    public long getHeartbeatWaitTimeMs() {
        FollowerInfo follower = getFollower();
        long interval = heartbeatMillisMax.getAsLong();
        long silentMillis = follower.getLastRpcResponseTime().elapsedTimeMs();
        if (waitsForRepetitions && repeatable.isRepeating()) {
            return MergedHeartbeats.FALLBACK_MILLIS - silentMillis;
        }
        long untilDue = interval - silentMillis;
        long untilRepeat = interval / 2 - follower.getLastHeartbeatSendTime().elapsedTimeMs();
        return Math.min(super.getHeartbeatWaitTimeMs(), Math.max(untilDue, untilRepeat));
    }

    /// A follower whose checkpoint ends just before this log has all that it needs. Ratis trusts the snapshot
    /// index alone, which is 0 before any reply, and would append without comparing the previous entry.
    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        FollowerInfo follower = getFollower();
        long next = follower.getNextIndex();
        boolean continuesItsCheckpoint = follower.hasAttemptedToInstallSnapshot()
                && follower.getSnapshotIndex() == next - 1
                && follower.getCommitIndex() >= next - 1
                && isInLog(next);
        boolean isPreviousPurged = next > RaftLog.LEAST_VALID_LOG_INDEX
                && next == getRaftLog().getStartIndex()
                && getPrevious(next) == null;
        return !continuesItsCheckpoint && (super.shouldInstallSnapshot(hasSnapshot) || isPreviousPurged);
    }

    /// Called under the lock that guards what is sent next.
    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean isHeartbeat)
            throws RaftLogIOException {
        if (regressed) {
            forgetMatchIndex();
        }
        if (!hasPendingDataRequests() && !hasAppendEntries()) {
            repeatUnconfirmed();
        }
        boolean heartbeat = isHeartbeat || lease.needsHeartbeat();
        if (hasCommitToAnnounce()) {
            announcedCommit = getRaftLog().getLastCommittedIndex();
            heartbeat = true;
        }
        lease.onSending(callId, heartbeat);
        AppendEntriesRequestProto request = heartbeat ? buildRequest(callId, true) : buildUnlessPurged(callId);
        if (request != null) {
            repeatable.onSending(request);
        }
        return request;
    }

    /// Ratis fails on an entry that was purged after it had decided against a snapshot, and the leader would resign.
    private @Nullable AppendEntriesRequestProto buildUnlessPurged(long callId) throws RaftLogIOException {
        Lock lock = machine.purgeLock().readLock();
        lock.lock();
        try {
            return buildRequest(
                    callId, getFollower().getNextIndex() < getRaftLog().getStartIndex());
        } finally {
            lock.unlock();
        }
    }

    /// A reply raises the next index without the lock. Ratis asserts that the index stays the same between its two
    /// reads, and that the request does not end before it. Either failure would make the leader resign. Null makes
    /// the sender build the request again.
    private @Nullable AppendEntriesRequestProto buildRequest(long callId, boolean heartbeat) throws RaftLogIOException {
        long nextIndex = getFollower().getNextIndex();
        try {
            AppendEntriesRequestProto request = super.newAppendEntriesRequest(callId, heartbeat);
            boolean isOutdated = request != null
                    && request.getEntriesCount() > 0
                    && getFollower().getNextIndex() != nextIndex;
            return isOutdated ? null : request;
        } catch (IllegalStateException e) {
            if (getFollower().getNextIndex() == nextIndex) {
                throw e;
            }
            return null;
        }
    }

    /// All has been sent and no answer is awaited. A follower refuses what it has committed, so that is not sent.
    private void repeatUnconfirmed() {
        FollowerInfo follower = getFollower();
        long last = follower.getNextIndex() - 1;
        if (follower.getMatchIndex() < last) {
            follower.updateMatchIndex(follower.getCommitIndex());
        }
        if (follower.getMatchIndex() < last && isInLog(last) && (last == 0 || isInLog(last - 1))) {
            follower.setNextIndex(last);
        }
    }

    private boolean isInLog(long index) {
        return getRaftLog().getTermIndex(index) != null;
    }
}
