package dev.stationmaster.engine.schema.avro;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.util.RawValue;

/// How values of Avro's logical types are printed: decimals as numbers, dates and times in ISO 8601. A value that is
/// out of range for its type is printed as it is stored.
enum LogicalValues {
    DECODED,
    /// Dates and times are an array of both forms, so that a filter can compare with either.
    DECODED_AND_STORED;

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    /// About 1,000 digits. Printing a number takes more than linear time.
    private static final int DECIMAL_BYTES_MAX = 400;

    private static final int PLAIN_SCALE_MAX = 100;
    private static final Pattern DECIMAL_TEXT = Pattern.compile("-?\\d+\\.\\d+");

    /// @param stored the value of the underlying type; bytes are text with one character for each
    JsonNode print(Schema schema, JsonNode stored) {
        LogicalType type = schema.getLogicalType();
        if (type == null) {
            return stored;
        }
        try {
            if (stored.isString()) {
                return schema.getType() == Schema.Type.STRING ? stored : ofBytes(type, stored);
            }
            return stored.isIntegralNumber() ? ofNumber(type, stored) : stored;
        } catch (DateTimeException | ArithmeticException | IOException | AvroRuntimeException _) {
            return stored;
        }
    }

    private JsonNode ofNumber(LogicalType type, JsonNode stored) {
        long value = stored.longValue();
        String name = type.getName();
        ChronoUnit unit = name.endsWith("-millis")
                ? ChronoUnit.MILLIS
                : name.endsWith("-micros") ? ChronoUnit.MICROS : ChronoUnit.NANOS;
        String text;
        if (name.equals("date")) {
            text = LocalDate.ofEpochDay(value).toString();
        } else if (name.startsWith("time-")) {
            long nanos = Math.multiplyExact(value, unit.getDuration().toNanos());
            text = DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(nanos));
        } else if (name.startsWith("timestamp-")) {
            text = Instant.EPOCH.plus(value, unit).toString();
        } else if (name.startsWith("local-timestamp-")) {
            text = DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(
                    Instant.EPOCH.plus(value, unit).atOffset(ZoneOffset.UTC));
        } else {
            return stored;
        }
        return this == DECODED
                ? JSON.stringNode(text)
                : JSON.arrayNode().add(text).add(stored);
    }

    private static JsonNode ofBytes(LogicalType type, JsonNode stored) throws IOException {
        byte[] bytes = stored.stringValue().getBytes(StandardCharsets.ISO_8859_1);
        if (bytes.length == 0 || bytes.length > DECIMAL_BYTES_MAX) {
            return stored;
        }
        if (type instanceof LogicalTypes.Decimal decimal) {
            BigDecimal number = new BigDecimal(new BigInteger(bytes), decimal.getScale());
            return number.precision() > decimal.getPrecision() ? stored : number(number);
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return switch (type.getName()) {
            case "big-decimal" -> bigDecimal(bytes);
            case "uuid" ->
                bytes.length == 16 ? JSON.stringNode(new UUID(buffer.getLong(), buffer.getLong()).toString()) : stored;
            case "duration" -> bytes.length == 12 ? duration(buffer.order(ByteOrder.LITTLE_ENDIAN)) : stored;
            default -> stored;
        };
    }

    /// Whether a JSON message has a decimal as its digits. Clients are sent `string` for bytes (see [ClientText]), so
    /// their users write `"12.50"`; bytes that happen to spell such a text are far rarer.
    static boolean isDecimalText(Schema schema, JsonNode value) {
        return schema.getType() == Schema.Type.BYTES
                && schema.getLogicalType() != null
                && value.isString()
                && DECIMAL_TEXT.matcher(value.stringValue()).matches();
    }

    private static JsonNode bigDecimal(byte[] bytes) throws IOException {
        Decoder in = DecoderFactory.get().binaryDecoder(bytes, null);
        long length = in.readLong();
        if (length < 1 || length > bytes.length) {
            throw new IOException("invalid length " + length);
        }
        byte[] unscaled = new byte[(int) length];
        in.readFixed(unscaled);
        return number(new BigDecimal(new BigInteger(unscaled), in.readInt()));
    }

    private static JsonNode number(BigDecimal number) {
        boolean isPlain = number.scale() >= 0 && number.scale() <= PLAIN_SCALE_MAX;
        return JSON.rawValueNode(new RawValue(isPlain ? number.toPlainString() : number.toString()));
    }

    private static JsonNode duration(ByteBuffer buffer) {
        return JSON.objectNode()
                .put("months", Integer.toUnsignedLong(buffer.getInt()))
                .put("days", Integer.toUnsignedLong(buffer.getInt()))
                .put("milliseconds", Integer.toUnsignedLong(buffer.getInt()));
    }
}
