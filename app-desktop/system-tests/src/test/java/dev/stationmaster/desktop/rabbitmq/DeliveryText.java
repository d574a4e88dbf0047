package dev.stationmaster.desktop.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Envelope;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The form in which received messages are compared and printed.
final class DeliveryText {
    private DeliveryText() {}

    static String of(Envelope envelope, AMQP.BasicProperties properties, byte[] body) {
        return of(envelope.getExchange(), envelope.getRoutingKey(), properties, body)
                + (envelope.isRedeliver() ? " redelivered" : "");
    }

    static String of(String exchange, String routingKey, AMQP.BasicProperties properties, byte[] body) {
        Map<String, Object> headers = properties.getHeaders();
        return new String(body, UTF_8).strip() + "(" + body.length + "B) " + exchange + "/" + routingKey
                + field("mode", properties.getDeliveryMode())
                + field("priority", properties.getPriority())
                + field("expiration", properties.getExpiration())
                + (headers == null || headers.isEmpty() ? "" : " " + value(headers));
    }

    private static String field(String name, @Nullable Object value) {
        return value == null ? "" : " " + name + "=" + value;
    }

    /// Marks a `long`, because Java applications cast the counts in headers to it.
    private static String value(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Date _ -> "*";
            case Long number -> number + "L";
            case List<?> list -> list.stream().map(DeliveryText::value).toList().toString();
            case Map<?, ?> table -> {
                var sorted = new TreeMap<String, String>();
                table.forEach((name, field) -> sorted.put(name.toString(), value(field)));
                yield sorted.toString();
            }
            default -> value.toString();
        };
    }
}
