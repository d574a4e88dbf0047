package dev.stationmaster.engine.schema.avro;

import dev.stationmaster.engine.input.TokenLimit;
import dev.stationmaster.engine.schema.UnreadableException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// One value in Avro's binary form as JSON, unions by their value alone. Confined to its caller.
///
/// The library's own reader makes room for any length that a message claims, and goes as deep as that leads it.
final class BinaryPrinter {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int DEPTH_MAX = 200;

    private final int length;
    private final ByteArrayInputStream left;
    private final Decoder in;
    private final LogicalValues logical;

    /// A `null` takes no byte, so a list may claim any number of them.
    private long valuesLeft;

    private int valueCount;

    /// Where the value at hand begins.
    private int position;

    private BinaryPrinter(byte[] payload, LogicalValues logical) {
        this.logical = logical;
        length = payload.length;
        left = new ByteArrayInputStream(payload);
        in = DecoderFactory.get().directBinaryDecoder(left, null);
        valuesLeft = 10_000 + 4L * length;
    }

    static String print(Schema schema, byte[] payload, LogicalValues logical) throws UnreadableException {
        BinaryPrinter printer = new BinaryPrinter(payload, logical);
        JsonNode value = printer.value(schema, "the message", 0);
        int more = printer.left.available();
        if (more > 0) {
            throw new UnreadableException("unexpected bytes after the end of the message", payload.length - more);
        }
        return value.toString();
    }

    private JsonNode value(Schema schema, String name, int depth) throws UnreadableException {
        position = length - left.available();
        if (depth > DEPTH_MAX) {
            throw new UnreadableException(name + " exceeds the nesting limit of " + DEPTH_MAX + " levels", position);
        }
        if (++valueCount > TokenLimit.TOKENS_MAX) {
            throw new UnreadableException(
                    "the message has at least " + valueCount + " values, which exceeds the limit of "
                            + TokenLimit.TOKENS_MAX + " for this heap size",
                    position);
        }
        if (--valuesLeft < 0) {
            throw new UnreadableException(
                    name + " has too many values for a payload of " + length + " bytes", position);
        }
        try {
            JsonNode stored = switch (schema.getType()) {
                case RECORD -> record(schema, depth + 1);
                case MAP -> map(schema, name, depth + 1);
                case ARRAY -> list(schema, name, depth + 1);
                case UNION -> value(chosen(schema.getTypes(), name), name, depth + 1);
                case ENUM -> JSON.stringNode(chosen(schema.getEnumSymbols(), name));
                case STRING -> JSON.stringNode(text(in.readLong(), StandardCharsets.UTF_8));
                case BYTES -> JSON.stringNode(text(in.readLong(), StandardCharsets.ISO_8859_1));
                case FIXED -> JSON.stringNode(text(schema.getFixedSize(), StandardCharsets.ISO_8859_1));
                case INT -> JSON.numberNode(in.readInt());
                case LONG -> JSON.numberNode(in.readLong());
                case FLOAT -> JSON.numberNode(in.readFloat());
                case DOUBLE -> JSON.numberNode(in.readDouble());
                case BOOLEAN -> JSON.booleanNode(in.readBoolean());
                case NULL -> JSON.nullNode();
            };
            return logical.print(schema, stored);
        } catch (EOFException _) {
            throw new UnreadableException(name + " is truncated", position);
        } catch (IOException | AvroRuntimeException | UnsupportedOperationException e) {
            throw new UnreadableException(
                    name + " is not a valid " + schema.getName() + ": " + e.getMessage(), position);
        }
    }

    private JsonNode record(Schema schema, int depth) throws UnreadableException {
        ObjectNode out = JSON.objectNode();
        for (Schema.Field field : schema.getFields()) {
            out.set(field.name(), value(field.schema(), field.name(), depth));
        }
        return out;
    }

    private JsonNode map(Schema schema, String name, int depth) throws IOException, UnreadableException {
        ObjectNode out = JSON.objectNode();
        for (long count = in.readMapStart(); count > 0; count = count > 1 ? count - 1 : in.mapNext()) {
            out.set(text(in.readLong(), StandardCharsets.UTF_8), value(schema.getValueType(), name, depth));
        }
        return out;
    }

    private JsonNode list(Schema schema, String name, int depth) throws IOException, UnreadableException {
        ArrayNode out = JSON.arrayNode();
        for (long count = in.readArrayStart(); count > 0; count = count > 1 ? count - 1 : in.arrayNext()) {
            out.add(value(schema.getElementType(), name, depth));
        }
        return out;
    }

    private <T> T chosen(List<T> choices, String name) throws IOException, UnreadableException {
        int index = in.readIndex();
        if (index < 0 || index >= choices.size()) {
            throw new UnreadableException(
                    name + " has union or enum index " + index + "; expected 0 to " + (choices.size() - 1), position);
        }
        return choices.get(index);
    }

    private String text(long bytes, Charset charset) throws IOException {
        if (bytes < 0) {
            throw new IOException("negative length " + bytes);
        }
        if (bytes > left.available()) {
            throw new EOFException();
        }
        return new String(left.readNBytes((int) bytes), charset);
    }
}
