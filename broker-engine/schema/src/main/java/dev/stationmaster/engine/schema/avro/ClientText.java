package dev.stationmaster.engine.schema.avro;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A schema as clients are sent it: each type where it is used first, under its full name, and without what says
/// nothing about messages. For one use.
///
/// Bytes become text. The clients for npm and Python send JSON, in which bytes are text, but want a buffer for them
/// when they check a message, so that no message with bytes would ever leave them.
final class ClientText {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Set<String> written = new HashSet<>();

    JsonNode write(Schema schema) {
        return switch (schema.getType()) {
            case BYTES, FIXED -> JSON.stringNode("string");
            case ARRAY -> JSON.objectNode().put("type", "array").set("items", write(schema.getElementType()));
            case MAP -> JSON.objectNode().put("type", "map").set("values", write(schema.getValueType()));
            case UNION -> union(schema.getTypes());
            case RECORD, ENUM ->
                written.add(schema.getFullName()) ? named(schema) : JSON.stringNode(schema.getFullName());
            case STRING, INT, LONG, FLOAT, DOUBLE, BOOLEAN, NULL ->
                JSON.stringNode(schema.getType().getName().toLowerCase(Locale.ROOT));
        };
    }

    private JsonNode named(Schema schema) {
        ObjectNode out = JSON.objectNode().put("name", schema.getFullName());
        if (schema.getType() == Schema.Type.ENUM) {
            ArrayNode symbols = out.put("type", "enum").putArray("symbols");
            schema.getEnumSymbols().forEach(symbols::add);
            return out;
        }
        ArrayNode fields = out.put("type", "record").putArray("fields");
        for (Schema.Field field : schema.getFields()) {
            ObjectNode written = fields.addObject().put("name", field.name());
            if (field.hasDefaultValue()) {
                JsonNode value = json(field.defaultVal());
                written.set("type", defaulted(field.schema(), value));
                written.set("default", value);
            } else {
                written.set("type", write(field.schema()));
            }
        }
        return out;
    }

    /// The npm client takes the default of a union for one of its first type.
    private JsonNode defaulted(Schema schema, JsonNode value) {
        if (schema.getType() != Schema.Type.UNION) {
            return write(schema);
        }
        List<Schema> branches = new ArrayList<>(schema.getTypes());
        for (Schema branch : schema.getTypes()) {
            if (new MessageWalk(0).check(branch, value) == null) {
                branches.remove(branch);
                branches.addFirst(branch);
                break;
            }
        }
        return union(branches);
    }

    private ArrayNode union(List<Schema> branches) {
        ArrayNode out = JSON.arrayNode();
        Set<JsonNode> seen = new HashSet<>();
        for (Schema branch : branches) {
            JsonNode type = write(branch);
            if (seen.add(type)) {
                out.add(type);
            }
        }
        return out;
    }

    /// A default as the library gives it.
    static JsonNode json(Object value) {
        return switch (value) {
            case Map<?, ?> parts -> {
                ObjectNode out = JSON.objectNode();
                parts.forEach((name, part) -> out.set(String.valueOf(name), json(part)));
                yield out;
            }
            case Iterable<?> items -> {
                ArrayNode out = JSON.arrayNode();
                items.forEach(item -> out.add(json(item)));
                yield out;
            }
            case byte[] bytes -> JSON.stringNode(new String(bytes, StandardCharsets.ISO_8859_1));
            case CharSequence text -> JSON.stringNode(text.toString());
            case Boolean truth -> JSON.booleanNode(truth);
            case Integer number -> JSON.numberNode((int) number);
            case Long number -> JSON.numberNode((long) number);
            case Float number -> JSON.numberNode((float) number);
            case Double number -> JSON.numberNode((double) number);
            // The library's own mark.
            default -> JSON.nullNode();
        };
    }
}
