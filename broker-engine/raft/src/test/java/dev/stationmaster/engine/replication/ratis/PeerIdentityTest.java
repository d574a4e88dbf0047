package dev.stationmaster.engine.replication.ratis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.DamagedRaftLogException;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that has lost its Raft state never acts as the peer that it was.
@IntegrationTest
class PeerIdentityTest {
    @TempDir
    Path directory;

    private final int port = TestPorts.next();

    @Test
    void requestsForTheOldDiskAreRefused() throws IOException {
        NodeConfig config = config(3);
        RaftNames names = new RaftNames(config);
        RaftRpcRequestProto toOld = RaftRpcRequestProto.newBuilder()
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(names.groupId(GroupId.META)))
                .setRequestorId(names.peer(2).getId().toByteString())
                .setReplyId(names.peer(1, "old").getId().toByteString())
                .build();
        RaftRpcRequestProto toNew = toOld.toBuilder()
                .setReplyId(names.peer(1).getId().toByteString())
                .build();
        new RaftFiles(config, GroupId.META).createJoining();
        try (RatisLogs logs = new RatisLogs(config)) {
            logs.start();
            logs.open(GroupId.META, List.of(1, 2, 3), new CountingReplica());
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                    .usePlaintext()
                    .build();
            try {
                assertThatThrownBy(() -> vote(channel, toOld)).hasMessageContaining("not n1-old");
                assertThatThrownBy(() -> heartbeat(channel, toOld)).hasMessageContaining("not n1-old");
                assertThatThrownBy(() -> vote(channel, toNew), "a vote before the peer is added")
                        .hasMessageContaining("STARTING");
                assertThat(heartbeat(channel, toNew).getResult())
                        .isEqualTo(AppendEntriesReplyProto.AppendResult.SUCCESS);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void aLogThatFailsItsChecksumIsReportedAsDamaged() throws IOException {
        NodeConfig config = config(1);
        try (RatisLogs logs = new RatisLogs(config)) {
            logs.start();
            ReplicatedLog log = logs.open(GroupId.META, List.of(1), new CountingReplica());
            await().atMost(Duration.ofMinutes(1)).until(log::isLeaderReady);
        }
        RaftFiles files = new RaftFiles(config, GroupId.META);
        assertThat(files.lastPosition(Position.NONE)).contains(new Position(1, 0));
        Path segment = files.directory().resolve("current/log_inprogress_0");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, ISO_8859_1).indexOf("disk1")] ^= 4;
        Files.write(segment, bytes);

        assertThat(files.lastPosition(Position.NONE)).contains(Position.NONE);
        try (RatisLogs logs = new RatisLogs(config)) {
            logs.start();
            assertThatThrownBy(() -> logs.open(GroupId.META, List.of(1), new CountingReplica()))
                    .isInstanceOf(DamagedRaftLogException.class);
        }
    }

    private static void vote(ManagedChannel channel, RaftRpcRequestProto header) {
        var _ = RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                .requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(header)
                        .setCandidateTerm(1)
                        .build());
    }

    private static AppendEntriesReplyProto heartbeat(ManagedChannel channel, RaftRpcRequestProto header) {
        CompletableFuture<AppendEntriesReplyProto> reply = new CompletableFuture<>();
        StreamObserver<AppendEntriesRequestProto> requests = RaftServerProtocolServiceGrpc.newStub(channel)
                .appendEntries(new StreamObserver<>() {
                    @Override
                    public void onNext(AppendEntriesReplyProto value) {
                        reply.complete(value);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        reply.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        reply.cancel(false);
                    }
                });
        requests.onNext(AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header)
                .setLeaderTerm(1)
                .setLeaderCommit(-1)
                .setInitializing(true)
                .build());
        AppendEntriesReplyProto result = reply.join();
        requests.onCompleted();
        return result;
    }

    /// Of node 1; the others do not run.
    private NodeConfig config(int nodes) {
        List<NodeConfig.Member> members = IntStream.rangeClosed(1, nodes)
                .mapToObj(node -> new NodeConfig.Member(
                        node, "disk" + node, "127.0.0.1", 1, node == 1 ? port : TestPorts.next(), 1))
                .toList();
        return new NodeConfig(
                1,
                "node-1",
                "test",
                "secret",
                directory,
                "127.0.0.1",
                new NodeConfig.Ports(-1, -1, -1, port, -1),
                members,
                NodeConfig.Sync.ALWAYS,
                Duration.ofSeconds(1),
                1 << 20,
                new NodeConfig.Access(false, "", "", "", List.of()),
                Optional.empty());
    }
}
