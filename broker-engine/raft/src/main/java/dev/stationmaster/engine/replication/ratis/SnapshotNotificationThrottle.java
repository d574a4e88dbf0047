package dev.stationmaster.engine.replication.ratis;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Delays the end of each snapshot notification. A leader repeats the notification as soon as it is answered, which
/// would keep a core of both nodes busy for the whole transfer. The delay is below the heartbeat interval.
final class SnapshotNotificationThrottle implements ServerInterceptor {
    private static final Duration DELAY = Duration.ofMillis(100);

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ServerCall.Listener<Q> listener = next.startCall(call, headers);
        if (!"installSnapshot".equals(call.getMethodDescriptor().getBareMethodName())) {
            return listener;
        }
        return new SimpleForwardingServerCallListener<>(listener) {
            @Override
            public void onHalfClose() {
                LockSupport.parkNanos(DELAY.toNanos());
                super.onHalfClose();
            }
        };
    }
}
