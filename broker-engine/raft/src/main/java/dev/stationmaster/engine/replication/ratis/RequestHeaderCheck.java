package dev.stationmaster.engine.replication.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/// Ends a call at the first Raft request whose header fails a check.
abstract class RequestHeaderCheck implements ServerInterceptor {
    /// [Status#OK], or the status that ends the call.
    abstract Status check(ServerCall<?, ?> call, RaftRpcRequestProto header);

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean isRefused;

            @Override
            public void onMessage(Q message) {
                if (isRefused) {
                    return;
                }
                RaftRpcRequestProto header = header(message);
                Status status = header == null ? Status.OK : check(call, header);
                if (status.isOk()) {
                    super.onMessage(message);
                    return;
                }
                isRefused = true;
                call.close(status, new Metadata());
            }

            @Override
            public void onHalfClose() {
                if (!isRefused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private static @Nullable RaftRpcRequestProto header(Object message) {
        return switch (message) {
            case AppendEntriesRequestProto request -> request.getServerRequest();
            case RequestVoteRequestProto request -> request.getServerRequest();
            case InstallSnapshotRequestProto request -> request.getServerRequest();
            case StartLeaderElectionRequestProto request -> request.getServerRequest();
            case ReadIndexRequestProto request -> request.getServerRequest();
            default -> null;
        };
    }
}
