package dev.stationmaster.engine.contract;

import dev.stationmaster.engine.input.InvalidInputException;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads and changes the header `sm-amqp` outside the AMQP server, which owns its format. Not thread-safe.
final class AmqpEnvelope {
    /// The properties that a message also stores as plain headers.
    static final Set<String> COPIED_PROPERTIES =
            Set.of("content-type", "content-encoding", "correlation-id", "message-id", "reply-to", "type", "app-id");

    private static final int VERSION = 1;
    private static final String HEADERS = "headers";

    /// In the order of their flags, from the highest bit.
    private static final List<String> PROPERTIES = List.of(
            "content-type",
            "content-encoding",
            HEADERS,
            "delivery-mode",
            "priority",
            "correlation-id",
            "reply-to",
            "expiration",
            "message-id",
            "timestamp",
            "type",
            "user-id",
            "app-id",
            "cluster-id");

    private final String exchange;
    private final String routingKey;

    /// Encoded, with the length before a string or table.
    private final Map<String, byte[]> properties = new LinkedHashMap<>();

    private final Map<String, AmqpValue> headers = new LinkedHashMap<>();

    private AmqpEnvelope(String exchange, String routingKey) {
        this.exchange = exchange;
        this.routingKey = routingKey;
    }

    /// Empty if the value is not valid: any NATS client can set the header.
    static Optional<AmqpEnvelope> decode(String base64) {
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(base64));
            if (!in.hasRemaining() || in.get() != VERSION) {
                return Optional.empty();
            }
            AmqpEnvelope envelope = new AmqpEnvelope(AmqpValue.readShortString(in), AmqpValue.readShortString(in));
            envelope.readProperties(in);
            return in.hasRemaining() ? Optional.empty() : Optional.of(envelope);
        } catch (IllegalArgumentException | BufferUnderflowException _) {
            return Optional.empty();
        }
    }

    private void readProperties(ByteBuffer in) {
        int flags = in.getShort();
        for (String name : PROPERTIES) {
            if ((flags & flag(name)) == 0) {
                continue;
            }
            int start = in.position();
            switch (name) {
                case HEADERS -> headers.putAll(AmqpValue.readTable(AmqpValue.slice(in, in.getInt())));
                case "delivery-mode", "priority" -> in.get();
                case "timestamp" -> in.getLong();
                default -> AmqpValue.readShortString(in);
            }
            byte[] encoded = new byte[in.position() - start];
            in.get(start, encoded);
            properties.put(name, encoded);
        }
    }

    private static int flag(String property) {
        return 0x8000 >> PROPERTIES.indexOf(property);
    }

    String encode() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(VERSION);
        out.writeBytes(AmqpValue.shortString("The exchange", exchange));
        out.writeBytes(AmqpValue.shortString("The routing key", routingKey));
        int flags = properties.keySet().stream().mapToInt(AmqpEnvelope::flag).sum();
        out.write(flags >> 8);
        out.write(flags);
        PROPERTIES.stream().filter(properties::containsKey).forEach(name -> out.writeBytes(properties.get(name)));
        return Base64.getEncoder().encodeToString(out.toByteArray());
    }

    AmqpProperties toProperties() {
        Map<String, Object> values = new LinkedHashMap<>();
        properties.forEach((name, encoded) -> {
            ByteBuffer in = ByteBuffer.wrap(encoded);
            switch (name) {
                case HEADERS -> {}
                case "delivery-mode", "priority" -> values.put(name, Byte.toUnsignedLong(in.get()));
                case "timestamp" -> values.put(name, AmqpValue.timestamp(in.getLong()));
                default -> values.put(name, AmqpValue.readShortString(in));
            }
        });
        Map<String, String> types = new LinkedHashMap<>();
        headers.forEach((name, value) -> types.put(name, value.typeName()));
        return new AmqpProperties(exchange, routingKey, values, AmqpValue.toJson(headers), types);
    }

    Map<String, AmqpValue> headers() {
        return Collections.unmodifiableMap(headers);
    }

    /// One of the [#COPIED_PROPERTIES].
    Optional<String> property(String name) {
        return Optional.ofNullable(COPIED_PROPERTIES.contains(name) ? properties.get(name) : null)
                .map(encoded -> AmqpValue.readShortString(ByteBuffer.wrap(encoded)));
    }

    /// Whether a plain header of this name stands for a property, and not for a header.
    boolean isProperty(String name) {
        return COPIED_PROPERTIES.contains(name) && (properties.containsKey(name) || !headers.containsKey(name));
    }

    /// Sets the property or header that a plain header of this name stands for.
    ///
    /// @throws InvalidInputException if AMQP cannot represent the name or the value
    void set(String name, @Nullable Object json) {
        if (isProperty(name)) {
            properties.put(name, AmqpValue.shortString("The property " + name, String.valueOf(json)));
        } else {
            headers.put(name, AmqpValue.of(json, headers.get(name)));
            properties.put(HEADERS, AmqpValue.encodeTable(headers));
        }
    }

    void remove(String name) {
        if (COPIED_PROPERTIES.contains(name)) {
            properties.remove(name);
        }
        if (headers.remove(name) != null) {
            properties.put(HEADERS, AmqpValue.encodeTable(headers));
        }
    }
}
