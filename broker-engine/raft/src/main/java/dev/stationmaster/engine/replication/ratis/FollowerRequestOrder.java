package dev.stationmaster.engine.replication.ratis;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/// Orders the appends, snapshot notifications and votes of each replica across gRPC calls. Thread-safe.
///
/// Ratis 3.3 validates an append under the replica's lock, but adds it to the log outside that lock. gRPC orders only
/// the requests of one stream, and streams overlap after a reconnect or an election. Without this class:
/// - One of two concurrent appends throws and counts as in progress forever, so the follower never starts an election.
/// - A resent entry is acknowledged while its first copy still waits for fsync.
/// - A follower can acknowledge an entry and also vote for a candidate that lacks it.
///
/// Pre-votes never wait here. Heartbeats wait only while [ConfigurationTracking] appends a configuration. This is a
/// decorator and not a gRPC interceptor, because an interceptor does not learn when an append on a cancelled stream
/// completes.
final class FollowerRequestOrder implements InvocationHandler {
    private static final Executor FSYNC_POLL = CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS);

    private final RaftServer server;

    /// A reopened group has a new division, which must not wait for appends to the closed one. Guarded by itself.
    private final Map<RaftServer.Division, Replica> replicas = new WeakHashMap<>();

    private FollowerRequestOrder(RaftServer server) {
        this.server = server;
    }

    static RaftServer decorate(RaftServer server) {
        return ElectionGate.proxy(RaftServer.class, new FollowerRequestOrder(server));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        Object request = arguments == null ? null : arguments[0];
        if (request instanceof AppendEntriesRequestProto append
                && method.getName().equals("appendEntriesAsync")) {
            return append(append);
        }
        if (request instanceof RequestVoteRequestProto vote && !vote.getPreVote()) {
            return replica(division(vote.getServerRequest())).vote(vote);
        }
        if (request instanceof InstallSnapshotRequestProto snapshot) {
            RaftServer.Division division = division(snapshot.getServerRequest());
            return replica(division).notifyOfSnapshot(division, snapshot);
        }
        return ElectionGate.forward(server, method, arguments);
    }

    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        RaftServer.Division division = division(request.getServerRequest());
        if (request.getEntriesCount() == 0) {
            return replica(division).configuration.heartbeat(request);
        }
        return replica(division).append(division, request).thenCompose(reply -> {
            CompletableFuture<AppendEntriesReplyProto> result = new CompletableFuture<>();
            completeAfterFsync(division, request.getLeaderTerm(), reply, result);
            return result;
        });
    }

    /// After a truncation, Ratis reports an entry as written if the entry that it replaces was fsynced. Only then does
    /// this wait; the log has no callback for its flush index.
    private static void completeAfterFsync(
            RaftServer.Division division,
            long term,
            AppendEntriesReplyProto reply,
            CompletableFuture<AppendEntriesReplyProto> result) {
        if (reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS) {
            result.complete(reply);
        } else if (division.getRaftLog().getFlushIndex() >= reply.getMatchIndex()) {
            if (GroupStateMachine.of(division).tryRecordStored(reply.getMatchIndex())) {
                result.complete(reply);
            } else {
                result.completeExceptionally(new IOException("the high-water mark cannot be written"));
            }
        } else if (division.getInfo().isAlive() && division.getInfo().getCurrentTerm() == term) {
            FSYNC_POLL.execute(() -> completeAfterFsync(division, term, reply, result));
        } else {
            result.completeExceptionally(new IOException(
                    "the replica closed or its term changed while entry " + reply.getMatchIndex() + " awaited fsync"));
        }
    }

    private RaftServer.Division division(RaftRpcRequestProto header) throws IOException {
        return server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
    }

    private Replica replica(RaftServer.Division division) {
        synchronized (replicas) {
            return replicas.computeIfAbsent(division, _ -> new Replica());
        }
    }

    private final class Replica {
        private final ConfigurationTracking configuration = new ConfigurationTracking(server);
        private CompletableFuture<?> lastReply = CompletableFuture.completedFuture(null);

        /// Holds the lock until the entries are queued for writing, so several appends still share one fsync.
        synchronized CompletableFuture<AppendEntriesReplyProto> append(
                RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
            CompletableFuture<AppendEntriesReplyProto> reply = configuration.append(division, request);
            if (!lastReply.isDone()) {
                reply = reply.thenCombine(lastReply, (own, _) -> own);
            }
            lastReply = reply;
            return reply;
        }

        synchronized InstallSnapshotReplyProto notifyOfSnapshot(
                RaftServer.Division division, InstallSnapshotRequestProto request) throws IOException {
            return configuration.notifyOfSnapshot(division, request);
        }

        synchronized RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
            return server.requestVote(request);
        }
    }
}
