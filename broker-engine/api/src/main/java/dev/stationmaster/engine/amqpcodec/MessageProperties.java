package dev.stationmaster.engine.amqpcodec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The properties of a message as its content header holds them: a flag for each, then those that are present.
/// Immutable.
public final class MessageProperties {
    private static final List<Property> ALL = List.of(Property.values());

    /// The lowest two flags stand for no property.
    private static final int UNDEFINED_FLAGS = 0b11;

    public static final MessageProperties NONE = parse(new byte[2]);

    private final byte[] encoded;

    /// With the length before a string or table.
    private final Map<Property, byte[]> values;

    private final FieldTable headers;

    /// In the order of the wire.
    public enum Property {
        CONTENT_TYPE(15, 's'),
        CONTENT_ENCODING(14, 's'),
        HEADERS(13, 't'),
        DELIVERY_MODE(12, 'o'),
        PRIORITY(11, 'o'),
        CORRELATION_ID(10, 's'),
        REPLY_TO(9, 's'),
        EXPIRATION(8, 's'),
        MESSAGE_ID(7, 's'),
        TIMESTAMP(6, 'q'),
        TYPE(5, 's'),
        USER_ID(4, 's'),
        APP_ID(3, 's'),
        CLUSTER_ID(2, 's');

        private final int flag;

        /// As in the signatures of `MethodCodec`.
        private final char type;

        Property(int bit, char type) {
            this.flag = 1 << bit;
            this.type = type;
        }
    }

    private MessageProperties(byte[] encoded, Map<Property, byte[]> values, FieldTable headers) {
        this.encoded = encoded;
        this.values = values;
        this.headers = headers;
    }

    public static MessageProperties parse(byte[] encoded) {
        ByteBuf in = Unpooled.wrappedBuffer(encoded);
        WireFormat.require(in, 2);
        int flags = in.readUnsignedShort();
        if ((flags & UNDEFINED_FLAGS) != 0) {
            throw new AmqpSyntaxException(
                    "the property flags 0x" + Integer.toHexString(flags) + " name unknown properties");
        }
        Map<Property, byte[]> values = new EnumMap<>(Property.class);
        FieldTable headers = FieldTable.EMPTY;
        for (Property property : ALL) {
            if ((flags & property.flag) == 0) {
                continue;
            }
            int start = in.readerIndex();
            switch (property.type) {
                case 's' -> in.skipBytes(WireFormat.readShortLength(in));
                case 't' -> headers = FieldTable.parse(in.readSlice(WireFormat.readLongLength(in)));
                case 'o' -> WireFormat.skip(in, 1);
                default -> WireFormat.skip(in, 8);
            }
            values.put(property, Arrays.copyOfRange(encoded, start, in.readerIndex()));
        }
        WireFormat.requireEnd(in, "a content header");
        return new MessageProperties(encoded, values, headers);
    }

    /// Nobody may change the array.
    public byte[] encoded() {
        return encoded;
    }

    public FieldTable headers() {
        return headers;
    }

    public boolean has(Property property) {
        return values.containsKey(property);
    }

    /// A string property; empty if it is absent or not valid UTF-8.
    public Optional<String> text(Property property) {
        byte[] value = values.get(property);
        return value == null ? Optional.empty() : WireFormat.text(value, 1, value.length - 1);
    }

    /// @param text fits a short string
    public MessageProperties withText(Property property, String text) {
        ByteBuf value = Unpooled.buffer();
        WireFormat.writeShortString(value, text);
        return with(property, ByteBufUtil.getBytes(value), headers);
    }

    /// @param property the delivery mode, the priority or the timestamp
    public MessageProperties withNumber(Property property, long number) {
        return with(
                property,
                property.type == 'o'
                        ? new byte[] {(byte) number}
                        : ByteBuffer.allocate(8).putLong(number).array(),
                headers);
    }

    public MessageProperties withHeaders(FieldTable table) {
        byte[] fields = table.encode();
        return with(
                Property.HEADERS,
                ByteBuffer.allocate(4 + fields.length)
                        .putInt(fields.length)
                        .put(fields)
                        .array(),
                table);
    }

    /// A string property that is present, with a replacement character for bytes that are not valid UTF-8.
    public String lossyText(Property property) {
        byte[] value = values.getOrDefault(property, new byte[1]);
        return new String(value, 1, value.length - 1, StandardCharsets.UTF_8);
    }

    /// The delivery mode, the priority or the timestamp; 0 if it is absent.
    public long number(Property property) {
        byte[] value = values.get(property);
        return value == null
                ? 0
                : value.length == 1
                        ? Byte.toUnsignedInt(value[0])
                        : ByteBuffer.wrap(value).getLong();
    }

    /// 0 if it is absent.
    public int priority() {
        return (int) number(Property.PRIORITY);
    }

    /// @param property not the headers
    public MessageProperties without(Property property) {
        Map<Property, byte[]> changed = new EnumMap<>(values);
        changed.remove(property);
        return of(changed, headers);
    }

    private MessageProperties with(Property property, byte[] value, FieldTable table) {
        Map<Property, byte[]> changed = new EnumMap<>(values);
        changed.put(property, value);
        return of(changed, table);
    }

    private static MessageProperties of(Map<Property, byte[]> changed, FieldTable table) {
        int flags = changed.keySet().stream().mapToInt(present -> present.flag).sum();
        ByteBuf out = Unpooled.buffer().writeShort(flags);
        changed.values().forEach(out::writeBytes);
        return new MessageProperties(ByteBufUtil.getBytes(out), changed, table);
    }
}
