package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.ReplicatedLog;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Records the commit index that the leader of each group sends with every append and heartbeat. Thread-safe.
///
/// Ratis 3.3 cannot be asked for it. The request's `leaderCommit` is capped at what the follower has, and the
/// commit infos are dropped when the follower rejects the request, which is exactly what a follower that is stuck
/// does.
final class LeaderCommits implements ServerInterceptor {
    private record Commit(long term, long index) {}

    /// Only of groups that were opened here.
    private final Map<ByteString, Commit> commits = new ConcurrentHashMap<>();

    /// Starts to record for a group, and forgets what was recorded before.
    void track(RaftGroupId group) {
        commits.put(group.toByteString(), new Commit(-1, -1));
    }

    /// The highest commit index that the leader of this term has sent, or [ReplicatedLog.Status#UNKNOWN].
    long index(RaftGroupId group, long term) {
        Commit commit = commits.get(group.toByteString());
        return commit == null || commit.term() < term || commit.index() < 0
                ? ReplicatedLog.Status.UNKNOWN
                : commit.index();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q message) {
                if (message instanceof AppendEntriesRequestProto request) {
                    record(request);
                }
                super.onMessage(message);
            }
        };
    }

    void record(AppendEntriesRequestProto request) {
        ByteString leader = request.getServerRequest().getRequestorId();
        for (CommitInfoProto info : request.getCommitInfosList()) {
            if (info.getServer().getId().equals(leader)) {
                Commit sent = new Commit(request.getLeaderTerm(), info.getCommitIndex());
                commits.computeIfPresent(
                        request.getServerRequest().getRaftGroupId().getId(), (_, known) -> newer(known, sent));
                return;
            }
        }
    }

    /// Heartbeats have their own connection and overtake appends.
    private static Commit newer(Commit known, Commit sent) {
        return sent.term() > known.term() || (sent.term() == known.term() && sent.index() > known.index())
                ? sent
                : known;
    }
}
