package dev.stationmaster.engine.schema.avro;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.avro.Schema;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Prints a valid JSON message as [BinaryPrinter] prints the same message in binary form: unions by their value alone,
/// omitted fields with their defaults, and logical types decoded. Confined to its caller.
final class JsonPrinter {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    /// An empty record takes three bytes and may have any number of defaults. Beyond this budget, they are omitted.
    private static final int DEFAULTS_MIN = 10_000;

    private static final int DEFAULTS_PER_BYTE = 4;
    private static final int DEFAULTS_MAX = 200_000;
    private static final int DEFAULTS_DEPTH_MAX = 200;

    private final MessageWalk walk;
    private final LogicalValues logical;
    /// Counts values, and one more for each 16 characters of text.
    private long defaultsLeft;

    private JsonPrinter(int bytes, LogicalValues logical) {
        this.walk = new MessageWalk(bytes);
        this.logical = logical;
        this.defaultsLeft = Math.min(DEFAULTS_MAX, DEFAULTS_MIN + (long) DEFAULTS_PER_BYTE * bytes);
    }

    static String print(Schema schema, byte[] payload, LogicalValues logical) {
        try {
            JsonNode stored = JSON.readTree(payload);
            JsonNode printed = new JsonPrinter(payload.length, logical).value(schema, stored, 0);
            return printed.equals(stored) ? new String(payload, StandardCharsets.UTF_8) : printed.toString();
        } catch (JacksonException | NumberFormatException _) {
            // Valid, but with an exponent beyond BigDecimal, or too deep to be written.
            return new String(payload, StandardCharsets.UTF_8);
        }
    }

    private JsonNode value(Schema schema, JsonNode value, int depth) {
        return switch (schema.getType()) {
            case RECORD -> value instanceof ObjectNode object ? record(schema, object, depth + 1) : value;
            case MAP -> value instanceof ObjectNode object ? map(schema, object, depth + 1) : value;
            case ARRAY -> value instanceof ArrayNode array ? array(schema, array, depth + 1) : value;
            case UNION -> {
                MessageWalk.Branch branch = walk.branch(schema, value);
                yield value(branch.schema(), branch.value(), depth);
            }
            default -> LogicalValues.isDecimalText(schema, value) ? value : logical.print(schema, value);
        };
    }

    private JsonNode record(Schema schema, ObjectNode stored, int depth) {
        ObjectNode out = JSON.createObjectNode().setAll(stored);
        for (Schema.Field field : schema.getFields()) {
            JsonNode value = stored.get(field.name());
            if (value == null && field.hasDefaultValue() && defaultsLeft > 0 && depth < DEFAULTS_DEPTH_MAX) {
                value = ClientText.json(field.defaultVal());
                defaultsLeft -= cost(value);
            }
            if (value != null) {
                out.set(field.name(), value(field.schema(), value, depth));
            }
        }
        return out;
    }

    private static long cost(JsonNode value) {
        return 1
                + (value.isString() ? value.stringValue().length() / 16 : 0)
                + value.valueStream().mapToLong(JsonPrinter::cost).sum();
    }

    private JsonNode map(Schema schema, ObjectNode stored, int depth) {
        ObjectNode out = JSON.createObjectNode();
        for (Map.Entry<String, JsonNode> entry : stored.properties()) {
            out.set(entry.getKey(), value(schema.getValueType(), entry.getValue(), depth));
        }
        return out;
    }

    private JsonNode array(Schema schema, ArrayNode stored, int depth) {
        ArrayNode out = JSON.createArrayNode();
        for (JsonNode element : stored) {
            out.add(value(schema.getElementType(), element, depth));
        }
        return out;
    }
}
