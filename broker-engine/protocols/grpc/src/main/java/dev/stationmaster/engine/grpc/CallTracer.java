package dev.stationmaster.engine.grpc;

import dev.stationmaster.engine.net.LoginDeadline;
import dev.stationmaster.engine.net.ReassemblyBudget;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import dev.stationmaster.engine.session.ClosedReason;
import dev.stationmaster.engine.session.ProtocolMeters.Refusal;
import io.grpc.Context;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sees what grpc-java does with a call out of its handler's sight. It charges a request to the reassembly budget from
/// its first bytes until it is processed, and counts the call's refusal. Confined to the connection's event loop.
final class CallTracer extends ServerStreamTracer {
    /// Not charged, so that settlements and small messages pass when the budget is used up.
    static final int FREE_BYTES = 16 * 1024;

    private static final long RECEIVE_SECONDS_MAX = 60;

    /// What can still arrive after a refusal, if the client reads its responses.
    private static final int REFUSED_BYTES_MAX = 2 * GrpcServer.CALL_WINDOW_BYTES;

    private static final Context.Key<CallTracer> KEY = Context.key("stationmaster-call-tracer");

    private final ProtocolContext context;
    private @Nullable GrpcConnection connection;

    /// Null for health and reflection.
    private @Nullable StationCall<?> call;

    private @Nullable Future<?> deadline;
    private ReassemblyBudget.@Nullable Reservation reservation;
    private long receivedBytes;
    private long reservedBytes;

    CallTracer(ProtocolContext context) {
        this.context = context;
    }

    /// Of the call that is being started.
    static CallTracer current() {
        return Objects.requireNonNull(KEY.get());
    }

    @Override
    public Context filterContext(Context callContext) {
        return callContext.withValue(KEY, this);
    }

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> info) {
        connection = info.getAttributes().get(GrpcConnection.KEY);
    }

    void attach(StationCall<?> stationCall) {
        call = stationCall;
    }

    @Override
    public void inboundWireSize(long bytes) {
        receivedBytes += bytes;
        long uncharged = receivedBytes - FREE_BYTES - reservedBytes;
        if (uncharged <= 0 || connection == null) {
            return;
        }
        if (call != null && !call.isEnded()) {
            charge(uncharged, call, connection);
        } else if (receivedBytes - reservedBytes > (call == null ? LoginDeadline.BYTES_MAX : REFUSED_BYTES_MAX)) {
            connection.abort(ClosedReason.PAYLOAD_EXCEEDED, Refusal.LIMIT);
        }
    }

    private void charge(long bytes, StationCall<?> receiver, GrpcConnection open) {
        if (reservation == null) {
            reservation =
                    context.reassembly().newReservation(() -> open.eventLoop().execute(() -> onEvicted(open)));
        }
        if (!reservation.tryGrow(bytes)) {
            receiver.end(Status.RESOURCE_EXHAUSTED.withDescription("this node holds its limit of "
                    + context.reassembly().bytesMax() + " bytes of unprocessed requests; retry later"));
            return;
        }
        reservedBytes += bytes;
        if (deadline == null) {
            deadline = open.eventLoop()
                    .schedule(
                            () -> open.abort(ClosedReason.STALE_CONNECTION, Refusal.LIMIT),
                            RECEIVE_SECONDS_MAX,
                            TimeUnit.SECONDS);
        }
    }

    /// Ending the call would not free the bytes of a client that does not read.
    private void onEvicted(GrpcConnection open) {
        if (reservation != null && reservation.isEvicted() && deadline != null) {
            open.abort(ClosedReason.STALE_CONNECTION, Refusal.LIMIT);
        }
    }

    @Override
    public void inboundMessageRead(int number, long wireBytes, long uncompressedBytes) {
        if (reservation != null) {
            reservation.markComplete();
        }
        cancelDeadline();
        if (call == null) {
            receivedBytes = 0;
        }
    }

    /// The call no longer holds the request.
    void release() {
        if (reservation != null) {
            reservation.release();
        }
        reservedBytes = 0;
        receivedBytes = 0;
    }

    @Override
    public void streamClosed(Status status) {
        cancelDeadline();
        release();
        switch (status.getCode()) {
            case PERMISSION_DENIED -> context.meters().onRefused(Refusal.PERMISSION);
            case INVALID_ARGUMENT, INTERNAL -> context.meters().onRefused(Refusal.MALFORMED);
            case RESOURCE_EXHAUSTED -> context.meters().onRefused(Refusal.LIMIT);
            case UNIMPLEMENTED -> context.meters().onRefused(Refusal.UNSUPPORTED);
            default -> {
                // Refused logins are counted where they are checked.
            }
        }
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }
}
