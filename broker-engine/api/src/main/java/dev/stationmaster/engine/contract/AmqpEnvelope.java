package dev.stationmaster.engine.contract;

import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.amqpcodec.MessageProperties;
import dev.stationmaster.engine.amqpcodec.MessageProperties.Property;
import dev.stationmaster.engine.input.InvalidInputException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Reads and edits a stored [Envelope] by the names of its plain headers. Not thread-safe.
final class AmqpEnvelope {
    /// The properties that a message also stores as plain headers.
    static final Set<String> COPIED_PROPERTIES =
            Set.of("content-type", "content-encoding", "correlation-id", "message-id", "reply-to", "type", "app-id");

    private final Envelope stored;
    private MessageProperties properties;

    private AmqpEnvelope(Envelope stored) {
        this.stored = stored;
        this.properties = stored.properties();
    }

    /// Empty if the value is not valid: any NATS client can set the header.
    static Optional<AmqpEnvelope> decode(String base64) {
        try {
            return Envelope.decode(Base64.getDecoder().decode(base64)).map(AmqpEnvelope::new);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// As [ResentHeaders#ofAmqp] describes.
    static AmqpEnvelope of(String exchange, String routingKey, Map<String, @Nullable Object> values) {
        MessageProperties properties = MessageProperties.NONE;
        for (Property property : Property.values()) {
            Object value = values.get(nameOf(property));
            if (value != null) {
                properties = switch (property) {
                    case HEADERS ->
                        value instanceof Map<?, ?>
                                ? properties.withHeaders(
                                        AmqpJson.toValue(value, null).table())
                                : properties;
                    case DELIVERY_MODE, PRIORITY -> properties.withNumber(property, number(property, value, 255));
                    case TIMESTAMP -> properties.withNumber(property, number(property, value, Long.MAX_VALUE));
                    default ->
                        properties.withText(
                                property, AmqpJson.requireShort("The property " + nameOf(property), value.toString()));
                };
            }
        }
        return new AmqpEnvelope(new Envelope(
                AmqpJson.requireShort("The exchange", exchange),
                AmqpJson.requireShort("The routing key", routingKey),
                properties));
    }

    private static long number(Property property, Object value, long max) {
        long number = value instanceof Integer || value instanceof Long ? ((Number) value).longValue() : -1;
        if (number < 0 || number > max) {
            throw new InvalidInputException("The property " + nameOf(property) + " is "
                    + JsonMapper.shared().writeValueAsString(value) + ", but must be an integer from 0 to " + max);
        }
        return number;
    }

    private static String nameOf(Property property) {
        return property.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    int priority() {
        return properties.priority();
    }

    String encode() {
        return Base64.getEncoder().encodeToString(stored.with(properties).encode());
    }

    AmqpProperties toProperties() {
        Map<String, Object> values = new LinkedHashMap<>();
        for (Property property : Property.values()) {
            if (property != Property.HEADERS && properties.has(property)) {
                values.put(
                        nameOf(property),
                        switch (property) {
                            case DELIVERY_MODE, PRIORITY -> properties.number(property);
                            case TIMESTAMP -> AmqpJson.timestamp(properties.number(property));
                            default -> properties.lossyText(property);
                        });
            }
        }
        Map<String, String> types = new LinkedHashMap<>();
        headers().forEach((name, value) -> types.put(name, AmqpJson.typeName(value)));
        return new AmqpProperties(
                stored.exchange(), stored.routingKey(), values, AmqpJson.toJson(properties.headers()), types);
    }

    Map<String, FieldValue> headers() {
        return properties.headers().fields();
    }

    /// One of the [#COPIED_PROPERTIES].
    Optional<String> property(String name) {
        return copied(name).filter(properties::has).map(properties::lossyText);
    }

    private static Optional<Property> copied(String name) {
        return COPIED_PROPERTIES.contains(name)
                ? Optional.of(Property.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')))
                : Optional.empty();
    }

    /// Whether a plain header of this name stands for a property, and not for a header.
    boolean isProperty(String name) {
        return copied(name)
                .filter(property -> properties.has(property) || !headers().containsKey(name))
                .isPresent();
    }

    /// Sets the property or header that a plain header of this name stands for. Throws `InvalidInputException` if AMQP
    /// cannot represent the name or the value.
    void set(String name, @Nullable Object json) {
        if (isProperty(name)) {
            String text = AmqpJson.requireShort("The property " + name, String.valueOf(json));
            properties = properties.withText(copied(name).orElseThrow(), text);
        } else {
            FieldValue value = AmqpJson.toValue(json, headers().get(name));
            properties = properties.withHeaders(
                    properties.headers().with(AmqpJson.requireShort("A header name", name), value));
        }
    }

    void remove(String name) {
        properties = copied(name).map(properties::without).orElse(properties);
        FieldTable headers = properties.headers();
        if (headers.get(name).isPresent()) {
            properties = properties.withHeaders(headers.without(name));
        }
    }
}
