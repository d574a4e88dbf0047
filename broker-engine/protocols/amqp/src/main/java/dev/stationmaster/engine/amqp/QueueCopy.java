package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.MessageProperties;
import dev.stationmaster.engine.amqpcodec.MessageProperties.Property;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.stationclient.Publication;
import dev.stationmaster.engine.stationclient.PublishResult;
import dev.stationmaster.engine.stationclient.QueueHeaders;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// A routed message as each of its queues stores it.
///
/// @param envelope encoded
/// @param ttlMillis -1 for none
/// @param messageId deduplicates; `""` for none
record QueueCopy(
        List<Header> headers,
        byte[] envelope,
        byte[] body,
        int priority,
        long ttlMillis,
        String messageId,
        QueueHeaders.Origin origin) {
    /// The result if a full queue rejects the message.
    static final PublishResult.Refused REJECTED =
            new PublishResult.Refused(StationException.Kind.LIMIT, "the queue is full", false);

    /// A station stores a message before it offers it, so it cannot keep a TTL of 0.
    static final long STATION_TTL_MILLIS_MIN = 100;

    private static final Pattern MILLIS = Pattern.compile("\\d{1,12}");

    /// The property `expiration`; -1 if it is absent.
    ///
    /// @throws AmqpException if it is invalid, or one of the queues cannot apply it
    static long ttlOf(MessageProperties properties, Collection<Queue> queues) {
        if (!properties.has(Property.EXPIRATION)) {
            return -1;
        }
        String millis = properties.text(Property.EXPIRATION).orElse("");
        if (!MILLIS.matcher(millis).matches() || Long.parseLong(millis) > QueueArguments.TTL_MILLIS_MAX) {
            throw AmqpException.precondition("the property expiration must be a number of milliseconds up to "
                    + QueueArguments.TTL_MILLIS_MAX + ", but is '" + millis + "'");
        }
        for (Queue queue : queues) {
            if (queue.hasDeadLetterExchange() && !queue.hasPolicy()) {
                throw AmqpException.precondition("queue '" + queue.name()
                        + "' cannot dead-letter a message with the property expiration, because it shares station "
                        + queue.station() + " or the cluster's upgrade is not complete");
            }
        }
        return Long.parseLong(millis);
    }

    /// When a station removes the message; 0 for never.
    long expiresAtMillis() {
        return ttlMillis < 0 ? 0 : System.currentTimeMillis() + Math.max(ttlMillis, STATION_TTL_MILLIS_MIN);
    }

    /// Stores the message without checking a right, and reports the result on the client's executor.
    void publishTo(Queue queue, StationClient client, Consumer<PublishResult> onResult) {
        publishTo(queue, client, true, onResult);
    }

    /// @param isRouted false if the publisher named the queue
    void publishTo(Queue queue, StationClient client, boolean isRouted, Consumer<PublishResult> onResult) {
        boolean isRejectable =
                queue.hasPolicy() && queue.settings().arguments().policy().rejectsPublishes();
        Publication publication = new Publication(
                queue.station(),
                Optional.empty(),
                false,
                PlainHeaders.forQueue(queue, headers),
                envelope,
                body,
                messageId,
                queue.hasPolicy() ? 0 : expiresAtMillis(),
                false,
                new QueueHeaders(priority, queue.hasPolicy() ? ttlMillis : -1, isRejectable, origin));
        client.publishCopy(
                publication,
                isRouted,
                isRejectable ? result -> checkAdmission(queue, client, result, onResult) : onResult);
    }

    private static void checkAdmission(
            Queue queue, StationClient client, PublishResult result, Consumer<PublishResult> onResult) {
        if (!(result instanceof PublishResult.Stored stored)) {
            onResult.accept(result);
            return;
        }
        client.onExecutor(client.queues().wasAdmitted(queue.station(), queue.group(), stored.sequence()))
                .whenComplete((wasAdmitted, failure) -> {
                    if (failure == null) {
                        onResult.accept(wasAdmitted ? stored : REJECTED);
                        return;
                    }
                    StationException problem = StationException.of(failure);
                    onResult.accept(
                            problem.kind() == StationException.Kind.NOT_FOUND
                                    ? stored
                                    : new PublishResult.Unknown(String.valueOf(problem.getMessage())));
                });
    }
}
