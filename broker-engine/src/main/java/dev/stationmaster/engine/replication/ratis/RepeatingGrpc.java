package dev.stationmaster.engine.replication.ratis;

import java.util.function.LongSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;

/// Ratis over gRPC, with senders that repeat an entry until the follower has confirmed it.
///
/// Ratis 3.3 forgets an answer that is lost with its connection: it takes the entry as sent, and heartbeats do not
/// confirm it. With one of three nodes down, a new leader's first entry is then never committed, and its group
/// stands still (RATIS-976). Ratis makes this by the name of the class.
public final class RepeatingGrpc implements RpcType {
    static final long HEARTBEAT_MILLIS_MAX = 150;

    private static final String HEARTBEAT_PARAMETER = "stationmaster.heartbeat.millis.max";

    static void setHeartbeatMillisMax(Parameters parameters, LongSupplier millis) {
        parameters.put(HEARTBEAT_PARAMETER, millis, LongSupplier.class);
    }

    @Override
    public String name() {
        return RepeatingGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        LongSupplier heartbeatMillisMax = parameters.getNonNull(HEARTBEAT_PARAMETER, LongSupplier.class);
        return new GrpcFactory(parameters) {
            @Override
            public GrpcServices newRaftServerRpc(RaftServer server) {
                return super.newRaftServerRpc(FollowerRequestOrder.decorate(server));
            }

            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
                return new Sender(server, state, follower, heartbeatMillisMax);
            }
        };
    }

    private static final class Sender extends GrpcLogAppender {
        private final LongSupplier heartbeatMillisMax;
        private final boolean announcesCommits;

        /// Used by the sender's thread only.
        private long announcedCommit = RaftLog.INVALID_LOG_INDEX;

        Sender(RaftServer.Division server, LeaderState state, FollowerInfo follower, LongSupplier heartbeatMillisMax) {
            super(server, state, follower);
            this.heartbeatMillisMax = heartbeatMillisMax;
            announcesCommits = server.getStateMachine() instanceof GroupStateMachine machine && machine.isMeta();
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

        /// Ratis drops a wake-up that arrives while the sender is busy.
        @Override
        public long getWaitTimeMs() {
            return hasCommitToAnnounce() ? 0 : super.getWaitTimeMs();
        }

        /// Ratis sends a heartbeat after half the minimum election timeout. Followers learn of a commit from it, so a
        /// raised timeout must not make heartbeats rarer than they are by default.
        @Override
        public long getHeartbeatWaitTimeMs() {
            FollowerInfo follower = getFollower();
            long interval = heartbeatMillisMax.getAsLong();
            long untilDue = interval - follower.getLastRpcResponseTime().elapsedTimeMs();
            long untilRepeat =
                    interval / 2 - follower.getLastHeartbeatSendTime().elapsedTimeMs();
            return Math.min(super.getHeartbeatWaitTimeMs(), Math.max(untilDue, untilRepeat));
        }

        /// A follower whose checkpoint ends just before this log has all that it needs. Ratis would notify it for
        /// ever, because the entry before the next one is purged, and it would reply each time that it has that
        /// snapshot already.
        @Override
        public boolean shouldInstallSnapshot(boolean hasSnapshot) {
            FollowerInfo follower = getFollower();
            long next = follower.getNextIndex();
            boolean continuesItsCheckpoint = follower.hasAttemptedToInstallSnapshot()
                    && follower.getSnapshotIndex() == next - 1
                    && follower.getCommitIndex() >= next - 1
                    && isInLog(next);
            return !continuesItsCheckpoint && super.shouldInstallSnapshot(hasSnapshot);
        }

        /// Called under the lock that guards what is sent next.
        @Override
        public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean isHeartbeat)
                throws RaftLogIOException {
            if (!hasPendingDataRequests() && !hasAppendEntries()) {
                repeatUnconfirmed();
            }
            if (hasCommitToAnnounce()) {
                announcedCommit = getRaftLog().getLastCommittedIndex();
                return super.newAppendEntriesRequest(callId, true);
            }
            return super.newAppendEntriesRequest(callId, isHeartbeat);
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
}
