package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.AmqpSyntaxException;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Converts argument tables to and from the values of a definitions file.
final class JsonArguments {
    private static final String ENCODED = "base64";

    private JsonArguments() {}

    /// Null for an empty table.
    static @Nullable Map<String, Object> toJson(FieldTable table) {
        Map<String, Object> json = new TreeMap<>();
        table.fields().forEach((name, value) -> json.put(name, toJson(value)));
        return json.isEmpty() ? null : json;
    }

    private static Object toJson(FieldValue value) {
        if (value.integer().isPresent()) {
            return value.integer().getAsLong();
        }
        if (value.equals(FieldValue.of(value.isTrue()))) {
            return value.isTrue();
        }
        Optional<String> text =
                value.text().filter(decoded -> FieldValue.of(decoded).equals(value));
        if (text.isPresent()) {
            return text.get();
        }
        ByteBuf encoded = Unpooled.buffer();
        value.writeTo(encoded);
        return Map.of(ENCODED, Base64.getEncoder().encodeToString(ByteBufUtil.getBytes(encoded)));
    }

    /// @throws AmqpException naming the invalid argument
    static FieldTable toTable(@Nullable Map<?, ?> json) {
        Map<String, FieldValue> fields = new TreeMap<>();
        if (json != null) {
            json.forEach((name, value) ->
                    fields.put(requireShort("an argument's name", name.toString()), toValue(name.toString(), value)));
        }
        return new FieldTable(fields);
    }

    private static FieldValue toValue(String name, @Nullable Object json) {
        return switch (json) {
            case String text -> FieldValue.of(text);
            case Integer number -> FieldValue.of(number.longValue());
            case Long number -> FieldValue.of(number.longValue());
            case Boolean flag -> FieldValue.of(flag.booleanValue());
            case Double number -> FieldValue.of(number.doubleValue());
            case List<?> list ->
                FieldValue.of(list.stream().map(item -> toValue(name, item)).toList())
                        .requireValid();
            case Map<?, ?> map when map.get(ENCODED) instanceof String encoded -> decode(name, encoded);
            case Map<?, ?> map -> FieldValue.of(toTable(map)).requireValid();
            case null -> FieldValue.VOID;
            default ->
                throw AmqpException.precondition(
                        "argument '" + name + "' must be an integer of at most 64 bits, but is " + json);
        };
    }

    private static FieldValue decode(String name, String encoded) {
        try {
            return FieldValue.read(Unpooled.wrappedBuffer(Base64.getDecoder().decode(encoded)));
        } catch (IllegalArgumentException | AmqpSyntaxException _) {
            throw AmqpException.precondition("argument '" + name + "' is not an AMQP field value in Base64");
        }
    }

    static String requireShort(String what, String text) {
        if (!WireFormat.isShort(text)) {
            throw AmqpException.precondition(
                    what + " has " + text.getBytes(StandardCharsets.UTF_8).length + " bytes; the limit is 255");
        }
        return text;
    }
}
