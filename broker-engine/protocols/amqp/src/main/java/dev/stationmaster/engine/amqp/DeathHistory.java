package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.amqpcodec.MessageProperties.Property;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import dev.stationmaster.engine.stationclient.QueueHeaders.Origin;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// RabbitMQ's record of a message's dead-letterings, the header `x-death`: one entry for each queue and reason, with a
/// count, the latest first.
final class DeathHistory {
    static final String REJECTED = "rejected";
    static final String DELIVERY_LIMIT = "delivery_limit";
    static final String EXPIRED = "expired";
    static final String OVERFLOW = "maxlen";

    private static final String DEATHS = "x-death";
    private static final String CC = "CC";

    private DeathHistory() {}

    /// The message as it goes to the queue's dead-letter exchange.
    ///
    /// As in RabbitMQ 4, the history starts again if a client has published the message.
    static Envelope deadLetter(Envelope original, Queue queue, String reason, Origin origin) {
        boolean continuesHistory = origin != Origin.PUBLISHED;
        String name = VirtualHost.localName(queue.name());
        FieldTable headers = original.properties().headers();
        FieldTable death = entry(original, routingKeys(original, origin), name, reason);
        List<FieldValue> history = new ArrayList<>();
        for (FieldValue earlier : continuesHistory ? entries(headers) : List.<FieldValue>of()) {
            FieldTable entry = earlier.table();
            if (entry.get("queue").equals(death.get("queue"))
                    && entry.get("reason").equals(death.get("reason"))) {
                long count = entry.get("count")
                        .map(value -> value.integer().orElse(0))
                        .orElse(0L);
                death = entry.with("count", FieldValue.of(count + 1));
            } else {
                history.add(earlier);
            }
        }
        history.addFirst(FieldValue.of(death));
        headers = headers.with(DEATHS, FieldValue.of(history));
        for (String prefix : continuesHistory ? List.of("x-last-death-") : List.of("x-first-death-", "x-last-death-")) {
            headers = headers.with(prefix + "queue", FieldValue.of(name))
                    .with(prefix + "reason", FieldValue.of(reason))
                    .with(prefix + "exchange", FieldValue.of(original.exchange()));
        }
        QueueArguments arguments = queue.settings().arguments();
        Optional<String> key = arguments.deadLetterRoutingKey();
        return new Envelope(
                arguments.deadLetterExchange().orElseThrow(),
                key.orElse(original.routingKey()),
                original.properties().without(Property.EXPIRATION).withHeaders(headers));
    }

    /// The header `CC` stays in a message, but counts only until a queue replaces the routing key.
    static List<String> routingKeys(Envelope envelope, Origin origin) {
        List<FieldValue> copies = origin == Origin.REROUTED
                ? List.of()
                : envelope.properties().headers().get(CC).map(FieldValue::array).orElse(List.of());
        return Stream.concat(
                        Stream.of(envelope.routingKey()),
                        copies.stream().flatMap(key -> key.text().stream()).filter(WireFormat::isShort))
                .toList();
    }

    private static FieldTable entry(Envelope original, List<String> routingKeys, String queue, String reason) {
        List<FieldValue> keys = routingKeys.stream().map(FieldValue::of).toList();
        FieldTable entry = FieldTable.EMPTY
                .with("count", FieldValue.of(1))
                .with("reason", FieldValue.of(reason))
                .with("queue", FieldValue.of(queue))
                .with("time", FieldValue.of(Instant.now()))
                .with("exchange", FieldValue.of(original.exchange()))
                .with("routing-keys", FieldValue.of(keys));
        return original.properties()
                .text(Property.EXPIRATION)
                .map(millis -> entry.with("original-expiration", FieldValue.of(millis)))
                .orElse(entry);
    }

    /// Whether the message has been in this queue before, and no client has rejected it since.
    static boolean wouldCycle(Envelope deadLetter, Queue target) {
        Optional<String> name = Optional.of(VirtualHost.localName(target.name()));
        for (FieldValue entry : entries(deadLetter.properties().headers())) {
            FieldTable death = entry.table();
            if (death.text("reason").equals(Optional.of(REJECTED))) {
                return false;
            }
            if (death.text("queue").equals(name)) {
                return true;
            }
        }
        return false;
    }

    private static List<FieldValue> entries(FieldTable headers) {
        return headers.get(DEATHS).map(FieldValue::array).orElse(List.of());
    }
}
