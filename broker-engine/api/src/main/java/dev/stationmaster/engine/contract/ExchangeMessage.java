package dev.stationmaster.engine.contract;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A message for an AMQP exchange. A field that is null gets its default.
///
/// @param vhost `/` by default
/// @param exchange `""` or `amq.default` for the default exchange, which is the default
/// @param headers strings, integers and booleans
/// @param properties by the names in [#PROPERTIES]
/// @param payload in Base64; not together with `text`
public record ExchangeMessage(
        @Nullable String vhost,
        @Nullable String exchange,
        @Nullable String routingKey,
        @Nullable Map<String, Object> headers,
        @Nullable Map<String, String> properties,
        @Nullable String payload,
        @Nullable String text) {
    public static final List<String> PROPERTIES = List.of(
            "content_type",
            "content_encoding",
            "delivery_mode",
            "priority",
            "correlation_id",
            "reply_to",
            "expiration",
            "message_id",
            "type",
            "app_id");

    /// What routing depends on.
    public static ExchangeMessage of(String vhost, String exchange, String routingKey, Map<String, Object> headers) {
        return new ExchangeMessage(vhost, exchange, routingKey, headers, null, null, null);
    }

    public ExchangeMessage withContent(Map<String, String> newProperties, byte[] body) {
        String encoded = Base64.getEncoder().encodeToString(body);
        return new ExchangeMessage(vhost, exchange, routingKey, headers, newProperties, encoded, null);
    }
}
