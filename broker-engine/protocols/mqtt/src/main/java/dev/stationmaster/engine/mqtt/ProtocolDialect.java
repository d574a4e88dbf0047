package dev.stationmaster.engine.mqtt;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Set;

/// Clears the flags of bridges and of MQTT 3.1 that Netty's decoder would reject. It gets whole packets. Confined to
/// the event loop.
final class ProtocolDialect extends ChannelInboundHandlerAdapter {
    /// Mosquitto's bridges set it in the protocol level.
    private static final int BRIDGE_BIT = 0x80;

    private static final int DUP_BIT = 0b1000;

    /// The first bytes of PUBREL, SUBSCRIBE and UNSUBSCRIBE when version 3.1 sends them again.
    private static final Set<Integer> REPEATED = Set.of(0x6a, 0x8a, 0xaa);

    private boolean hasConnect;
    private boolean isBridge;
    private int level;

    boolean isBridge() {
        return isBridge;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf packet = (ByteBuf) message;
        int start = packet.readerIndex();
        if (!hasConnect) {
            hasConnect = true;
            readLevel(packet);
        } else if (level == ConnectRequest.LEVEL_V31 && REPEATED.contains((int) packet.getUnsignedByte(start))) {
            packet.setByte(start, packet.getByte(start) & ~DUP_BIT);
        }
        context.fireChannelRead(packet);
    }

    private void readLevel(ByteBuf connect) {
        int lengthEnd = connect.readerIndex() + 1;
        while (connect.getByte(lengthEnd) < 0) {
            lengthEnd++;
        }
        int name = lengthEnd + 1;
        if (name + Short.BYTES > connect.writerIndex()) {
            return;
        }
        int at = name + Short.BYTES + connect.getUnsignedShort(name);
        if (at < connect.writerIndex()) {
            isBridge = (connect.getByte(at) & BRIDGE_BIT) != 0;
            level = connect.getUnsignedByte(at) & ~BRIDGE_BIT;
            connect.setByte(at, level);
        }
    }
}
