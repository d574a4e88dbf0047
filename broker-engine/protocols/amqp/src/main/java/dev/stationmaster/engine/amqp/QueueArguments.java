package dev.stationmaster.engine.amqp;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The `x-` arguments of a queue that have an effect. Numbers are -1 where the argument is absent.
///
/// @param deliveryLimit redeliveries of a message; [#UNLIMITED] for no limit
record QueueArguments(
        long messageTtlMillis,
        long expiresMillis,
        long lengthMax,
        long deliveryLimit,
        Optional<String> deadLetterExchange,
        Optional<String> deadLetterRoutingKey) {
    static final QueueArguments NONE = new QueueArguments(-1, -1, -1, -1, Optional.empty(), Optional.empty());
    static final long UNLIMITED = Integer.MAX_VALUE;

    /// A TTL of 0 means "only to a consumer that is ready", but here a message is always stored first.
    static final long TTL_MILLIS_MIN = 100;

    /// Ten years, as in RabbitMQ.
    static final long TTL_MILLIS_MAX = 315_360_000_000L;

    private static final String MESSAGE_TTL = "x-message-ttl";
    private static final String EXPIRES = "x-expires";
    private static final String MAX_LENGTH = "x-max-length";
    private static final String DELIVERY_LIMIT = "x-delivery-limit";
    private static final String EXCHANGE = "x-dead-letter-exchange";
    private static final String ROUTING_KEY = "x-dead-letter-routing-key";
    private static final String TYPE = "x-queue-type";

    /// The locators are hints for placement, which Spring AMQP sets on every anonymous queue.
    private static final Set<String> KNOWN = Set.of(
            MESSAGE_TTL,
            EXPIRES,
            MAX_LENGTH,
            DELIVERY_LIMIT,
            EXCHANGE,
            ROUTING_KEY,
            TYPE,
            "x-queue-leader-locator",
            "x-queue-master-locator");

    static QueueArguments parse(FieldTable table) {
        refuseUnknown(table, KNOWN, "queue");
        String type = name(table, TYPE).orElse("classic");
        if (!type.equals("classic") && !type.equals("quorum")) {
            throw AmqpException.unsupported("queue type '" + type + "'");
        }
        long deliveryLimit = number(table, DELIVERY_LIMIT, -1, UNLIMITED);
        QueueArguments arguments = new QueueArguments(
                number(table, MESSAGE_TTL, 0, TTL_MILLIS_MAX),
                number(table, EXPIRES, 1, TTL_MILLIS_MAX),
                number(table, MAX_LENGTH, 1, Long.MAX_VALUE),
                deliveryLimit < 0 && table.get(DELIVERY_LIMIT).isPresent() ? UNLIMITED : deliveryLimit,
                name(table, EXCHANGE),
                name(table, ROUTING_KEY));
        if (arguments.deadLetterExchange.isEmpty() && arguments.deadLetterRoutingKey.isPresent()) {
            throw AmqpException.precondition(ROUTING_KEY + " needs " + EXCHANGE);
        }
        if (arguments.deadLetterExchange.isPresent() && (arguments.messageTtlMillis >= 0 || arguments.lengthMax >= 0)) {
            throw AmqpException.unsupported(
                    (arguments.lengthMax >= 0 ? MAX_LENGTH : MESSAGE_TTL) + " combined with " + EXCHANGE);
        }
        return arguments;
    }

    /// Arguments without the prefix `x-` are the application's own.
    static void refuseUnknown(FieldTable table, Set<String> known, String kind) {
        for (String name : table.fields().keySet()) {
            if (name.startsWith("x-") && !known.contains(name)) {
                throw AmqpException.unsupported(kind + " argument '" + name + "'");
            }
        }
    }

    private static long number(FieldTable table, String name, long min, long max) {
        FieldValue value = table.fields().get(name);
        if (value == null) {
            return -1;
        }
        long number = value.integer().orElse(Long.MIN_VALUE);
        if (number < min || number > max) {
            throw AmqpException.precondition(
                    name + " must be an integer from " + min + " to " + max + ", but is " + value);
        }
        return number;
    }

    private static Optional<String> name(FieldTable table, String name) {
        return table.get(name)
                .map(value -> value.text()
                        .filter(WireFormat::isShort)
                        .orElseThrow(() -> AmqpException.precondition(
                                name + " must be a string of up to 255 bytes, but is " + value)));
    }

    /// The inverse of [#parse].
    FieldTable toTable() {
        Map<String, FieldValue> fields = new TreeMap<>();
        Map.of(
                        MESSAGE_TTL,
                        messageTtlMillis,
                        EXPIRES,
                        expiresMillis,
                        MAX_LENGTH,
                        lengthMax,
                        DELIVERY_LIMIT,
                        deliveryLimit)
                .forEach((name, number) -> {
                    if (number >= 0) {
                        fields.put(name, FieldValue.of(number));
                    }
                });
        deadLetterExchange.ifPresent(name -> fields.put(EXCHANGE, FieldValue.of(name)));
        deadLetterRoutingKey.ifPresent(key -> fields.put(ROUTING_KEY, FieldValue.of(key)));
        return new FieldTable(fields);
    }

    /// By the names that clients use; absent ones are `none`.
    Map<String, Object> byName() {
        Map<String, Object> named = new LinkedHashMap<>();
        named.put(MESSAGE_TTL, messageTtlMillis < 0 ? "none" : messageTtlMillis);
        named.put(EXPIRES, expiresMillis < 0 ? "none" : expiresMillis);
        named.put(MAX_LENGTH, lengthMax < 0 ? "none" : lengthMax);
        named.put(DELIVERY_LIMIT, deliveryLimit < 0 ? "none" : deliveryLimit);
        named.put(EXCHANGE, deadLetterExchange.map(text -> "'" + text + "'").orElse("none"));
        named.put(
                ROUTING_KEY, deadLetterRoutingKey.map(text -> "'" + text + "'").orElse("none"));
        return named;
    }
}
