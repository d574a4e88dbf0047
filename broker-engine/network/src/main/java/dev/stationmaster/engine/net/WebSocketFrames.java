package dev.stationmaster.engine.net;

import dev.stationmaster.engine.session.ClosedReason;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.compression.DecompressionException;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import javax.net.ssl.SSLException;

/// Bytes of the session ⇄ WebSocket frames. Frame boundaries mean nothing: a flush becomes one frame, or several of at
/// most 4096 bytes for a browser without compression; data frames of any kind are one stream of bytes.
final class WebSocketFrames extends ChannelDuplexHandler {
    private static final int BROWSER_FRAME_BYTES = 4096;

    private final boolean splitsFrames;
    private boolean failed;

    WebSocketFrames(boolean splitsFrames) {
        this.splitsFrames = splitsFrames;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!(message instanceof WebSocketFrame frame)) {
            context.fireChannelRead(message);
            return;
        }
        // Decompression has cleared the only reserved bit that may be set.
        if (failed || frame.rsv() != 0) {
            frame.release();
            fail(context, ClosedReason.PROTOCOL_VIOLATION);
            return;
        }
        switch (frame) {
            case PingWebSocketFrame ping -> context.writeAndFlush(new PongWebSocketFrame(ping.content()));
            case PongWebSocketFrame pong -> pong.release();
            case CloseWebSocketFrame close -> context.writeAndFlush(close).addListener(written -> context.close());
            default -> context.fireChannelRead(frame.content());
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (!(message instanceof ByteBuf bytes)) {
            context.write(message, promise);
            return;
        }
        while (splitsFrames && bytes.readableBytes() > BROWSER_FRAME_BYTES) {
            context.write(new BinaryWebSocketFrame(bytes.readRetainedSlice(BROWSER_FRAME_BYTES)));
        }
        context.write(new BinaryWebSocketFrame(bytes), promise);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        switch (cause) {
            // Netty's frame decoder has sent the close frame.
            case CorruptedWebSocketFrameException _ -> context.close();
            // Netty reports the size limit and corrupt data with the same exception; only the latter has a cause.
            case DecompressionException _ ->
                fail(
                        context,
                        cause.getCause() == null ? ClosedReason.PAYLOAD_EXCEEDED : ClosedReason.PROTOCOL_VIOLATION);
            case CodecException _
            when !(cause.getCause() instanceof SSLException) -> fail(context, ClosedReason.PROTOCOL_VIOLATION);
            default -> context.fireExceptionCaught(cause);
        }
    }

    private void fail(ChannelHandlerContext context, ClosedReason reason) {
        if (!failed) {
            failed = true;
            context.writeAndFlush(new CloseWebSocketFrame(reason.webSocketCode(), reason.text()));
            context.close();
        }
    }
}
