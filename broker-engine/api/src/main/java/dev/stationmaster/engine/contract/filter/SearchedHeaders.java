package dev.stationmaster.engine.contract.filter;

import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.engine.contract.MqttStoredProperties;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// Selects the header values that text without a field is searched in. What the broker adds and what only controls
/// delivery is left out: such values are alike in many messages, or are numbers that would be mistaken for IDs.
final class SearchedHeaders {
    private static final List<String> SKIPPED_PREFIXES = List.of(
            "sm-",
            "$memphis",
            "nats-",
            "stationmaster-",
            "amqp.",
            "x-death",
            "x-first-death-",
            "x-last-death-",
            "x-delivery-count",
            "content-type",
            "content-encoding");
    private static final String ROUTING_KEY = "amqp.routing-key";

    /// Searched despite their prefix.
    private static final Set<String> IDENTIFYING = Set.of(
            "sm-key",
            "nats-msg-id",
            ROUTING_KEY,
            "amqp.correlation-id",
            "amqp.message-id",
            "amqp.reply-to",
            "amqp.type",
            "amqp.app-id");

    private SearchedHeaders() {}

    static Stream<String> valuesOf(String name, String value) {
        if (name.equals(AmqpProperties.HEADER)) {
            return AmqpProperties.decode(value).stream().flatMap(SearchedHeaders::valuesOf);
        }
        if (name.equals(MqttStoredProperties.HEADER)) {
            MqttStoredProperties properties = MqttStoredProperties.decode(value);
            return Stream.concat(Stream.of(properties.correlationData()), properties.userValues().stream());
        }
        return isSearched(name) ? Stream.of(value) : Stream.empty();
    }

    /// With the default exchange, the routing key is the queue's name.
    private static Stream<String> valuesOf(AmqpProperties properties) {
        boolean skipsKey =
                properties.exchange().isEmpty() || properties.routingKey().isEmpty();
        return properties.rows().stream()
                .filter(row ->
                        isSearched(row.name()) && !(skipsKey && row.name().equals(ROUTING_KEY)))
                .map(AmqpProperties.Row::value);
    }

    private static boolean isSearched(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return IDENTIFYING.contains(lower) || SKIPPED_PREFIXES.stream().noneMatch(lower::startsWith);
    }
}
