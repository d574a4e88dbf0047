package dev.stationmaster.engine.amqp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A value of a [FieldTable], kept as it was sent so that its type does not change on the way. The type tags are
/// RabbitMQ's. Immutable.
final class FieldValue {
    static final int NESTING_MAX = 32;

    /// After the tag of a string, table or array comes its length.
    private static final int CONTENT_OFFSET = 5;

    /// Valid, and begins with the type tag.
    private final byte[] encoded;

    private FieldValue(byte[] encoded) {
        this.encoded = encoded;
    }

    static FieldValue read(ByteBuf in) {
        int start = in.readerIndex();
        skip(in, 1);
        return new FieldValue(ByteBufUtil.getBytes(in, start, in.readerIndex() - start));
    }

    private static void skip(ByteBuf in, int depth) {
        WireFormat.require(in, 1);
        int tag = in.readUnsignedByte();
        switch (tag) {
            case 'V' -> {}
            case 't', 'b', 'B' -> WireFormat.skip(in, 1);
            case 's', 'u' -> WireFormat.skip(in, 2);
            case 'I', 'i', 'f' -> WireFormat.skip(in, 4);
            case 'D' -> WireFormat.skip(in, 5);
            case 'l', 'L', 'd', 'T' -> WireFormat.skip(in, 8);
            case 'S', 'x' -> in.skipBytes(WireFormat.readLongLength(in));
            case 'A', 'F' -> skipNested(in.readSlice(WireFormat.readLongLength(in)), tag == 'F', depth);
            default -> throw AmqpException.syntax("unknown field type 0x" + Integer.toHexString(tag));
        }
    }

    private static void skipNested(ByteBuf content, boolean hasNames, int depth) {
        if (depth >= NESTING_MAX) {
            throw AmqpException.limit(
                    ReplyCode.SYNTAX_ERROR, "tables and arrays are nested more than " + NESTING_MAX + " deep");
        }
        while (content.isReadable()) {
            if (hasNames) {
                content.skipBytes(WireFormat.readShortLength(content));
            }
            skip(content, depth + 1);
        }
    }

    static FieldValue of(String text) {
        return sized('S', text.getBytes(StandardCharsets.UTF_8));
    }

    static FieldValue of(long number) {
        return new FieldValue(
                ByteBuffer.allocate(9).put((byte) 'l').putLong(number).array());
    }

    static FieldValue of(Instant time) {
        return new FieldValue(ByteBuffer.allocate(9)
                .put((byte) 'T')
                .putLong(time.getEpochSecond())
                .array());
    }

    static FieldValue of(FieldTable table) {
        return sized('F', table.encode());
    }

    static FieldValue of(List<FieldValue> array) {
        ByteBuf content = Unpooled.buffer();
        array.forEach(value -> value.writeTo(content));
        return sized('A', ByteBufUtil.getBytes(content));
    }

    private static FieldValue sized(char tag, byte[] content) {
        return new FieldValue(ByteBuffer.allocate(CONTENT_OFFSET + content.length)
                .put((byte) tag)
                .putInt(content.length)
                .put(content)
                .array());
    }

    void writeTo(ByteBuf out) {
        out.writeBytes(encoded);
    }

    boolean isVoid() {
        return encoded[0] == 'V';
    }

    boolean isBoolean() {
        return encoded[0] == 't';
    }

    boolean isTrue() {
        return encoded[0] == 't' && encoded[1] != 0;
    }

    /// Empty unless it is a string of valid UTF-8.
    Optional<String> text() {
        return encoded[0] == 'S'
                ? WireFormat.text(encoded, CONTENT_OFFSET, encoded.length - CONTENT_OFFSET)
                : Optional.empty();
    }

    /// Empty unless it is an integer, of any width.
    OptionalLong integer() {
        ByteBuffer value = ByteBuffer.wrap(encoded);
        return switch (encoded[0]) {
            case 'b' -> OptionalLong.of(value.get(1));
            case 'B' -> OptionalLong.of(Byte.toUnsignedLong(value.get(1)));
            case 's' -> OptionalLong.of(value.getShort(1));
            case 'u' -> OptionalLong.of(Short.toUnsignedLong(value.getShort(1)));
            case 'I' -> OptionalLong.of(value.getInt(1));
            case 'i' -> OptionalLong.of(Integer.toUnsignedLong(value.getInt(1)));
            case 'l', 'L' -> OptionalLong.of(value.getLong(1));
            default -> OptionalLong.empty();
        };
    }

    /// Empty for other types.
    FieldTable table() {
        return encoded[0] == 'F' ? FieldTable.parse(content()) : FieldTable.EMPTY;
    }

    /// Empty for other types.
    List<FieldValue> array() {
        List<FieldValue> values = new ArrayList<>();
        ByteBuf content = encoded[0] == 'A' ? content() : Unpooled.EMPTY_BUFFER;
        while (content.isReadable()) {
            values.add(read(content));
        }
        return values;
    }

    private ByteBuf content() {
        return Unpooled.wrappedBuffer(encoded).skipBytes(CONTENT_OFFSET);
    }

    /// Clients differ in the width that they choose for an integer, so that does not count.
    FieldValue normalized() {
        OptionalLong number = integer();
        return number.isPresent() ? of(number.getAsLong()) : this;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FieldValue value && Arrays.equals(encoded, value.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }

    @Override
    public String toString() {
        OptionalLong number = integer();
        return number.isPresent()
                ? Long.toString(number.getAsLong())
                : text().map(text -> "'" + text + "'").orElse("a value of type '" + (char) encoded[0] + "'");
    }
}
