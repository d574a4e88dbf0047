package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.LogReplica;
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
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.NotificationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class OpeningGroupTest {
    @TempDir
    Path directory;

    @Test
    void aGroupOpensThoughItsLeaderTellsOfASnapshotMeanwhile() throws Exception {
        int port = TestPorts.next();
        NodeConfig config = config(directory, port);
        RatisLogs logs = new RatisLogs(config);
        logs.start();
        ManagedChannel leader =
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
        try {
            RaftNames names = new RaftNames(config);
            LogReplica replica = new CountingReplica() {
                /// Ratis asks while the member is starting.
                @Override
                public Position durablePosition() {
                    tellOfSnapshot(leader, names);
                    return super.durablePosition();
                }
            };
            ReplicatedLog log = logs.open(GroupId.META, List.of(1), replica);
            await().atMost(Duration.ofMinutes(1)).until(log::isLeaderReady);
        } finally {
            leader.shutdownNow();
            logs.close();
        }
    }

    @Test
    void aGroupOpensThoughTheFileWithItsInitialMembersIsDamaged() throws Exception {
        NodeConfig config = config(directory, TestPorts.next());
        RaftFiles files = new RaftFiles(config, GroupId.META);
        files.create();
        Files.write(files.bootstrapConfiguration(), new byte[0]);
        RatisLogs logs = new RatisLogs(config);
        logs.start();
        try {
            ReplicatedLog log = logs.open(GroupId.META, List.of(1), new CountingReplica());
            await().atMost(Duration.ofMinutes(1)).until(log::isLeaderReady);
        } finally {
            logs.close();
        }
    }

    /// Says as node 2 that its log begins behind what node 1 has, and waits until node 1 has dealt with it.
    private static void tellOfSnapshot(ManagedChannel leader, RaftNames names) {
        RaftGroupId group = names.groupId(GroupId.META);
        CompletableFuture<Void> end = new CompletableFuture<>();
        StreamObserver<InstallSnapshotRequestProto> requests = RaftServerProtocolServiceGrpc.newStub(leader)
                .installSnapshot(new StreamObserver<>() {
                    @Override
                    public void onNext(InstallSnapshotReplyProto reply) {}

                    @Override
                    public void onError(Throwable refusal) {
                        end.complete(null);
                    }

                    @Override
                    public void onCompleted() {
                        end.complete(null);
                    }
                });
        requests.onNext(InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(names.peer(2).getId().toByteString())
                        .setReplyId(names.peer(1).getId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
                .setLeaderTerm(1)
                .setNotification(NotificationProto.newBuilder()
                        .setFirstAvailableTermIndex(
                                TermIndexProto.newBuilder().setTerm(1).setIndex(100)))
                .build());
        requests.onCompleted();
        assertThat(end).succeedsWithin(1, TimeUnit.MINUTES);
    }

    /// Node 1 of two.
    static NodeConfig config(Path directory, int port) throws IOException {
        return new NodeConfig(
                1,
                "node-1",
                "test",
                "secret",
                Files.createDirectories(directory.resolve("node-1")),
                "127.0.0.1",
                new NodeConfig.Ports(-1, -1, -1, port, -1),
                List.of(
                        new NodeConfig.Member(1, "disk1", "127.0.0.1", 1, port, 1),
                        new NodeConfig.Member(2, "disk2", "127.0.0.1", 1, 1, 1)),
                NodeConfig.Sync.ALWAYS,
                Duration.ofSeconds(1),
                1 << 20,
                new NodeConfig.Access(false, "", "", "", List.of()),
                Optional.empty());
    }
}
