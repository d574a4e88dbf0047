package dev.stationmaster.engine.contract;

import dev.stationmaster.engine.amqpcodec.AmqpSyntaxException;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import dev.stationmaster.engine.input.InvalidInputException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Converts AMQP header values to and from JSON values, as [AmqpProperties#headers] describes.
final class AmqpJson {
    private AmqpJson() {}

    static String typeName(FieldValue value) {
        return switch (value.tag()) {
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
            default -> value.text().isPresent() ? "string" : "bytes";
        };
    }

    static @Nullable Object toJson(FieldValue value) {
        ByteBuffer in = ByteBuffer.wrap(value.bytes());
        return switch (value.tag()) {
            case 'V' -> null;
            case 't' -> value.isTrue();
            case 'f' -> Double.valueOf(Float.toString(in.getFloat()));
            case 'd' -> in.getDouble();
            case 'D' -> BigDecimal.valueOf(in.getInt(1), Byte.toUnsignedInt(in.get()));
            case 'T' -> timestamp(in.getLong());
            case 'A' -> value.array().stream().map(AmqpJson::toJson).toList();
            case 'F' -> toJson(value.lossyTable());
            case 'S', 'x' -> value.text().orElseGet(() -> Base64.getEncoder().encodeToString(in.array()));
            default -> value.integer().orElseThrow();
        };
    }

    static Map<String, @Nullable Object> toJson(FieldTable table) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        table.fields().forEach((name, value) -> json.put(name, toJson(value)));
        return Collections.unmodifiableMap(json);
    }

    /// Some clients send milliseconds. As seconds they would be after the year 9999, so they stay a number.
    static Object timestamp(long seconds) {
        return seconds >= 0 && seconds < 253_402_300_800L
                ? Instant.ofEpochSecond(seconds).toString()
                : seconds;
    }

    /// The inverse of [#toJson(FieldValue)]. The value and its parts keep the types of `previous` where those can hold
    /// them.
    ///
    /// @throws InvalidInputException if AMQP cannot represent it
    static FieldValue toValue(@Nullable Object json, @Nullable FieldValue previous) {
        if (previous != null
                && Objects.equals(
                        toJson(previous), json instanceof Integer small ? (Object) small.longValue() : json)) {
            return previous;
        }
        char tag = previous == null ? 'V' : previous.tag();
        return switch (json) {
            case null -> FieldValue.VOID;
            case Boolean flag -> FieldValue.of(flag.booleanValue());
            case Number number -> ofNumber(number, tag);
            case List<?> array -> checked(ofArray(array, previous == null ? List.of() : previous.array()));
            case Map<?, ?> table ->
                checked(ofTable(table, previous == null ? FieldTable.EMPTY : previous.lossyTable()));
            default -> ofString(json.toString(), tag);
        };
    }

    private static FieldValue ofNumber(Number number, char tag) {
        if (tag == 'f') {
            return FieldValue.of(
                    'f', ByteBuffer.allocate(4).putFloat(number.floatValue()).array());
        }
        if (tag == 'D' && Double.isFinite(number.doubleValue())) {
            BigDecimal decimal = new BigDecimal(number.toString());
            if (decimal.scale() >= 0
                    && decimal.scale() <= 255
                    && decimal.unscaledValue().bitLength() < 32) {
                return FieldValue.of(
                        'D',
                        ByteBuffer.allocate(5)
                                .put((byte) decimal.scale())
                                .putInt(decimal.unscaledValue().intValue())
                                .array());
            }
        }
        if (tag == 'd' || !(number instanceof Integer || number instanceof Long)) {
            return FieldValue.of(number.doubleValue());
        }
        long value = number.longValue();
        int bytes = switch (tag) {
            case 'b', 'B' -> 1;
            case 's', 'u' -> 2;
            case 'I', 'i' -> 4;
            default -> 8;
        };
        FieldValue narrow = ofInteger("bBsuIiLT".indexOf(tag) >= 0 ? tag : 'l', value, bytes);
        return bytes == 8 || Objects.equals(toJson(narrow), value) ? narrow : FieldValue.of(value);
    }

    private static FieldValue ofInteger(char tag, long value, int bytes) {
        return FieldValue.of(
                tag, Arrays.copyOfRange(ByteBuffer.allocate(8).putLong(value).array(), 8 - bytes, 8));
    }

    private static FieldValue ofString(String text, char tag) {
        try {
            return switch (tag) {
                case 'T' -> FieldValue.of(Instant.parse(text));
                case 'x' -> FieldValue.of('x', Base64.getDecoder().decode(text));
                default -> FieldValue.of(text);
            };
        } catch (DateTimeParseException | IllegalArgumentException _) {
            return FieldValue.of(text);
        }
    }

    private static FieldValue ofArray(List<?> array, List<FieldValue> previous) {
        return FieldValue.of(IntStream.range(0, array.size())
                .mapToObj(i -> toValue(array.get(i), i < previous.size() ? previous.get(i) : null))
                .toList());
    }

    private static FieldValue ofTable(Map<?, ?> table, FieldTable previous) {
        Map<String, FieldValue> fields = new LinkedHashMap<>();
        table.forEach((key, value) -> {
            String name = requireShort("A header name", key.toString());
            fields.put(name, toValue(value, previous.fields().get(name)));
        });
        return FieldValue.of(new FieldTable(fields));
    }

    private static FieldValue checked(FieldValue nested) {
        try {
            return nested.requireValid();
        } catch (AmqpSyntaxException e) {
            throw new InvalidInputException(
                    "Tables and arrays are nested more than " + FieldValue.NESTING_MAX + " deep", e);
        }
    }

    /// @param what names the text in the error
    /// @throws InvalidInputException if it does not fit a short string
    static String requireShort(String what, String text) {
        if (!WireFormat.isShort(text)) {
            throw new InvalidInputException(what + " has " + text.getBytes(StandardCharsets.UTF_8).length
                    + " bytes; the limit in an AMQP message is " + WireFormat.SHORT_STRING_BYTES_MAX);
        }
        return text;
    }
}
