package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.contract.AmqpDefinitions;
import dev.stationmaster.engine.message.QueuePolicy;
import dev.stationmaster.engine.message.QueuePolicy.Overflow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The validated `x-` arguments of a queue. Those that RabbitMQ treats as hints, or does not know, are only stored.
/// Numbers are -1 where the argument is absent.
///
/// @param toTable all of them, normalized
/// @param deliveryLimit redeliveries of a message; [#UNLIMITED] for no limit
/// @param deadLetterExchange a local name
record QueueArguments(
        FieldTable toTable,
        QueuePolicy policy,
        long expiresMillis,
        long deliveryLimit,
        long consumerTimeoutMillis,
        Optional<String> deadLetterExchange,
        Optional<String> deadLetterRoutingKey) {
    static final long UNLIMITED = Integer.MAX_VALUE;

    /// Ten years, as in RabbitMQ.
    static final long TTL_MILLIS_MAX = 315_360_000_000L;

    static final String MESSAGE_TTL = "x-message-ttl";
    static final String EXPIRES = "x-expires";
    static final String MAX_LENGTH = "x-max-length";
    static final String DELIVERY_LIMIT = "x-delivery-limit";
    static final String EXCHANGE = "x-dead-letter-exchange";
    static final String ROUTING_KEY = "x-dead-letter-routing-key";
    static final String CONSUMER_TIMEOUT = "x-consumer-timeout";

    private static final String MAX_BYTES = "x-max-length-bytes";
    private static final String OVERFLOW = "x-overflow";
    private static final String MAX_PRIORITY = "x-max-priority";
    private static final String SINGLE_ACTIVE_CONSUMER = "x-single-active-consumer";
    private static final String STRATEGY = "x-dead-letter-strategy";
    private static final String TYPE = "x-queue-type";

    private static final int QUORUM_DELIVERY_LIMIT = 20;
    private static final int BYTES_MAX = 4096;

    /// Of stream queues and plugins. They change what is delivered, so they must not pass as an application's own.
    private static final List<String> UNSUPPORTED =
            List.of("x-max-age", "x-stream-max-segment-size-bytes", "x-message-deduplication");

    /// A redeclaration must repeat these.
    private static final List<String> COMPARED = List.of(
            MESSAGE_TTL,
            EXPIRES,
            MAX_LENGTH,
            MAX_BYTES,
            OVERFLOW,
            MAX_PRIORITY,
            SINGLE_ACTIVE_CONSUMER,
            EXCHANGE,
            ROUTING_KEY);

    static final QueueArguments NONE = parse(FieldTable.EMPTY);

    static QueueArguments parse(FieldTable sent) {
        Map<String, FieldValue> fields = new TreeMap<>(sent.fields());
        fields.keySet().removeIf(name -> !name.startsWith("x-"));
        FieldTable table = new FieldTable(fields).normalized();
        int bytes = table.encode().length;
        if (bytes > BYTES_MAX) {
            throw AmqpException.tooLarge(ReplyCode.PRECONDITION_FAILED, "a queue's argument table", bytes, BYTES_MAX);
        }
        ArgumentReader arguments = new ArgumentReader(table);
        arguments.refuse(UNSUPPORTED, "queue");
        if (table.text(TYPE).equals(Optional.of("stream"))) {
            throw AmqpException.unsupported("queue type 'stream'");
        }
        boolean isQuorum = arguments.choice(TYPE, List.of("classic", "quorum")).equals("quorum");
        arguments.choice(STRATEGY, List.of("at-most-once", "at-least-once"));
        Optional<String> exchange = arguments.name(EXCHANGE);
        Optional<String> routingKey = arguments.name(ROUTING_KEY);
        if (exchange.isEmpty() && routingKey.isPresent()) {
            throw AmqpException.precondition(ROUTING_KEY + " needs " + EXCHANGE);
        }
        exchange.ifPresent(VirtualHost.DEFAULT::qualify);
        QueuePolicy policy = new QueuePolicy(
                arguments.number(MESSAGE_TTL, 0, TTL_MILLIS_MAX),
                arguments.number(MAX_LENGTH, 0, Long.MAX_VALUE),
                arguments.number(MAX_BYTES, 0, Long.MAX_VALUE),
                Overflow.of(arguments.choice(OVERFLOW, List.of("drop-head", "reject-publish", "reject-publish-dlx"))),
                (int) Math.max(0, arguments.number(MAX_PRIORITY, 0, 255)),
                isQuorum,
                arguments.flag(SINGLE_ACTIVE_CONSUMER),
                exchange.isPresent());
        long limit = arguments.number(DELIVERY_LIMIT, Long.MIN_VALUE + 1, Long.MAX_VALUE);
        return new QueueArguments(
                table,
                policy,
                arguments.number(EXPIRES, 1, TTL_MILLIS_MAX),
                table.get(DELIVERY_LIMIT).isEmpty() ? -1 : limit < 0 ? UNLIMITED : Math.min(limit, UNLIMITED),
                arguments.number(CONSUMER_TIMEOUT, 1, TTL_MILLIS_MAX),
                exchange,
                routingKey);
    }

    /// How often a message is delivered; -1 for no limit.
    int deliveriesMax() {
        long limit = deliveryLimit < 0 && policy.isQuorum() ? QUORUM_DELIVERY_LIMIT : deliveryLimit;
        return limit < 0 || limit == UNLIMITED ? -1 : (int) limit + 1;
    }

    /// The first argument that only a queue policy can apply.
    Optional<String> needingPolicy() {
        if (policy.ttlMillis() >= 0) {
            return Optional.of(MESSAGE_TTL);
        }
        return policy.lengthMax() >= 0 ? Optional.of(MAX_LENGTH) : unknownToEarlierReleases();
    }

    /// The first argument that cannot be applied while nodes of an earlier release run.
    Optional<String> unknownToEarlierReleases() {
        boolean hasLimit = policy.ttlMillis() >= 0 || policy.lengthMax() >= 0;
        Map<String, Boolean> isUnknown = new LinkedHashMap<>();
        isUnknown.put(MAX_BYTES, policy.bytesMax() >= 0);
        isUnknown.put(OVERFLOW, policy.overflow() != Overflow.DROP_HEAD);
        isUnknown.put(MAX_PRIORITY, policy.priorityMax() > 0);
        isUnknown.put(SINGLE_ACTIVE_CONSUMER, policy.hasSingleActiveConsumer());
        isUnknown.put(MAX_LENGTH, policy.lengthMax() == 0);
        isUnknown.put(EXCHANGE, hasLimit && deadLetterExchange.isPresent());
        return isUnknown.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /// By the names that clients use; absent ones are `none`.
    Map<String, Object> byName() {
        Map<String, Object> named = new LinkedHashMap<>();
        COMPARED.forEach(name ->
                named.put(name, toTable.get(name).map(FieldValue::toString).orElse("none")));
        named.put(OVERFLOW, "'" + policy.overflow().label() + "'");
        named.put(SINGLE_ACTIVE_CONSUMER, policy.hasSingleActiveConsumer());
        named.put(DELIVERY_LIMIT, deliveryLimit < 0 ? "none" : deliveryLimit == UNLIMITED ? -1 : deliveryLimit);
        return named;
    }

    /// Refuses a redeclaration with another type. A queue that was declared without one matches both, because earlier
    /// releases and their definitions did not keep the type.
    void requireSameType(QueueArguments received, String queue) {
        boolean isByDefault = received.toTable.get(TYPE).isEmpty()
                && toTable.get(AmqpDefinitions.DEFAULT_QUEUE_TYPE).equals(toTable.get(TYPE));
        if (toTable.get(TYPE).isPresent() && !isByDefault) {
            QueueDeclarations.requireEquivalent("queue", queue, received.typeByName(), typeByName());
        }
    }

    private Map<String, Object> typeByName() {
        return Map.of(TYPE, policy.isQuorum() ? "'quorum'" : "'classic'");
    }
}
