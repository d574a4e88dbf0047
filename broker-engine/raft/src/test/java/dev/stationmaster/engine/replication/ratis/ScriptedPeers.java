package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.GroupId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;

/// Sends Raft requests to node 1's replica of the meta group: appends as node 2, and vote requests as node 3.
final class ScriptedPeers implements AutoCloseable {
    static final int LEADER = 2;

    private static final int CANDIDATE = 3;
    private static final long TERM = 1;

    private final RaftNames names;
    private final ManagedChannel channel;

    ScriptedPeers(NodeConfig config, int port) {
        names = new RaftNames(config);
        channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    }

    /// A request that commits nothing; a heartbeat if `count` is 0.
    AppendEntriesRequestProto entries(long firstIndex, int count) {
        var request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header(LEADER))
                .setLeaderTerm(TERM)
                .setLeaderCommit(-1);
        if (firstIndex > 0) {
            request.setPreviousLog(position(firstIndex - 1));
        }
        for (int i = 0; i < count; i++) {
            request.addEntries(LogEntryProto.newBuilder()
                    .setTerm(TERM)
                    .setIndex(firstIndex + i)
                    .setMetadataEntry(MetadataProto.getDefaultInstance()));
        }
        return request.build();
    }

    /// One entry from the leader of the next term, whose log differs from index 1 on.
    AppendEntriesRequestProto replacement(long index) {
        var request = entries(index, 1).toBuilder().setLeaderTerm(TERM + 1);
        request.getEntriesBuilder(0).setTerm(TERM + 1);
        request.getPreviousLogBuilder().setTerm(index == 1 ? TERM : TERM + 1);
        return request.build();
    }

    /// Makes one entry of the request a configuration of these nodes.
    AppendEntriesRequestProto withConfiguration(AppendEntriesRequestProto request, int position, List<Integer> nodes) {
        var result = request.toBuilder();
        result.getEntriesBuilder(position).setConfigurationEntry(configuration(nodes));
        return result.build();
    }

    /// Notifies of a snapshot as the leader of a term, whose latest configuration has this index and these nodes.
    void notifyOfSnapshot(int sender, long term, long configurationIndex, List<Integer> nodes) {
        var replied = new CompletableFuture<InstallSnapshotReplyProto>();
        RaftServerProtocolServiceGrpc.newStub(channel)
                .installSnapshot(completing(replied))
                .onNext(InstallSnapshotRequestProto.newBuilder()
                        .setServerRequest(header(sender))
                        .setLeaderTerm(term)
                        .setNotification(InstallSnapshotRequestProto.NotificationProto.newBuilder()
                                .setFirstAvailableTermIndex(position(0)))
                        .setLastRaftConfigurationLogEntryProto(LogEntryProto.newBuilder()
                                .setIndex(configurationIndex)
                                .setConfigurationEntry(configuration(nodes)))
                        .build());
        replied.orTimeout(2, TimeUnit.MINUTES).join();
    }

    private RaftConfigurationProto.Builder configuration(List<Integer> nodes) {
        return RaftConfigurationProto.newBuilder()
                .addAllPeers(nodes.stream()
                        .map(node -> names.peer(node).getRaftPeerProto())
                        .toList());
    }

    /// Sends on a new stream, as a leader does after an error.
    CompletableFuture<AppendEntriesReplyProto.AppendResult> append(AppendEntriesRequestProto request) {
        return send(request).thenApply(AppendEntriesReplyProto::getResult);
    }

    CompletableFuture<AppendEntriesReplyProto> send(AppendEntriesRequestProto request) {
        var result = new CompletableFuture<AppendEntriesReplyProto>();
        RaftServerProtocolServiceGrpc.newStub(channel)
                .appendEntries(completing(result))
                .onNext(request);
        return result.orTimeout(2, TimeUnit.MINUTES);
    }

    private static <T> StreamObserver<T> completing(CompletableFuture<T> result) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T reply) {
                result.complete(reply);
            }

            @Override
            public void onError(Throwable failure) {
                result.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        };
    }

    /// Whether node 1 votes, in the next term, for a candidate whose log ends at this index.
    boolean requestVote(long lastIndex) {
        return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(2, TimeUnit.MINUTES)
                .requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(header(CANDIDATE))
                        .setCandidateTerm(TERM + 1)
                        .setCandidateLastEntry(position(lastIndex))
                        .build())
                .getServerReply()
                .getSuccess();
    }

    private RaftRpcRequestProto.Builder header(int sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(names.peer(sender).getId().toByteString())
                .setReplyId(names.peer(1).getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(names.groupId(GroupId.META)));
    }

    private static TermIndexProto.Builder position(long index) {
        return TermIndexProto.newBuilder().setTerm(TERM).setIndex(index);
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
