package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.tls.PeerTls;
import java.util.OptionalInt;
import javax.net.ssl.SSLEngine;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/// Mutual TLS for Ratis' gRPC. An outgoing connection must reach the node whose address it dialed; [SenderCheck] does
/// the same for incoming requests.
final class RaftTls {
    private RaftTls() {}

    static void configure(Parameters parameters, PeerTls tls, RaftNames names) {
        GrpcConfigKeys.TLS.setConf(
                parameters,
                GrpcTlsConfig.newBuilder()
                        .setKeyManager(tls.keyManager())
                        .setTrustManager(tls.trustManager(engine -> OptionalInt.of(dialedNode(engine, names))))
                        .setMutualTls(true)
                        // The default unpacks a native library into the temporary directory, which may be noexec.
                        .setSslProvider(SslProvider.JDK)
                        .setProtocols(PeerTls.PROTOCOL)
                        .build());
    }

    /// 0, which no certificate has, if the address is not a member's.
    private static int dialedNode(SSLEngine engine, RaftNames names) {
        String address = withoutBrackets(engine.getPeerHost() + ":" + engine.getPeerPort());
        return names.peers().stream()
                .filter(peer -> withoutBrackets(peer.getAddress()).equalsIgnoreCase(address))
                .mapToInt(peer -> names.node(peer.getId()))
                .findFirst()
                .orElse(0);
    }

    private static String withoutBrackets(String address) {
        return address.replace("[", "").replace("]", "");
    }
}
