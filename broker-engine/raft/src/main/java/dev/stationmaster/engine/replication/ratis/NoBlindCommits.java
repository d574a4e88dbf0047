package dev.stationmaster.engine.replication.ratis;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Has a follower commit only what its leader has compared with it.
///
/// A heartbeat that names no entry before it, as Ratis 3.3 sends them while data is on its way, proves nothing of what
/// the follower has; Ratis takes its entry 0 for committed all the same. Where that is one of a former leader, the
/// follower then refuses the right one for ever: it has no users, no stations, and its copies of a group are none.
final class NoBlindCommits implements ServerInterceptor {
    private static final long NONE = -1;

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            @SuppressWarnings("unchecked") // of the same type as the message
            public void onMessage(Q message) {
                super.onMessage(message instanceof AppendEntriesRequestProto request ? (Q) checked(request) : message);
            }
        };
    }

    static AppendEntriesRequestProto checked(AppendEntriesRequestProto request) {
        if (request.hasPreviousLog()) {
            return request;
        }
        int entries = request.getEntriesCount();
        long last = entries == 0 ? NONE : request.getEntries(entries - 1).getIndex();
        return request.getLeaderCommit() <= last
                ? request
                : request.toBuilder().setLeaderCommit(last).build();
    }
}
