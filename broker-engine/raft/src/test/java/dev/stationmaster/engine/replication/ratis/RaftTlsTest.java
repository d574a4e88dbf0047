package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.contract.PemFiles;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.ReplicatedLog;
import dev.stationmaster.engine.tls.TestAuthority;
import dev.stationmaster.engine.tls.TlsNodes;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.TestPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class RaftTlsTest {
    private final List<Integer> ports = TestPorts.next(3);
    private final List<RatisLogs> servers = new ArrayList<>();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        servers.forEach(RatisLogs::close);
    }

    @Test
    void nodesElectALeaderOverTlsAndRefuseOtherCertificates() throws Exception {
        TestAuthority ca = new TestAuthority(folder.resolve("own"));
        NodeConfig first = config(1, ca);
        List<ReplicatedLog> logs = List.of(start(first), start(config(2, ca)));
        await().atMost(Duration.ofMinutes(1)).until(() -> logs.stream().anyMatch(ReplicatedLog::isLeaderReady));
        RaftNames names = new RaftNames(first);
        TlsFiles foreign = new TestAuthority(folder.resolve("foreign")).node(3);

        assertThat(voteForNodeThree(names, withTls(ca.node(3))).getTerm()).isPositive();
        assertThatThrownBy(() -> voteForNodeThree(names, withTls(ca.node(2))))
                .hasMessageContaining("from peer n3-disk, but the certificate is for node 2");
        for (NettyChannelBuilder refused :
                List.of(toNodeOne().usePlaintext(), withTls(TlsFiles.NONE), withTls(foreign), withTls(ca.client()))) {
            assertThatThrownBy(() -> voteForNodeThree(names, refused))
                    .hasMessageMatching("(?s)(UNAVAILABLE|UNKNOWN).*");
        }
    }

    private NodeConfig config(int node, TestAuthority ca) throws Exception {
        return TlsNodes.config(node, Files.createDirectories(folder.resolve("node-" + node)), ports, ca.node(node));
    }

    private ReplicatedLog start(NodeConfig config) {
        RatisLogs server = new RatisLogs(config);
        servers.add(server);
        server.start();
        return server.open(GroupId.META, List.of(1, 2, 3), new CountingReplica());
    }

    private NettyChannelBuilder toNodeOne() {
        return NettyChannelBuilder.forAddress("127.0.0.1", ports.getFirst()).proxyDetector(address -> null);
    }

    private NettyChannelBuilder withTls(TlsFiles files) throws Exception {
        SslContextBuilder tls = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                .trustManager(InsecureTrustManagerFactory.INSTANCE);
        if (!files.certificate().isEmpty()) {
            tls.keyManager(PemFiles.key(Path.of(files.key())), PemFiles.certificates(Path.of(files.certificate())));
        }
        return toNodeOne().sslContext(tls.build());
    }

    private static RequestVoteReplyProto voteForNodeThree(RaftNames names, NettyChannelBuilder builder) {
        ManagedChannel channel = builder.build();
        try {
            return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                    .requestVote(RequestVoteRequestProto.newBuilder()
                            .setServerRequest(RaftRpcRequestProto.newBuilder()
                                    .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(names.groupId(GroupId.META)))
                                    .setRequestorId(names.peer(3).getId().toByteString())
                                    .setReplyId(names.peer(1).getId().toByteString()))
                            .setPreVote(true)
                            .build());
        } finally {
            channel.shutdownNow();
        }
    }
}
