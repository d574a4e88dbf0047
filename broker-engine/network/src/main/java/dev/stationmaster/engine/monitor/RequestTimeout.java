package dev.stationmaster.engine.monitor;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Closes an HTTP connection whose request stays incomplete, however many bytes of it arrive, and one that stays idle.
/// First in the pipeline; confined to the event loop.
final class RequestTimeout extends ChannelInboundHandlerAdapter {
    /// From the first byte of a request or, for the first request, from the connect.
    static final Duration REQUEST = Duration.ofSeconds(10);

    /// From the end of a request to the first byte of the next.
    static final Duration IDLE = Duration.ofMinutes(5);

    private @Nullable Channel channel;
    private @Nullable Future<?> timer;
    private boolean idle;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel = context.channel();
        closeAfter(REQUEST);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (idle) {
            idle = false;
            closeAfter(REQUEST);
        }
        context.fireChannelRead(bytes);
    }

    void onRequestComplete() {
        idle = true;
        closeAfter(IDLE);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        channel = null;
        cancel();
    }

    private void closeAfter(Duration timeout) {
        cancel();
        Channel open = channel;
        if (open != null) {
            timer = open.eventLoop().schedule(() -> open.close(), timeout.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void cancel() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
