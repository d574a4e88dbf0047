package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.time.Ticker;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/// Applies [ReplicaGuard] to the requests that a node receives, and to the vote requests that it sends. A refused
/// request fails as if the replica were down. Ratis has no setting that withholds a vote, and a replica whose elections
/// it has paused does not resume them.
final class ElectionGate {
    private ElectionGate() {}

    static RaftServer inbound(RaftServer server) {
        return proxy(RaftServer.class, (_, method, arguments) -> {
            switch (arguments == null ? null : arguments[0]) {
                case AppendEntriesRequestProto append -> {
                    return append(server, append);
                }
                case InstallSnapshotRequestProto snapshot ->
                    guard(server, snapshot.getServerRequest()).checkLeader(snapshot.getLeaderTerm());
                case StartLeaderElectionRequestProto transfer ->
                    guard(server, transfer.getServerRequest()).checkTransfer();
                case RequestVoteRequestProto vote
                when !MemberPoll.isProbe(vote) -> {
                    return vote(server, vote);
                }
                case null, default -> {}
            }
            return forward(server, method, arguments);
        });
    }

    private static CompletableFuture<AppendEntriesReplyProto> append(
            RaftServer server, AppendEntriesRequestProto request) throws IOException {
        RaftRpcRequestProto header = request.getServerRequest();
        GroupStateMachine machine = machine(server, header);
        if (request.getEntriesCount() > 0) {
            machine.replica().onActivity();
        }
        ReplicaGuard guard = machine.guard();
        long termMin = guard.abstention().termMin();
        if (request.getLeaderTerm() >= termMin) {
            guard.checkLeader(request.getLeaderTerm());
            return server.appendEntriesAsync(request);
        }
        // No other member may know of that term, so the leader must hear of it to step down.
        return CompletableFuture.completedFuture(AppendEntriesReplyProto.newBuilder()
                .setServerReply(RaftRpcReplyProto.newBuilder()
                        .setRequestorId(header.getRequestorId())
                        .setReplyId(header.getReplyId())
                        .setRaftGroupId(header.getRaftGroupId())
                        .setCallId(header.getCallId()))
                .setResult(AppendEntriesReplyProto.AppendResult.NOT_LEADER)
                .setTerm(termMin)
                .setIsHearbeat(request.getEntriesCount() == 0)
                .build());
    }

    private static RequestVoteReplyProto vote(RaftServer server, RequestVoteRequestProto request) throws IOException {
        machine(server, request.getServerRequest()).replica().onActivity();
        ReplicaGuard guard = guard(server, request.getServerRequest());
        guard.checkVote(request);
        RequestVoteReplyProto reply = server.requestVote(request);
        // A candidate ignores the vote of an empty log, but this one has been checked against the other members.
        return guard.abstention().isActive()
                ? reply.toBuilder().clearLastEntry().build()
                : reply;
    }

    static GrpcServices outbound(RaftServer server, GrpcServices transport) {
        return proxy(GrpcServices.class, new Outbound(server, transport, new VoteRequests(transport, Ticker.system())));
    }

    /// The transport behind [#outbound], which Ratis' sender needs.
    static GrpcServicesImpl transport(RaftServer server) {
        return (GrpcServicesImpl) ((Outbound) Proxy.getInvocationHandler(server.getServerRpc())).transport();
    }

    private record Outbound(RaftServer server, GrpcServices transport, VoteRequests votes)
            implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
            if (arguments != null && arguments[0] instanceof RequestVoteRequestProto vote) {
                if (!MemberPoll.isProbe(vote)) {
                    machine(server, vote.getServerRequest()).replica().onActivity();
                    guard(server, vote.getServerRequest()).checkCandidacy(vote);
                }
                return votes.send(vote);
            }
            return forward(transport, method, arguments);
        }
    }

    private static ReplicaGuard guard(RaftServer server, RaftRpcRequestProto header) throws IOException {
        return machine(server, header).guard();
    }

    private static GroupStateMachine machine(RaftServer server, RaftRpcRequestProto header) throws IOException {
        return GroupStateMachine.of(server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId())));
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    static @Nullable Object forward(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
