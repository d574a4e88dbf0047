package dev.stationmaster.engine.schema.protobuf;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.JsonFormat;
import dev.stationmaster.engine.input.TokenLimit;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/// Prints messages as ProtoJSON, with the field names of the schema instead of `lowerCamelCase`. Thread-safe.
///
/// `JsonFormat` prints the message. A second pass formats the types that [PrintableTypes] defers, and undoes the
/// library's escaping of HTML characters, which would hide them from a text search.
///
/// Scalar fields at their default value are printed, although senders omit them: `false` and `0` are values that users
/// search for.
final class MessagePrinter {
    /// A map key can be as long as a message.
    private static final JsonMapper JSON = new JsonMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build());

    /// An empty nested message takes two bytes and may have any number of fields. Beyond this budget, defaults are
    /// omitted.
    private static final int DEFAULTS_MIN = 10_000;

    private static final int DEFAULTS_PER_BYTE = 4;
    private static final int DEFAULTS_MAX = 200_000;

    /// The state of printing one payload.
    private static final class Pass {
        final boolean enumsAsNumbers;
        long defaultsLeft;
        boolean hasEnums;

        Pass(byte[] payload, boolean enumsAsNumbers) {
            this.enumsAsNumbers = enumsAsNumbers;
            defaultsLeft = Math.min(DEFAULTS_MAX, DEFAULTS_MIN + (long) DEFAULTS_PER_BYTE * payload.length);
        }
    }

    private final PrintableTypes types;
    private final Descriptor sent;
    private final JsonFormat.Printer withDefaults;
    private final JsonFormat.Printer withoutDefaults;

    MessagePrinter(Descriptor sent) {
        types = new PrintableTypes(sent.getFile());
        this.sent = requireNonNull(types.message(sent.getFullName()));
        Set<FieldDescriptor> always = new HashSet<>(types.defaultedFields());
        always.addAll(types.typeKeyFields());
        withDefaults = including(always);
        withoutDefaults = including(types.typeKeyFields());
    }

    private static JsonFormat.Printer including(Set<FieldDescriptor> fields) {
        JsonFormat.Printer compact = JsonFormat.printer().omittingInsignificantWhitespace();
        return fields.isEmpty() ? compact : compact.includingDefaultValueFields(fields);
    }

    /// @param withEnumNumbers whether each enum value is an array of its name and its number
    String print(byte[] payload, boolean withEnumNumbers) throws InvalidProtocolBufferException {
        Pass pass = new Pass(payload, false);
        JsonNode named = print(sent, payload, true, pass);
        return withEnumNumbers && pass.hasEnums
                ? merge(named, print(sent, payload, true, new Pass(payload, true)))
                        .toString()
                : named.toString();
    }

    private static JsonNode merge(JsonNode named, JsonNode numbered) {
        if (named instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, merge(array.get(i), numbered.path(i)));
            }
        } else if (named instanceof ObjectNode object) {
            object.properties()
                    .forEach(entry -> entry.setValue(merge(entry.getValue(), numbered.path(entry.getKey()))));
        } else if (named.isString() && numbered.isNumber()) {
            return JSON.createArrayNode().add(named).add(numbered);
        }
        return named;
    }

    private JsonNode print(Descriptor type, byte[] payload, boolean unpacksAny, Pass pass)
            throws InvalidProtocolBufferException {
        try {
            Optional<String> tooLarge = TokenLimit.violation(TokenCounter.count(type, payload));
            if (tooLarge.isPresent()) {
                throw new InvalidProtocolBufferException("it " + tooLarge.get());
            }
            DynamicMessage message = DynamicMessage.parseFrom(type, payload, types.extensions());
            survey(message, pass);
            JsonFormat.Printer printer = pass.defaultsLeft < 0 ? withoutDefaults : withDefaults;
            String text = (pass.enumsAsNumbers ? printer.printingEnumsAsInts() : printer).print(message);
            return formatDeferred(JSON.readTree(text), unpacksAny, pass);
        } catch (IllegalArgumentException | IOException | JacksonException e) {
            throw new InvalidProtocolBufferException(e.getMessage());
        }
    }

    /// Charges the budget for the defaults that a message needs, and notes whether it has enums.
    private void survey(Message message, Pass pass) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            pass.hasEnums |= field.getJavaType() == FieldDescriptor.JavaType.ENUM;
            if (types.defaultedFields().contains(field) && !message.hasField(field)) {
                pass.defaultsLeft--;
            }
        }
        message.getAllFields().forEach((field, value) -> {
            pass.hasEnums |= field.getJavaType() == FieldDescriptor.JavaType.ENUM;
            for (Object element : value instanceof List<?> list ? list : List.of(value)) {
                if (element instanceof Message nested && pass.defaultsLeft >= 0) {
                    survey(nested, pass);
                }
            }
        });
        // The survey stops at the end of the budget, and may have missed some.
        pass.hasEnums |= pass.defaultsLeft < 0;
    }

    private JsonNode formatDeferred(JsonNode node, boolean unpacksAny, Pass pass) {
        if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, formatDeferred(array.get(i), unpacksAny, pass));
            }
        } else if (node instanceof ObjectNode object && !object.isEmpty()) {
            String key = object.propertyNames().iterator().next();
            if (key.startsWith(PrintableTypes.TYPE_KEY)) {
                JsonNode first = object.get(key);
                return switch (key.substring(PrintableTypes.TYPE_KEY.length())) {
                    case "Any" -> any(first.asString(), object.path("value").asString(""), unpacksAny, pass);
                    case "Timestamp" ->
                        timestamp(first.asLong(), object.path("nanos").asInt(0));
                    case "Duration" ->
                        duration(first.asLong(), object.path("nanos").asInt(0));
                    default ->
                        StringNode.valueOf(
                                first.valueStream().map(JsonNode::asString).collect(Collectors.joining(",")));
                };
            }
            object.properties().forEach(entry -> entry.setValue(formatDeferred(entry.getValue(), unpacksAny, pass)));
        }
        return node;
    }

    /// Only the outermost `Any` is unpacked, because the parser's depth limit restarts with each.
    private JsonNode any(String url, String base64, boolean unpacks, Pass pass) {
        ObjectNode out = JSON.createObjectNode().put("@type", url);
        Descriptor type = types.message(url.substring(url.lastIndexOf('/') + 1));
        if (type != null && unpacks) {
            try {
                JsonNode content = print(type, Base64.getDecoder().decode(base64), false, pass);
                return content instanceof ObjectNode fields ? out.setAll(fields) : out.set("value", content);
            } catch (InvalidProtocolBufferException _) {
                // Printed as bytes.
            }
        }
        return out.put("value", base64);
    }

    private static JsonNode timestamp(long seconds, int nanos) {
        try {
            return StringNode.valueOf(Instant.ofEpochSecond(seconds, nanos).toString());
        } catch (DateTimeException | ArithmeticException _) {
            return outOfRange(seconds, nanos);
        }
    }

    private static JsonNode duration(long seconds, int nanos) {
        Duration duration =
                Duration.newBuilder().setSeconds(seconds).setNanos(nanos).build();
        return Durations.isValid(duration)
                ? StringNode.valueOf(Durations.toString(duration))
                : outOfRange(seconds, nanos);
    }

    private static JsonNode outOfRange(long seconds, int nanos) {
        ObjectNode out = JSON.createObjectNode();
        if (seconds != 0) {
            out.put("seconds", Long.toString(seconds));
        }
        return nanos == 0 ? out : out.put("nanos", nanos);
    }
}
