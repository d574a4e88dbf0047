package dev.stationmaster.engine.grpc;

import dev.stationmaster.engine.net.LoginDeadline;
import dev.stationmaster.engine.session.ClosedReason;
import dev.stationmaster.engine.session.ProtocolMeters.Refusal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Enforces the limits of a connection that grpc-java lacks: those before the login, and a write deadline. Confined to
/// the connection's event loop.
///
/// ```
/// socket - TLS - ConnectionGuard - grpc-java's HTTP/2 handler - CloseRequests
/// ```
final class ConnectionGuard extends ChannelDuplexHandler {
    /// Calls that any connection may have open before its login.
    static final int OWN_CALLS_MAX = 8;

    /// Further such calls, of all connections together.
    static final int SHARED_CALLS_MAX = 4096;

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionGuard.class);
    private static final long WRITE_DEADLINE_SECONDS = 60;
    private static final long LINGER_MILLIS = 1_000;

    /// grpc-java gives a connection the window of one call, so one paused call would stop all others.
    private static final int CONNECTION_WINDOW_BYTES = 8 * GrpcServer.CALL_WINDOW_BYTES;

    private final GrpcConnection connection;
    private final Channel channel;
    private final Semaphore sharedCalls;
    private @Nullable Http2Connection http2;
    private boolean hasWriteDeadline;
    private boolean isLoggedIn;
    private long bytesBeforeLogin;
    private int sharedCallCount;

    ConnectionGuard(GrpcConnection connection, Channel channel, Semaphore sharedCalls) {
        this.connection = connection;
        this.channel = channel;
        this.sharedCalls = sharedCalls;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.fireChannelActive();
        context.pipeline().addLast(new CloseRequests());
        Http2ConnectionHandler handler = context.pipeline().get(Http2ConnectionHandler.class);
        if (handler == null) {
            abort();
            return;
        }
        http2 = handler.connection();
        http2.addListener(new Http2ConnectionAdapter() {
            @Override
            public void onGoAwaySent(int lastStreamId, long errorCode, ByteBuf debugData) {
                if (errorCode != Http2Error.NO_ERROR.code()) {
                    connection.onProtocolError();
                    closeAfterLinger();
                } else {
                    // Every other cause has set its reason before, so this is grpc-java's keepalive timeout.
                    connection.setClosedReason(
                            hasWriteDeadline ? ClosedReason.SLOW_CONSUMER_DEADLINE : ClosedReason.STALE_CONNECTION);
                }
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        connection.onActivity();
        if (isLoggedIn) {
            context.fireChannelRead(bytes);
            return;
        }
        bytesBeforeLogin += ((ByteBuf) bytes).readableBytes();
        context.fireChannelRead(bytes);
        if (!tryReserveCalls()) {
            connection.abort(ClosedReason.CONNECTIONS_EXCEEDED, Refusal.LIMIT);
        } else if (isPaused()) {
            // A first request may be large, and its client cannot know when the password has been checked.
            channel.config().setAutoRead(false);
            connection.onPaused();
        }
    }

    /// Counts HTTP/2 streams, because a refused call keeps its memory until the client closes its side.
    private boolean tryReserveCalls() {
        int missing = http2 == null ? 0 : http2.numActiveStreams() - OWN_CALLS_MAX - sharedCallCount;
        if (missing <= 0) {
            return true;
        }
        boolean isReserved = sharedCalls.tryAcquire(missing);
        sharedCallCount += isReserved ? missing : 0;
        return isReserved;
    }

    private void releaseCalls() {
        sharedCalls.release(sharedCallCount);
        sharedCallCount = 0;
    }

    /// Whether the client has sent all that it may before a login.
    boolean isPaused() {
        return !isLoggedIn && bytesBeforeLogin > LoginDeadline.BYTES_MAX;
    }

    /// The HTTP/2 handler asks for more whenever auto-read is off.
    @Override
    public void read(ChannelHandlerContext context) {
        if (!isPaused()) {
            context.read();
        }
    }

    void onFirstLogin() {
        isLoggedIn = true;
        LoginDeadline.cancel(channel);
        releaseCalls();
        if (http2 != null) {
            try {
                http2.local()
                        .flowController()
                        .incrementWindowSize(
                                http2.connectionStream(), CONNECTION_WINDOW_BYTES - GrpcServer.CALL_WINDOW_BYTES);
            } catch (Http2Exception e) {
                throw new IllegalStateException("Failed to widen the connection's flow-control window", e);
            }
            channel.flush();
        }
        channel.config().setAutoRead(true);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        context.flush();
        maybeStartWriteDeadline(context);
    }

    /// An empty write marks the end of what the socket did not take. Writability would not show a client that has
    /// stopped
    /// reading, because its calls pause below the channel's high-water mark.
    private void maybeStartWriteDeadline(ChannelHandlerContext context) {
        if (hasWriteDeadline || pendingBytes() == 0 || !channel.isActive()) {
            return;
        }
        hasWriteDeadline = true;
        Future<?> deadline = context.executor()
                .schedule(
                        () -> connection.abort(ClosedReason.SLOW_CONSUMER_DEADLINE, Refusal.LIMIT),
                        WRITE_DEADLINE_SECONDS,
                        TimeUnit.SECONDS);
        context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            deadline.cancel(false);
            hasWriteDeadline = false;
            if (written.isSuccess()) {
                context.executor().execute(() -> flush(context));
            }
        });
    }

    /// Bytes that wait for the socket. Any thread.
    long pendingBytes() {
        ChannelOutboundBuffer pending = channel.unsafe().outboundBuffer();
        return pending == null ? 0 : pending.totalPendingWriteBytes();
    }

    /// Failures of the socket and of TLS.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        LOG.debug("gRPC connection from {} failed: {}", channel.remoteAddress(), failure.toString());
        connection.setClosedReason(ClosedReason.READ_ERROR);
        abort();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        releaseCalls();
        context.fireChannelInactive();
    }

    /// Sends GOAWAY and gives the client a moment to read the status of its calls.
    void closeGracefully() {
        // In a task, to follow the trailers that grpc-java has queued.
        channel.eventLoop().execute(() -> {
            ChannelHandlerContext last = channel.pipeline().context(CloseRequests.class);
            if (last != null) {
                last.close();
            }
        });
        closeAfterLinger();
    }

    private void closeAfterLinger() {
        channel.eventLoop().schedule(this::abort, LINGER_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Closes the socket, whatever calls are open.
    void abort() {
        ChannelHandlerContext own = channel.pipeline().context(this);
        if (own != null) {
            own.close();
        }
    }

    /// grpc-java defers `Channel.close` until all calls have ended, which would let a client outlast its
    /// [LoginDeadline]. After the login, only the server's shutdown calls it.
    private final class CloseRequests extends ChannelOutboundHandlerAdapter {
        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            connection.setClosedReason(isLoggedIn ? ClosedReason.SERVER_SHUTDOWN : ClosedReason.AUTHENTICATION_TIMEOUT);
            context.close(promise);
            if (!isLoggedIn) {
                abort();
            }
        }
    }
}
