package dev.stationmaster.engine.contract;

import dev.stationmaster.engine.input.InvalidInputException;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A header value in a stored [AmqpEnvelope], kept in its encoding so that it keeps its type. The type tags are
/// RabbitMQ's. Immutable.
final class AmqpValue {
    private static final int NESTING_MAX = 32;
    private static final int SHORT_STRING_BYTES_MAX = 255;

    /// After the tag of a string, table or array comes its length.
    private static final int CONTENT_OFFSET = 5;

    /// Valid, and begins with the type tag.
    private final byte[] encoded;

    private AmqpValue(byte[] encoded) {
        this.encoded = encoded;
    }

    /// Reads fields to the end of the buffer. Of fields with the same name the first counts.
    ///
    /// @throws IllegalArgumentException or `BufferUnderflowException` if they are malformed
    static Map<String, AmqpValue> readTable(ByteBuffer in) {
        Map<String, AmqpValue> fields = new LinkedHashMap<>();
        while (in.hasRemaining()) {
            fields.putIfAbsent(readShortString(in), read(in));
        }
        return fields;
    }

    private static AmqpValue read(ByteBuffer in) {
        int start = in.position();
        skip(in, 1);
        byte[] encoded = new byte[in.position() - start];
        in.get(start, encoded);
        return new AmqpValue(encoded);
    }

    private static void skip(ByteBuffer in, int depth) {
        byte tag = in.get();
        ByteBuffer content = slice(
                in,
                switch (tag) {
                    case 'V' -> 0;
                    case 't', 'b', 'B' -> 1;
                    case 's', 'u' -> 2;
                    case 'I', 'i', 'f' -> 4;
                    case 'D' -> 5;
                    case 'l', 'L', 'd', 'T' -> 8;
                    case 'S', 'x', 'A', 'F' -> in.getInt();
                    default -> throw new IllegalArgumentException("unknown field type " + tag);
                });
        if (tag != 'A' && tag != 'F') {
            return;
        }
        if (depth >= NESTING_MAX) {
            throw new InvalidInputException("Tables and arrays are nested more than " + NESTING_MAX + " deep");
        }
        while (content.hasRemaining()) {
            if (tag == 'F') {
                slice(content, Byte.toUnsignedInt(content.get()));
            }
            skip(content, depth + 1);
        }
    }

    /// Takes the next bytes off the buffer.
    static ByteBuffer slice(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("a field needs " + length + " bytes, but has " + in.remaining());
        }
        ByteBuffer slice = in.slice(in.position(), length);
        in.position(in.position() + length);
        return slice;
    }

    static String readShortString(ByteBuffer in) {
        return StandardCharsets.UTF_8
                .decode(slice(in, Byte.toUnsignedInt(in.get())))
                .toString();
    }

    /// @param what names the text in the error
    /// @throws InvalidInputException if it is too long
    static byte[] shortString(String what, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > SHORT_STRING_BYTES_MAX) {
            throw new InvalidInputException(what + " has " + bytes.length + " bytes; the limit in an AMQP message is "
                    + SHORT_STRING_BYTES_MAX);
        }
        return ByteBuffer.allocate(1 + bytes.length)
                .put((byte) bytes.length)
                .put(bytes)
                .array();
    }

    /// The fields, with their length before them.
    static byte[] encodeTable(Map<String, AmqpValue> fields) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        fields.forEach((name, value) -> {
            out.writeBytes(shortString("A header name", name));
            out.writeBytes(value.encoded);
        });
        return withLength(out.toByteArray());
    }

    private static byte[] withLength(byte[] content) {
        return ByteBuffer.allocate(4 + content.length)
                .putInt(content.length)
                .put(content)
                .array();
    }

    String typeName() {
        return switch (encoded[0]) {
            case 'V' -> "void";
            case 't' -> "boolean";
            case 'b' -> "int8";
            case 'B' -> "uint8";
            case 's' -> "int16";
            case 'u' -> "uint16";
            case 'I' -> "int32";
            case 'i' -> "uint32";
            case 'l', 'L' -> "int64";
            case 'f' -> "float";
            case 'd' -> "double";
            case 'D' -> "decimal";
            case 'T' -> "timestamp";
            case 'A' -> "array";
            case 'F' -> "table";
            default -> text().isPresent() ? "string" : "bytes";
        };
    }

    /// Empty unless it is a string of valid UTF-8.
    Optional<String> text() {
        try {
            return encoded[0] == 'S'
                    ? Optional.of(StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(content())
                            .toString())
                    : Optional.empty();
        } catch (CharacterCodingException _) {
            return Optional.empty();
        }
    }

    /// As [AmqpProperties#headers] describes.
    @Nullable
    Object toJson() {
        ByteBuffer in = ByteBuffer.wrap(encoded).position(1);
        return switch (encoded[0]) {
            case 'V' -> null;
            case 't' -> in.get() != 0;
            case 'b' -> (long) in.get();
            case 'B' -> Byte.toUnsignedLong(in.get());
            case 's' -> (long) in.getShort();
            case 'u' -> Short.toUnsignedLong(in.getShort());
            case 'I' -> (long) in.getInt();
            case 'i' -> Integer.toUnsignedLong(in.getInt());
            case 'l', 'L' -> in.getLong();
            case 'f' -> Double.valueOf(Float.toString(in.getFloat()));
            case 'd' -> in.getDouble();
            case 'D' -> BigDecimal.valueOf(in.getInt(2), Byte.toUnsignedInt(in.get()));
            case 'T' -> timestamp(in.getLong());
            case 'A' -> elements().stream().map(AmqpValue::toJson).toList();
            case 'F' -> toJson(readTable(content()));
            default ->
                text().orElseGet(() -> Base64.getEncoder()
                        .encodeToString(Arrays.copyOfRange(encoded, CONTENT_OFFSET, encoded.length)));
        };
    }

    static Map<String, @Nullable Object> toJson(Map<String, AmqpValue> fields) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        fields.forEach((name, value) -> json.put(name, value.toJson()));
        return Collections.unmodifiableMap(json);
    }

    /// Some clients send milliseconds. As seconds they would be after the year 9999, so they stay a number.
    static Object timestamp(long seconds) {
        return seconds >= 0 && seconds < 253_402_300_800L
                ? Instant.ofEpochSecond(seconds).toString()
                : seconds;
    }

    private ByteBuffer content() {
        return ByteBuffer.wrap(encoded).position(CONTENT_OFFSET);
    }

    private List<AmqpValue> elements() {
        List<AmqpValue> elements = new ArrayList<>();
        for (ByteBuffer in = content(); in.hasRemaining(); ) {
            elements.add(read(in));
        }
        return elements;
    }

    /// The inverse of [#toJson()]. The value and its parts keep the types of `previous` where those can hold them.
    ///
    /// @throws InvalidInputException if AMQP cannot represent it
    static AmqpValue of(@Nullable Object json, @Nullable AmqpValue previous) {
        if (previous != null
                && Objects.equals(
                        previous.toJson(), json instanceof Integer small ? (Object) small.longValue() : json)) {
            return previous;
        }
        char tag = previous == null ? 'V' : (char) previous.encoded[0];
        return switch (json) {
            case null -> tagged('V', new byte[0]);
            case Boolean flag -> tagged('t', new byte[] {(byte) (flag ? 1 : 0)});
            case Number number -> ofNumber(number, tag);
            case List<?> array -> ofArray(array, previous != null && tag == 'A' ? previous.elements() : List.of());
            case Map<?, ?> table ->
                ofTable(table, previous != null && tag == 'F' ? readTable(previous.content()) : Map.of());
            default -> ofString(json.toString(), tag);
        };
    }

    private static AmqpValue ofNumber(Number number, char tag) {
        if (tag == 'f') {
            return tagged(
                    'f', ByteBuffer.allocate(4).putFloat(number.floatValue()).array());
        }
        if (tag == 'D' && Double.isFinite(number.doubleValue())) {
            BigDecimal decimal = new BigDecimal(number.toString());
            if (decimal.scale() >= 0
                    && decimal.scale() <= 255
                    && decimal.unscaledValue().bitLength() < 32) {
                return tagged(
                        'D',
                        ByteBuffer.allocate(5)
                                .put((byte) decimal.scale())
                                .putInt(decimal.unscaledValue().intValue())
                                .array());
            }
        }
        if (tag == 'd' || !(number instanceof Integer || number instanceof Long)) {
            return tagged(
                    'd', ByteBuffer.allocate(8).putDouble(number.doubleValue()).array());
        }
        long value = number.longValue();
        int bytes = switch (tag) {
            case 'b', 'B' -> 1;
            case 's', 'u' -> 2;
            case 'I', 'i' -> 4;
            default -> 8;
        };
        AmqpValue narrow = ofInteger("bBsuIiLT".indexOf(tag) >= 0 ? tag : 'l', value, bytes);
        return bytes == 8 || Objects.equals(narrow.toJson(), value) ? narrow : ofInteger('l', value, 8);
    }

    private static AmqpValue ofInteger(char tag, long value, int bytes) {
        return tagged(
                tag, Arrays.copyOfRange(ByteBuffer.allocate(8).putLong(value).array(), 8 - bytes, 8));
    }

    private static AmqpValue ofString(String text, char tag) {
        try {
            return switch (tag) {
                case 'T' -> ofInteger('T', Instant.parse(text).getEpochSecond(), 8);
                case 'x' -> tagged('x', withLength(Base64.getDecoder().decode(text)));
                default -> tagged('S', withLength(text.getBytes(StandardCharsets.UTF_8)));
            };
        } catch (DateTimeParseException | IllegalArgumentException _) {
            return ofString(text, 'S');
        }
    }

    private static AmqpValue ofArray(List<?> array, List<AmqpValue> previous) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < array.size(); i++) {
            out.writeBytes(of(array.get(i), i < previous.size() ? previous.get(i) : null).encoded);
        }
        return tagged('A', withLength(out.toByteArray()));
    }

    private static AmqpValue ofTable(Map<?, ?> table, Map<String, AmqpValue> previous) {
        Map<String, AmqpValue> fields = new LinkedHashMap<>();
        table.forEach((name, value) -> fields.put(name.toString(), of(value, previous.get(name.toString()))));
        return tagged('F', encodeTable(fields));
    }

    private static AmqpValue tagged(char tag, byte[] content) {
        return read(ByteBuffer.allocate(1 + content.length)
                .put((byte) tag)
                .put(content)
                .flip());
    }
}
