package dev.stationmaster.engine.amqpcodec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Everything of a message but its body.
///
/// The header `sm-amqp` stores it as `version:u8 | exchange:shortstr | routing key:shortstr | properties`, where the
/// version is 1 and the properties are those of the content header, unchanged.
public record Envelope(String exchange, String routingKey, MessageProperties properties) {
    private static final int VERSION = 1;

    /// Empty if the bytes are not valid: any NATS client can set the header.
    public static Optional<Envelope> decode(byte[] stored) {
        return stored.length == 0 ? Optional.empty() : read(Unpooled.wrappedBuffer(stored), 0);
    }

    /// @param trailingBytes that follow it in the buffer
    public static Optional<Envelope> read(ByteBuf in, int trailingBytes) {
        try {
            WireFormat.require(in, 1);
            if (in.readByte() != VERSION) {
                return Optional.empty();
            }
            String exchange = WireFormat.readShortString(in);
            String routingKey = WireFormat.readShortString(in);
            WireFormat.require(in, trailingBytes);
            byte[] properties = WireFormat.readBytes(in, in.readableBytes() - trailingBytes);
            return Optional.of(new Envelope(exchange, routingKey, MessageProperties.parse(properties)));
        } catch (AmqpSyntaxException _) {
            return Optional.empty();
        }
    }

    public byte[] encode() {
        byte[] source = exchange.getBytes(StandardCharsets.UTF_8);
        byte[] key = routingKey.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(3 + source.length + key.length + properties.encoded().length)
                .put((byte) VERSION)
                .put((byte) source.length)
                .put(source)
                .put((byte) key.length)
                .put(key)
                .put(properties.encoded())
                .array();
    }

    public Envelope with(MessageProperties changed) {
        return new Envelope(exchange, routingKey, changed);
    }
}
