package dev.stationmaster.engine.amqpcodec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A value of a [FieldTable], kept as it was sent so that its type does not change on the way. The type tags are
/// RabbitMQ's. Immutable.
public final class FieldValue {
    public static final int NESTING_MAX = 32;

    public static final FieldValue VOID = new FieldValue(new byte[] {'V'});

    /// After the tag of a string, table or array comes its length.
    private static final int CONTENT_OFFSET = 5;

    /// Valid, and begins with the type tag.
    private final byte[] encoded;

    private FieldValue(byte[] encoded) {
        this.encoded = encoded;
    }

    public static FieldValue read(ByteBuf in) {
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
            default -> throw new AmqpSyntaxException("unknown field type 0x" + Integer.toHexString(tag));
        }
    }

    private static void skipNested(ByteBuf content, boolean hasNames, int depth) {
        if (depth >= NESTING_MAX) {
            throw AmqpSyntaxException.limit("tables and arrays are nested more than " + NESTING_MAX + " deep");
        }
        while (content.isReadable()) {
            if (hasNames) {
                content.skipBytes(WireFormat.readShortLength(content));
            }
            skip(content, depth + 1);
        }
    }

    public static FieldValue of(String text) {
        return sized('S', text.getBytes(StandardCharsets.UTF_8));
    }

    public static FieldValue of(long number) {
        return new FieldValue(
                ByteBuffer.allocate(9).put((byte) 'l').putLong(number).array());
    }

    public static FieldValue of(boolean flag) {
        return of('t', new byte[] {(byte) (flag ? 1 : 0)});
    }

    public static FieldValue of(double number) {
        return of('d', ByteBuffer.allocate(8).putDouble(number).array());
    }

    /// The inverse of [#tag] and [#bytes].
    public static FieldValue of(char tag, byte[] bytes) {
        return isSized(tag)
                ? sized(tag, bytes)
                : read(Unpooled.buffer().writeByte(tag).writeBytes(bytes));
    }

    private static boolean isSized(char tag) {
        return "SxAF".indexOf(tag) >= 0;
    }

    public static FieldValue of(Instant time) {
        return new FieldValue(ByteBuffer.allocate(9)
                .put((byte) 'T')
                .putLong(time.getEpochSecond())
                .array());
    }

    public static FieldValue of(FieldTable table) {
        return sized('F', table.encode());
    }

    public static FieldValue of(List<FieldValue> array) {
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

    /// Enforces the limit on nesting for a table or array that was built, so that it can be read again.
    public FieldValue requireValid() {
        skip(Unpooled.wrappedBuffer(encoded), 1);
        return this;
    }

    public char tag() {
        return (char) encoded[0];
    }

    /// The encoding without the tag and the length.
    public byte[] bytes() {
        return Arrays.copyOfRange(encoded, isSized(tag()) ? CONTENT_OFFSET : 1, encoded.length);
    }

    public void writeTo(ByteBuf out) {
        out.writeBytes(encoded);
    }

    public boolean isVoid() {
        return encoded[0] == 'V';
    }

    public boolean isBoolean() {
        return encoded[0] == 't';
    }

    public boolean isTrue() {
        return encoded[0] == 't' && encoded[1] != 0;
    }

    /// Empty unless it is a string of valid UTF-8.
    public Optional<String> text() {
        return encoded[0] == 'S'
                ? WireFormat.text(encoded, CONTENT_OFFSET, encoded.length - CONTENT_OFFSET)
                : Optional.empty();
    }

    /// Empty unless it is an integer, of any width.
    public OptionalLong integer() {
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
    public FieldTable table() {
        return encoded[0] == 'F' ? FieldTable.parse(content()) : FieldTable.EMPTY;
    }

    /// As [#table], with a replacement character for bytes of a name that are not valid UTF-8. The names of a nested
    /// table are not validated when it is read.
    public FieldTable lossyTable() {
        Map<String, FieldValue> fields = new LinkedHashMap<>();
        ByteBuf content = encoded[0] == 'F' ? content() : Unpooled.EMPTY_BUFFER;
        while (content.isReadable()) {
            fields.putIfAbsent(content.readString(content.readUnsignedByte(), StandardCharsets.UTF_8), read(content));
        }
        return new FieldTable(fields);
    }

    /// Empty for other types.
    public List<FieldValue> array() {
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
    public FieldValue normalized() {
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
