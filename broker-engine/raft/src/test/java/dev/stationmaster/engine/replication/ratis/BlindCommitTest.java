package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class BlindCommitTest {
    private static final long NONE = -1;

    @TempDir
    Path directory;

    /// Two nodes that led one after the other have an entry 0 each. The follower that takes its own for committed never
    /// takes the right one: that node let nobody in, for ever.
    @Test
    void aHeartbeatThatComparesNothingCommitsNothing() throws Exception {
        int port = TestPorts.next();
        var config = OpeningGroupTest.config(directory, port);
        RatisLogs logs = new RatisLogs(config);
        logs.start();
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        try {
            logs.open(GroupId.META, List.of(1, 2), new CountingReplica());
            RaftNames names = new RaftNames(config);
            BlockingQueue<AppendEntriesReplyProto> replies = new LinkedBlockingQueue<>();
            StreamObserver<AppendEntriesRequestProto> toFollower =
                    RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(into(replies));

            toFollower.onNext(
                    append(names, 1_000, NONE).addEntries(entry(1_000)).build());
            assertThat(reply(replies).getResult()).isEqualTo(AppendResult.SUCCESS);

            // A later leader, which has committed an entry 0 of its own, says only that it is there.
            toFollower.onNext(append(names, 2_000, 0).build());
            assertThat(reply(replies).getResult()).isEqualTo(AppendResult.SUCCESS);
            toFollower.onNext(append(names, 3_000, 0).addEntries(entry(2_000)).build());
            assertThat(reply(replies).getResult())
                    .as("the right entry 0 takes the place of the other")
                    .isEqualTo(AppendResult.SUCCESS);
        } finally {
            channel.shutdownNow();
            logs.close();
        }
    }

    private static AppendEntriesReplyProto reply(BlockingQueue<AppendEntriesReplyProto> replies) throws Exception {
        AppendEntriesReplyProto reply = replies.poll(60, TimeUnit.SECONDS);
        assertThat(reply).as("an answer").isNotNull();
        return reply;
    }

    /// From node 2.
    private static AppendEntriesRequestProto.Builder append(RaftNames names, long term, long commit) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(names.peer(2).getId().toByteString())
                        .setReplyId(names.peer(1).getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(names.groupId(GroupId.META))))
                .setLeaderTerm(term)
                .setLeaderCommit(commit);
    }

    private static LogEntryProto entry(long term) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(0)
                .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(0))
                .build();
    }

    private static StreamObserver<AppendEntriesReplyProto> into(BlockingQueue<AppendEntriesReplyProto> replies) {
        return new StreamObserver<>() {
            @Override
            public void onNext(AppendEntriesReplyProto reply) {
                replies.add(reply);
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {}
        };
    }
}
