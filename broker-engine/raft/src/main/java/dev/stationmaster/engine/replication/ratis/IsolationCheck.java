package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.replication.Isolation;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// Refuses the Raft requests to and from a node during its [Isolation].
final class IsolationCheck extends RequestHeaderCheck {
    private final RaftNames names;

    IsolationCheck(RaftNames names) {
        this.names = names;
    }

    @Override
    Status check(ServerCall<?, ?> call, RaftRpcRequestProto header) {
        return Isolation.blocks(() -> names.node(RaftPeerId.valueOf(header.getRequestorId())))
                ? Status.UNAVAILABLE.withDescription("isolated by a failure drill")
                : Status.OK;
    }
}
