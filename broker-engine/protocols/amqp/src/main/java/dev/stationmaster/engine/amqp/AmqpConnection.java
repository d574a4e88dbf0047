package dev.stationmaster.engine.amqp;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Method;
import dev.stationmaster.engine.net.LoginDeadline;
import dev.stationmaster.engine.session.ClosedReason;
import dev.stationmaster.engine.session.ProtocolConnection;
import dev.stationmaster.engine.session.ProtocolMeters.Refusal;
import dev.stationmaster.engine.stationclient.StationClient;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One client's socket. Frames are handled in order: while a request waits for the cluster, or a publish for the
/// [PublishGate], the socket is not read. Deliveries and confirms continue meanwhile. Confined to the event loop.
final class AmqpConnection extends ChannelInboundHandlerAdapter implements ProtocolConnection.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(AmqpConnection.class);
    private static final byte[] PROTOCOL_HEADER = {'A', 'M', 'Q', 'P', 0, 0, 9, 1};
    private static final WriteBufferWaterMark DELIVERY_WATER_MARK = new WriteBufferWaterMark(128 * 1024, 256 * 1024);
    private static final int CLOSE_TIMEOUT_TICKS = 4;

    /// Deliveries alone stay below this, so a client that publishes without reading them does not deadlock.
    private static final long RESPONSE_BYTES_MAX = 8 << 20;

    private final AmqpServices services;
    private final Channel socket;
    private final Executor executor;
    private final ProtocolConnection registration;
    private final FrameReader in;
    private final FrameWriter out;
    private final Handshake handshake;
    private final ConnectionWatch watch;
    private State state = State.AWAITING_HEADER;
    private @Nullable OpenConnection open;
    private @Nullable Future<?> ticker;
    private ClosedReason closedReason = ClosedReason.CLIENT_CLOSED;
    private String closedError = "";
    private boolean isAdmitted;
    private boolean isAwaitingRequest;
    private boolean isProcessing;
    private long bytesBeforeOpen;
    private int closingTicks;

    /// A connection only moves down this list.
    private enum State {
        AWAITING_HEADER,
        HANDSHAKE,
        OPEN,
        /// The broker has sent `connection.close` and awaits the response.
        CLOSING,
        /// Input is discarded until the socket closes. Closing it with unread input could destroy the last frame.
        DISCARDING
    }

    AmqpConnection(AmqpServices services, CompletableFuture<Void> topologyLoaded, Channel socket) {
        this.services = services;
        this.socket = socket;
        this.executor = task -> {
            try {
                socket.eventLoop().execute(task);
            } catch (RejectedExecutionException _) {
                // The node is stopping.
            }
        };
        this.registration = services.context().newConnection(socket.remoteAddress(), executor, this);
        this.in = new FrameReader(socket.alloc());
        this.out = new FrameWriter(socket, executor);
        this.handshake =
                new Handshake(services.context().stations(), registration, out, topologyLoaded, socket, executor);
        this.watch = new ConnectionWatch(out);
    }

    void install() {
        registration.watch(socket);
        socket.pipeline().addLast(this);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        socket.config().setWriteBufferWaterMark(DELIVERY_WATER_MARK);
        isAdmitted = registration.onOpened();
        ticker = socket.eventLoop()
                .scheduleWithFixedDelay(
                        this::onTick, ConnectionWatch.TICK_MILLIS, ConnectionWatch.TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        registration.onActivity();
        watch.onRead();
        bytesBeforeOpen += open == null ? bytes.readableBytes() : 0;
        in.append(bytes);
        if (open == null && bytesBeforeOpen > LoginDeadline.BYTES_MAX) {
            fail(
                    AmqpException.tooLarge(
                            ReplyCode.FRAME_ERROR, "a handshake", bytesBeforeOpen, LoginDeadline.BYTES_MAX),
                    0);
        }
        process();
    }

    private void process() {
        if (isProcessing) {
            return;
        }
        isProcessing = true;
        boolean needsInput = true;
        try {
            needsInput = handleFrames();
        } catch (RuntimeException e) {
            // The frames' boundaries are lost.
            fail(AmqpException.of(e), 0);
            state = State.DISCARDING;
        } finally {
            isProcessing = false;
        }
        if (state == State.DISCARDING) {
            in.clear();
        }
        in.compact();
        socket.config().setAutoRead(needsInput);
    }

    /// @return false if reading must pause
    private boolean handleFrames() {
        if (state == State.AWAITING_HEADER) {
            readProtocolHeader();
        }
        while (state != State.AWAITING_HEADER && state != State.DISCARDING) {
            if (state != State.CLOSING && (isAwaitingRequest || hasTooManyResponses())) {
                return false;
            }
            Frame frame = in.peek();
            if (frame == null) {
                break;
            }
            if (state == State.OPEN
                    && open != null
                    && frame.methodId() == MethodCodec.BASIC_PUBLISH
                    && !open.scope().gate().tryPass()) {
                return false;
            }
            in.skip(frame);
            handle(frame);
        }
        return true;
    }

    private boolean hasTooManyResponses() {
        return out.pendingBytes()
                > RESPONSE_BYTES_MAX + services.context().stations().payloadBytesMax();
    }

    private void readProtocolHeader() {
        byte[] header = in.take(PROTOCOL_HEADER.length);
        if (header == null) {
            return;
        }
        if (!Arrays.equals(header, PROTOCOL_HEADER)) {
            registration.countRefusal(Refusal.UNSUPPORTED);
            closedReason = ClosedReason.BAD_PROTOCOL_VERSION;
            closedError = "the client does not use AMQP 0-9-1";
            state = State.DISCARDING;
            socket.writeAndFlush(Unpooled.copiedBuffer(PROTOCOL_HEADER)).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        SslHandler tls = socket.pipeline().get(SslHandler.class);
        if (tls != null) {
            registration.onTls(tls.engine().getSession());
        }
        state = State.HANDSHAKE;
        handshake.start();
    }

    private void handle(Frame frame) {
        int methodId = frame.methodId();
        CompletableFuture<Void> handled;
        try {
            handled = dispatch(frame, methodId);
        } catch (RuntimeException e) {
            handled = CompletableFuture.failedFuture(e);
        }
        if (handled.state() != Future.State.SUCCESS) {
            isAwaitingRequest = true;
            handled.whenComplete((_, failure) -> {
                isAwaitingRequest = false;
                if (failure != null) {
                    fail(AmqpException.of(failure), methodId);
                }
                resume();
            });
        }
    }

    /// In a task of its own, because the caller may be in the middle of a change.
    private void resume() {
        executor.execute(this::process);
    }

    private CompletableFuture<Void> dispatch(Frame frame, int methodId) {
        if (state == State.CLOSING) {
            if (methodId == MethodCodec.CONNECTION_CLOSE_OK || methodId == MethodCodec.CONNECTION_CLOSE) {
                drop(closedReason);
            }
            return AmqpChannel.DONE;
        }
        if (frame.channel() != 0 && frame.type() != Frame.HEARTBEAT && open != null) {
            return open.handle(frame);
        }
        if (frame.channel() != 0 || frame.type() == Frame.HEADER || frame.type() == Frame.BODY) {
            throw new AmqpException(
                    ReplyCode.UNEXPECTED_FRAME,
                    "unexpected frame of type " + frame.type() + " on channel " + frame.channel());
        }
        return frame.type() == Frame.HEARTBEAT
                ? AmqpChannel.DONE
                : onConnectionMethod(MethodCodec.decode(methodId, frame.methodFields()));
    }

    private CompletableFuture<Void> onConnectionMethod(MethodCodec.Request request) {
        if (request.method() instanceof AMQP.Connection.Close) {
            return release()
                    .whenComplete((_, _) -> finish(new AMQP.Connection.CloseOk.Builder().build(), State.DISCARDING));
        }
        if (!isAdmitted) {
            registration.countRefusal(Refusal.LIMIT);
            int limit = services.context().sessions().limits().connectionsMax();
            close(ClosedReason.CONNECTIONS_EXCEEDED, "the node's limit of " + limit + " connections is reached");
            return AmqpChannel.DONE;
        }
        if (state == State.HANDSHAKE) {
            return handshake.handle(request, this::onOpen);
        }
        if (request.method() instanceof AMQP.Connection.UpdateSecret) {
            // It renews tokens. A password does not expire, and changing one ends the user's connections.
            out.method(0, new AMQP.Connection.UpdateSecretOk.Builder().build());
            return AmqpChannel.DONE;
        }
        throw new AmqpException(
                ReplyCode.COMMAND_INVALID, request.method().protocolMethodName() + " is not allowed on channel 0");
    }

    private void onOpen(Handshake.Result result) {
        if (state != State.HANDSHAKE) {
            return;
        }
        LoginDeadline.cancel(socket);
        in.setFrameBytesMax(result.tuning().frameBytesMax());
        out.setFrameBytesMax(result.tuning().frameBytesMax());
        watch.setHeartbeat(result.tuning().heartbeatSeconds());
        String name = result.name().isEmpty() ? "amqp-" + registration.clientId() : result.name();
        StationClient client = services.context().stations().open(result.identity(), name, socket.eventLoop());
        PublishGate gate = new PublishGate(client, out, result.wantsBlockedNotice(), this::resume);
        ConnectionScope scope = ConnectionScope.of(services, client, registration, out, gate, result);
        open = new OpenConnection(this, scope, result.tuning().channelsMax());
        state = State.OPEN;
        registration.onAccepted();
        out.method(0, new AMQP.Connection.OpenOk.Builder().build());
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (open != null) {
            open.scope().client().setDeliveriesPaused(!socket.isWritable());
        }
        if (socket.isWritable()) {
            resume();
        }
    }

    private void onTick() {
        if (isEnding()) {
            if (++closingTicks > CLOSE_TIMEOUT_TICKS) {
                drop(closedReason);
            }
            return;
        }
        boolean isReading = socket.config().isAutoRead() && !isAwaitingRequest;
        try {
            if (open != null) {
                open.onTick(isReading);
            }
            watch.onTick(isReading).ifPresent(this::drop);
        } catch (RuntimeException e) {
            fail(AmqpException.of(e), 0);
        }
    }

    /// Closes the connection with an error, whatever its code.
    void fail(AmqpException failure, int methodId) {
        if (isEnding()) {
            return;
        }
        boolean isLogin = open == null && failure.code() == ReplyCode.ACCESS_REFUSED;
        if (!isLogin) {
            failure.refusal().ifPresent(registration::countRefusal);
        }
        boolean isByBroker =
                failure.code() == ReplyCode.CONNECTION_FORCED || failure.code() == ReplyCode.RESOURCE_ERROR;
        ClosedReason reason = isByBroker ? ClosedReason.SERVER_CLOSED : ClosedReason.PROTOCOL_VIOLATION;
        sendClose(isLogin ? ClosedReason.AUTHENTICATION_FAILURE : reason, failure, methodId);
    }

    @Override
    public void close(ClosedReason reason, String error) {
        if (!isEnding()) {
            sendClose(
                    reason, new AmqpException(ReplyCode.CONNECTION_FORCED, error.isEmpty() ? reason.text() : error), 0);
        }
    }

    private void sendClose(ClosedReason reason, AmqpException failure, int methodId) {
        LOG.debug("[client {}] Closing AMQP connection: {}", registration.clientId(), failure.replyText());
        if (state == State.AWAITING_HEADER) {
            drop(reason);
            return;
        }
        closedReason = reason;
        closedError = failure.replyText();
        finish(
                new AMQP.Connection.Close.Builder()
                        .replyCode(failure.code().number())
                        .replyText(failure.replyText())
                        .classId(methodId >>> 16)
                        .methodId(methodId & 0xffff)
                        .build(),
                State.CLOSING);
        // The caller may be a channel in the middle of a request.
        executor.execute(this::release);
        resume();
    }

    private void finish(Method last, State next) {
        if (!isEnding()) {
            state = next;
            out.method(0, last);
            out.seal();
        }
    }

    private boolean isEnding() {
        return state == State.CLOSING || state == State.DISCARDING;
    }

    private void drop(ClosedReason reason) {
        closedReason = reason;
        state = State.DISCARDING;
        socket.close();
    }

    private CompletableFuture<Void> release() {
        return open == null ? AmqpChannel.DONE : open.release();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException || cause instanceof DecoderException) {
            drop(isEnding() ? closedReason : ClosedReason.READ_ERROR);
        } else {
            fail(AmqpException.of(cause), 0);
        }
    }

    /// Also called for a socket that never became active.
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        state = State.DISCARDING;
        out.seal();
        in.clear();
        if (ticker != null) {
            ticker.cancel(false);
        }
        registration.onClosed(closedReason, closedError);
        release();
    }

    @Override
    public long pendingBytes() {
        return out.pendingBytes();
    }
}
