package dev.stationmaster.engine.replication.ratis;

import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// Refuses requests that are addressed to another peer id. A node with a replaced disk listens at the address of the
/// old peer, and Ratis 3.3 does not check the recipient: the leader would count its acknowledgements as the old peer's.
final class RecipientCheck extends RequestHeaderCheck {
    private final RaftPeerId self;

    RecipientCheck(RaftPeerId self) {
        this.self = self;
    }

    @Override
    Status check(ServerCall<?, ?> call, RaftRpcRequestProto header) {
        return header.getReplyId().equals(self.toByteString())
                ? Status.OK
                : Status.UNAVAILABLE.withDescription(
                        "this is peer " + self + ", not " + header.getReplyId().toStringUtf8());
    }
}
