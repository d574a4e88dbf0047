package dev.stationmaster.engine.schema.avro;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// One look at a message as JSON. Of a union's value both forms fit: `{"string": "x"}` as Avro writes it, and `"x"`.
///
/// The second may be tried with several types, and those inside again, so the steps are counted. Whether a message fits
/// is asked first; only for one that does not is it found out why.
final class MessageWalk {
    private static final int STEPS_MIN = 10_000;
    private static final int STEPS_PER_BYTE = 16;

    private final long stepsMax;
    private long steps;

    /// @param bytes of the message
    MessageWalk(int bytes) {
        stepsMax = STEPS_MIN + (long) STEPS_PER_BYTE * bytes;
    }

    /// @return null when it fits
    @Nullable
    Misfit check(Schema schema, JsonNode value) {
        if (fits(schema, value)) {
            return null;
        }
        if (steps <= stepsMax) {
            steps = 0;
            Misfit misfit = explain(schema, value);
            if (steps <= stepsMax) {
                return misfit;
            }
        }
        return new Misfit(
                "time",
                "",
                "has too many ambiguous union values: validation exceeded the limit of " + stepsMax + " steps");
    }

    private boolean fits(Schema schema, JsonNode value) {
        if (++steps > stepsMax || !isOfKind(schema.getType(), value)) {
            return false;
        }
        return switch (schema.getType()) {
            case RECORD -> {
                for (Schema.Field field : schema.getFields()) {
                    JsonNode part = value.get(field.name());
                    if (part == null ? !field.hasDefaultValue() : !fits(field.schema(), part)) {
                        yield false;
                    }
                }
                yield true;
            }
            case MAP -> allFit(schema.getValueType(), value);
            case ARRAY -> allFit(schema.getElementType(), value);
            case UNION -> {
                Schema named = named(schema, value);
                if (named != null && fits(named, value.iterator().next())) {
                    yield true;
                }
                for (Schema branch : schema.getTypes()) {
                    if (fits(branch, value)) {
                        yield true;
                    }
                }
                yield false;
            }
            case ENUM -> schema.hasEnumSymbol(value.stringValue());
            case INT -> value.canConvertToInt();
            case LONG -> value.canConvertToLong();
            case BYTES -> isBytes(value.stringValue());
            case FIXED -> value.stringValue().length() == schema.getFixedSize() && isBytes(value.stringValue());
            case NULL, BOOLEAN, FLOAT, DOUBLE, STRING -> true;
        };
    }

    /// A value of a union, without the object that names its type.
    record Branch(Schema schema, JsonNode value) {}

    /// @param value that is valid for the union
    Branch branch(Schema union, JsonNode value) {
        List<Branch> candidates = new ArrayList<>();
        Schema named = named(union, value);
        if (named != null) {
            candidates.add(new Branch(named, value.iterator().next()));
        }
        union.getTypes().stream()
                .filter(type -> isOfKind(type.getType(), value))
                .forEach(type -> candidates.add(new Branch(type, value)));
        return candidates.stream()
                .filter(candidate -> candidates.size() > 1 && fits(candidate.schema(), candidate.value()))
                .findFirst()
                .orElse(
                        candidates.isEmpty()
                                ? new Branch(Schema.create(Schema.Type.NULL), value)
                                : candidates.getFirst());
    }

    private boolean allFit(Schema schema, JsonNode values) {
        for (JsonNode value : values) {
            if (!fits(schema, value)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isOfKind(Schema.Type type, JsonNode value) {
        return switch (type) {
            case RECORD, MAP -> value.isObject();
            case ARRAY -> value.isArray();
            case ENUM, FIXED, BYTES, STRING -> value.isString();
            case INT, LONG -> value.isIntegralNumber();
            case FLOAT, DOUBLE -> value.isNumber();
            case BOOLEAN -> value.isBoolean();
            case NULL -> value.isNull();
            case UNION -> true;
        };
    }

    /// Bytes are text with one sign for each.
    private static boolean isBytes(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xFF) {
                return false;
            }
        }
        return true;
    }

    /// @param value that does not fit
    private Misfit explain(Schema schema, JsonNode value) {
        if (!isOfKind(schema.getType(), value)) {
            return mistyped(schema, value);
        }
        return switch (schema.getType()) {
            case RECORD -> record(schema, value);
            case MAP -> {
                for (Map.Entry<String, JsonNode> entry : value.properties()) {
                    if (!fits(schema.getValueType(), entry.getValue())) {
                        yield explain(schema.getValueType(), entry.getValue()).within(entry.getKey());
                    }
                }
                yield mistyped(schema, value);
            }
            case ARRAY -> {
                for (int i = 0; i < value.size(); i++) {
                    if (!fits(schema.getElementType(), value.get(i))) {
                        yield explain(schema.getElementType(), value.get(i)).within("[" + i + "]");
                    }
                }
                yield mistyped(schema, value);
            }
            case UNION -> union(schema, value);
            case ENUM ->
                new Misfit(
                        "symbols",
                        "",
                        "must be one of " + String.join(", ", schema.getEnumSymbols()) + ", found "
                                + value.stringValue());
            case INT -> new Misfit("type", "", "must be a 32-bit integer, found " + value);
            case LONG -> new Misfit("type", "", "must be a 64-bit integer, found " + value);
            case BYTES, FIXED ->
                isBytes(value.stringValue())
                        ? new Misfit(
                                "size",
                                "",
                                "must be exactly " + schema.getFixedSize() + " bytes long, found "
                                        + value.stringValue().length())
                        : new Misfit("type", "", "must be a byte string (characters U+0000 to U+00FF only)");
            case NULL, BOOLEAN, FLOAT, DOUBLE, STRING -> mistyped(schema, value);
        };
    }

    private Misfit record(Schema schema, JsonNode value) {
        for (Schema.Field field : schema.getFields()) {
            JsonNode part = value.get(field.name());
            if (part == null) {
                if (!field.hasDefaultValue()) {
                    return new Misfit("required", field.name(), "is required but missing");
                }
            } else if (!fits(field.schema(), part)) {
                return explain(field.schema(), part).within(field.name());
            }
        }
        return mistyped(schema, value);
    }

    /// By the type that it names, else by the first one of its kind.
    private Misfit union(Schema schema, JsonNode value) {
        Schema named = named(schema, value);
        if (named != null) {
            return explain(named, value.iterator().next());
        }
        for (Schema branch : schema.getTypes()) {
            if (isOfKind(branch.getType(), value)) {
                return explain(branch, value);
            }
        }
        return mistyped(schema, value);
    }

    private static Misfit mistyped(Schema schema, JsonNode value) {
        return new Misfit("type", "", "must be " + name(schema) + ", found " + found(value));
    }

    /// The type of a union that a value names, as `{"string": "x"}` does.
    private static @Nullable Schema named(Schema union, JsonNode value) {
        if (value.isObject() && value.size() == 1) {
            String key = value.propertyNames().iterator().next();
            for (Schema branch : union.getTypes()) {
                if (isNamed(branch, key)) {
                    return branch;
                }
            }
        }
        return null;
    }

    /// Clients know bytes as text, see [ClientText].
    private static boolean isNamed(Schema branch, String key) {
        return switch (branch.getType()) {
            case RECORD, ENUM -> key.equals(branch.getFullName()) || key.equals(branch.getName());
            case FIXED -> key.equals("string") || key.equals(branch.getFullName()) || key.equals(branch.getName());
            case BYTES -> key.equals("string") || key.equals("bytes");
            default -> key.equals(branch.getType().getName());
        };
    }

    private static String name(Schema schema) {
        return switch (schema.getType()) {
            case RECORD, MAP -> "an object";
            case ARRAY -> "an array";
            case ENUM -> "a symbol of enum " + schema.getName();
            case FIXED, BYTES -> "a byte string";
            case STRING -> "a string";
            case INT, LONG -> "an integer";
            case FLOAT, DOUBLE -> "a number";
            case BOOLEAN -> "a boolean";
            case NULL -> "null";
            case UNION -> {
                List<Schema> branches = schema.getTypes();
                yield branches.stream().map(MessageWalk::name).distinct().collect(Collectors.joining(" or "));
            }
        };
    }

    private static String found(JsonNode value) {
        return switch (value.getNodeType()) {
            case STRING -> "a string";
            case OBJECT -> "an object";
            case ARRAY -> "an array";
            default -> value.toString();
        };
    }
}
