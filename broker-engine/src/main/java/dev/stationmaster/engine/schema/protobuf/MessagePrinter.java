package dev.stationmaster.engine.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Messages as protobuf's JSON, with the names that the schema gives to its fields instead of `lowerCamelCase`.
///
/// Source: https://protobuf.dev/programming-guides/json. (The library's own printer brings Gson and Guava.)
final class MessagePrinter {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Descriptor sent;
    private final Map<String, Descriptor> types;
    private final ExtensionRegistry extensions = ExtensionRegistry.newInstance();

    /// Prints what is in an `Any`. It unpacks no further one, since the parser's limit of depth begins anew with each.
    private final @Nullable MessagePrinter packed;

    MessagePrinter(Descriptor sent) {
        this(sent, new MessagePrinter(sent, null));
    }

    private MessagePrinter(Descriptor sent, @Nullable MessagePrinter packed) {
        this.sent = sent;
        this.packed = packed;
        KnownTypes known = new KnownTypes(sent.getFile());
        types = known.messages();
        for (FieldDescriptor field : known.extensions().values()) {
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                extensions.add(field, DynamicMessage.getDefaultInstance(field.getMessageType()));
            } else {
                extensions.add(field);
            }
        }
    }

    String print(byte[] payload) throws InvalidProtocolBufferException {
        return message(DynamicMessage.parseFrom(sent, payload, extensions)).toString();
    }

    private JsonNode message(Message message) {
        Descriptor type = message.getDescriptorForType();
        return type.getFullName().startsWith("google.protobuf.") ? wellKnown(type.getName(), message) : fields(message);
    }

    private ObjectNode fields(Message message) {
        ObjectNode out = JSON.objectNode();
        message.getAllFields().forEach((field, value) -> out.set(name(field), value(field, value)));
        return out;
    }

    private static String name(FieldDescriptor field) {
        if (field.isExtension()) {
            return "[" + field.getFullName() + "]";
        }
        return field.toProto().hasJsonName() ? field.getJsonName() : field.getName();
    }

    private JsonNode value(FieldDescriptor field, Object value) {
        if (!field.isRepeated()) {
            return single(field, value);
        }
        List<?> values = (List<?>) value;
        if (field.isMapField()) {
            ObjectNode out = JSON.objectNode();
            for (Object each : values) {
                Message entry = (Message) each;
                List<FieldDescriptor> parts = entry.getDescriptorForType().getFields();
                Object inner = entry.getField(parts.get(1));
                out.set(entry.getField(parts.get(0)).toString(), single(parts.get(1), inner));
            }
            return out;
        }
        ArrayNode out = JSON.arrayNode();
        values.forEach(each -> out.add(single(field, each)));
        return out;
    }

    private JsonNode single(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case INT64, SINT64, SFIXED64 -> JSON.stringNode(value.toString());
            case UINT64, FIXED64 -> JSON.stringNode(Long.toUnsignedString((Long) value));
            case INT32, SINT32, SFIXED32 -> JSON.numberNode((int) (Integer) value);
            case UINT32, FIXED32 -> JSON.numberNode(Integer.toUnsignedLong((Integer) value));
            case DOUBLE -> real((Double) value, JSON.numberNode((double) (Double) value));
            case FLOAT -> real((Float) value, JSON.numberNode((float) (Float) value));
            case BOOL -> JSON.booleanNode((Boolean) value);
            case STRING -> JSON.stringNode((String) value);
            case BYTES -> JSON.stringNode(Base64.getEncoder().encodeToString(((ByteString) value).toByteArray()));
            case ENUM -> constant((EnumValueDescriptor) value);
            case MESSAGE, GROUP -> message((Message) value);
        };
    }

    private static JsonNode real(double value, JsonNode number) {
        return Double.isFinite(value) ? number : JSON.stringNode(Double.toString(value));
    }

    private static JsonNode constant(EnumValueDescriptor value) {
        if (value.getType().getFullName().equals("google.protobuf.NullValue")) {
            return JSON.nullNode();
        }
        // A value that the schema does not know is made up by the library.
        return value.getIndex() < 0 ? JSON.numberNode(value.getNumber()) : JSON.stringNode(value.getName());
    }

    /// Types that protobuf writes in a form of their own.
    private JsonNode wellKnown(String type, Message message) {
        return switch (type) {
            case "Timestamp" -> timestamp(message);
            case "Duration" -> duration(message);
            case "FieldMask" ->
                JSON.stringNode(((List<?>) part(message, 1))
                        .stream().map(Object::toString).collect(Collectors.joining(",")));
            case "Any" -> any(message);
            case "Struct", "ListValue" -> value(message.getDescriptorForType().findFieldByNumber(1), part(message, 1));
            case "Value" ->
                message.getAllFields().entrySet().stream()
                        .map(entry -> single(entry.getKey(), entry.getValue()))
                        .findFirst()
                        .orElse(JSON.nullNode());
            case "DoubleValue",
                    "FloatValue",
                    "Int64Value",
                    "UInt64Value",
                    "Int32Value",
                    "UInt32Value",
                    "BoolValue",
                    "StringValue",
                    "BytesValue" -> single(message.getDescriptorForType().findFieldByNumber(1), part(message, 1));
            default -> fields(message);
        };
    }

    private static Object part(Message message, int number) {
        return message.getField(message.getDescriptorForType().findFieldByNumber(number));
    }

    private JsonNode timestamp(Message message) {
        int nanos = (Integer) part(message, 2);
        try {
            return JSON.stringNode(
                    Instant.ofEpochSecond((Long) part(message, 1), nanos).toString());
        } catch (DateTimeException | ArithmeticException e) {
            // No such time: shown by its parts.
            return fields(message);
        }
    }

    private JsonNode duration(Message message) {
        long seconds = (Long) part(message, 1);
        int nanos = (Integer) part(message, 2);
        if (Math.abs((long) nanos) > 999_999_999 || Long.signum(seconds) * Integer.signum(nanos) < 0) {
            return fields(message);
        }
        String sign = seconds < 0 || nanos < 0 ? "-" : "";
        String fraction = nanos == 0
                ? ""
                : "." + String.valueOf(1_000_000_000L + Math.abs(nanos)).substring(1);
        while (fraction.endsWith("000")) {
            fraction = fraction.substring(0, fraction.length() - 3);
        }
        return JSON.stringNode(sign + Long.toString(seconds).replace("-", "") + fraction + "s");
    }

    private JsonNode any(Message message) {
        String url = (String) part(message, 1);
        ByteString content = (ByteString) part(message, 2);
        ObjectNode out = JSON.objectNode().put("@type", url);
        Descriptor type = types.get(url.substring(url.lastIndexOf('/') + 1));
        if (type != null && packed != null) {
            try {
                JsonNode inner = packed.message(DynamicMessage.parseFrom(type, content, extensions));
                return inner instanceof ObjectNode parts ? out.setAll(parts) : out.set("value", inner);
            } catch (InvalidProtocolBufferException e) {
                // Shown as the bytes that it is.
            }
        }
        return out.put("value", Base64.getEncoder().encodeToString(content.toByteArray()));
    }
}
