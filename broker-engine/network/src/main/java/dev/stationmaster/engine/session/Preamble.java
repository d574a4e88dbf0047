package dev.stationmaster.engine.session;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/// What the first bytes of a connection reveal about its peer.
public enum Preamble {
    /// Nothing has arrived, as with a port probe.
    NONE,
    /// An HTTP/1 request, a lone PING or an empty line.
    HEALTH_CHECK,
    TLS_HELLO,
    CLIENT;

    private static final int TLS_HANDSHAKE_RECORD = 22;
    private static final int PREFIX_BYTES = 8;
    private static final List<String> HEALTH_CHECKS = List.of("GET ", "HEAD ", "OPTIONS ", "PING", "\r", "\n");

    /// Does not consume the bytes.
    public static Preamble of(ByteBuf bytes) {
        if (!bytes.isReadable()) {
            return NONE;
        }
        if (bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE_RECORD) {
            return TLS_HELLO;
        }
        String prefix = bytes.toString(
                bytes.readerIndex(), Math.min(PREFIX_BYTES, bytes.readableBytes()), StandardCharsets.ISO_8859_1);
        return HEALTH_CHECKS.stream().anyMatch(prefix::startsWith) ? HEALTH_CHECK : CLIENT;
    }

    /// A handler that classifies the first read and then leaves the pipeline.
    static ChannelHandler reader(Consumer<Preamble> onRead) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                if (message instanceof ByteBuf bytes && bytes.isReadable()) {
                    onRead.accept(of(bytes));
                    context.pipeline().remove(this);
                }
                context.fireChannelRead(message);
            }
        };
    }
}
