package dev.stationmaster.engine.link;

import dev.stationmaster.engine.replication.Isolation;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/// Silently drops a connection's traffic in both directions during an [Isolation] of this node. A connection that has
/// lost bytes is closed when the isolation ends. Confined to the connection's event loop.
final class IsolationFilter extends ChannelDuplexHandler {
    private static final long CHECK_MILLIS = 100;

    private boolean hasDropped;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!tryDrop(context, message)) {
            context.fireChannelRead(message);
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (tryDrop(context, message)) {
            promise.trySuccess();
        } else {
            context.write(message, promise);
        }
    }

    private boolean tryDrop(ChannelHandlerContext context, Object message) {
        if (!hasDropped && Isolation.isLocal()) {
            hasDropped = true;
            closeAfterIsolation(context);
        }
        if (hasDropped) {
            ReferenceCountUtil.release(message);
        }
        return hasDropped;
    }

    private static void closeAfterIsolation(ChannelHandlerContext context) {
        if (Isolation.isLocal() && context.channel().isOpen()) {
            context.executor().schedule(() -> closeAfterIsolation(context), CHECK_MILLIS, TimeUnit.MILLISECONDS);
        } else {
            context.close();
        }
    }
}
