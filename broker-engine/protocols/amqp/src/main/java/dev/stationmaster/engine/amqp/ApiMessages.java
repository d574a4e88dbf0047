package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.MessageProperties;
import dev.stationmaster.engine.amqpcodec.MessageProperties.Property;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeMessage;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Converts the messages of the management API. Invalid values throw an [AmqpException] that names them.
final class ApiMessages {
    private static final String DELIVERY_MODE = "delivery_mode";
    private static final String PRIORITY = "priority";
    private static final int DELIVERY_MODE_FLAG = 1 << 12;
    private static final int PRIORITY_FLAG = 1 << 11;

    private ApiMessages() {}

    static VirtualHost hostOf(ExchangeMessage message) {
        return VirtualHost.parse(Objects.requireNonNullElse(message.vhost(), ExchangeGraph.DEFAULT_VHOST));
    }

    /// The local name, which is empty for the default exchange.
    static String exchangeName(@Nullable String given) {
        return given == null || given.equals(ExchangeGraph.DEFAULT_EXCHANGE)
                ? ""
                : JsonArguments.requireShort("the name of the exchange", given);
    }

    static Envelope envelopeOf(ExchangeMessage message) {
        MessageProperties properties = propertiesOf(Objects.requireNonNullElse(message.properties(), Map.of()));
        FieldTable headers = JsonArguments.toTable(message.headers());
        return new Envelope(
                exchangeName(message.exchange()),
                JsonArguments.requireShort("the routing key", Objects.requireNonNullElse(message.routingKey(), "")),
                headers.fields().isEmpty() ? properties : properties.withHeaders(headers));
    }

    private static MessageProperties propertiesOf(Map<String, String> given) {
        MessageProperties properties = numericProperties(given);
        for (Map.Entry<String, String> entry : given.entrySet()) {
            String name = entry.getKey();
            if (!ExchangeMessage.PROPERTIES.contains(name)) {
                throw AmqpException.precondition("unknown property '" + name + "'; expected one of "
                        + String.join(", ", ExchangeMessage.PROPERTIES));
            }
            if (entry.getValue() != null && !name.equals(DELIVERY_MODE) && !name.equals(PRIORITY)) {
                properties = properties.withText(
                        Property.valueOf(name.toUpperCase(Locale.ROOT)),
                        JsonArguments.requireShort("the property " + name, entry.getValue()));
            }
        }
        return properties;
    }

    private static MessageProperties numericProperties(Map<String, String> given) {
        String mode = given.get(DELIVERY_MODE);
        String priority = given.get(PRIORITY);
        ByteBuf encoded = Unpooled.buffer()
                .writeShort((mode == null ? 0 : DELIVERY_MODE_FLAG) | (priority == null ? 0 : PRIORITY_FLAG));
        if (mode != null) {
            encoded.writeByte(number(DELIVERY_MODE, mode, 1, 2));
        }
        if (priority != null) {
            encoded.writeByte(number(PRIORITY, priority, 0, 255));
        }
        return MessageProperties.parse(ByteBufUtil.getBytes(encoded));
    }

    private static int number(String name, String text, int min, int max) {
        int number = text.matches("\\d{1,3}") ? Integer.parseInt(text) : -1;
        if (number < min || number > max) {
            throw AmqpException.precondition("the property " + name + " must be an integer from " + min + " to " + max
                    + ", but is '" + text + "'");
        }
        return number;
    }

    static byte[] bodyOf(ExchangeMessage message) {
        String payload = message.payload();
        if (payload == null) {
            return Objects.requireNonNullElse(message.text(), "").getBytes(StandardCharsets.UTF_8);
        }
        if (message.text() != null) {
            throw AmqpException.precondition("the fields 'payload' and 'text' cannot be combined");
        }
        try {
            return Base64.getDecoder().decode(payload);
        } catch (IllegalArgumentException _) {
            throw AmqpException.precondition("the field 'payload' is not valid Base64");
        }
    }
}
