package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.tls.PeerTls;
import javax.net.ssl.SSLSession;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// With TLS, refuses requests whose sender is not the node in the connection's certificate.
final class SenderCheck extends RequestHeaderCheck {
    @Override
    Status check(ServerCall<?, ?> call, RaftRpcRequestProto header) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        if (session == null) {
            return Status.OK;
        }
        int certified = PeerTls.peerNode(session);
        String sender = header.getRequestorId().toStringUtf8();
        return sender.startsWith("n" + certified + "-")
                ? Status.OK
                : Status.PERMISSION_DENIED.withDescription(
                        "the request is from peer " + sender + ", but the certificate is for node " + certified);
    }
}
