package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.message.QueuePolicy.EvictionReason;
import dev.stationmaster.engine.stationclient.EvictedMessages;
import dev.stationmaster.engine.stationclient.EvictedMessages.Result;
import dev.stationmaster.engine.stationclient.PublishResult;
import dev.stationmaster.engine.stationclient.QueueHeaders.Origin;
import dev.stationmaster.engine.stationclient.Settlement;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stationclient.StationMessage;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Publishes messages to their queues' dead-letter exchanges. Where RabbitMQ would drop a message, the result makes it
/// a dead letter of its own station. Confined to its client's executor.
final class DeadLetterRouter implements EvictedMessages.Handler {
    private final AmqpServices services;
    private final StationClient client;

    DeadLetterRouter(AmqpServices services, StationClient client) {
        this.services = services;
        this.client = client;
    }

    @Override
    public CompletableFuture<Result> onEvicted(StationMessage message, String group, EvictionReason reason) {
        // The queue sends it again after a failure or a leader change; the ID keeps that from making a second copy.
        String id = message.station() + "-" + message.sequence() + "-" + message.timeNanos();
        String why = reason == EvictionReason.EXPIRED ? DeathHistory.EXPIRED : DeathHistory.OVERFLOW;
        return queueOf(message.station(), group)
                .map(queue -> publish(queue, message, MessageMapping.envelopeOf(message, queue), why, id))
                .orElse(CompletableFuture.completedFuture(Result.RETRY));
    }

    private Optional<Queue> queueOf(String station, String group) {
        Topology topology = services.topology();
        return topology.creatorOf(station)
                .flatMap(topology::queue)
                .or(() -> topology.queues().stream()
                        .filter(queue ->
                                queue.station().equals(station) && queue.group().equals(group))
                        .findFirst())
                .filter(queue -> queue.group().equals(group) && queue.hasDeadLetterExchange());
    }

    /// @param reason in RabbitMQ's words
    /// @param messageId `""` for none
    /// @return [Settlement#ACK] once every copy is committed, and [Settlement#RETRY] after a failure that may pass
    CompletableFuture<Result> publish(
            Queue queue, StationMessage message, Envelope original, String reason, String messageId) {
        Origin before = Origin.of(message);
        boolean isRerouted = before == Origin.REROUTED
                || queue.settings().arguments().deadLetterRoutingKey().isPresent();
        Origin origin = isRerouted ? Origin.REROUTED : Origin.DEAD_LETTERED;
        Envelope envelope = DeathHistory.deadLetter(original, queue, reason, before);
        List<String> keys = DeathHistory.routingKeys(envelope, origin);
        if (!mayRoute(queue, envelope, keys)) {
            return CompletableFuture.completedFuture(kept(
                    reason,
                    "no user who declared the queue may write to its dead-letter "
                            + (envelope.exchange().isEmpty() ? "queue" : "exchange '" + envelope.exchange() + "'")));
        }
        Collection<Queue> routed = route(queue, envelope, keys);
        List<Queue> targets = routed.stream()
                .filter(target -> !DeathHistory.wouldCycle(envelope, target))
                .toList();
        if (targets.isEmpty()) {
            return CompletableFuture.completedFuture(kept(
                    reason,
                    "exchange '" + envelope.exchange()
                            + (routed.isEmpty() ? "' has no route for it" : "' routes it in a cycle")));
        }
        // With the publisher's ID, a message that comes back to its queue would be dropped as a duplicate.
        QueueCopy copy = new QueueCopy(
                MessageMapping.plainHeaders(envelope.properties()).stream()
                        .filter(header -> !header.name().equalsIgnoreCase("msg-id"))
                        .toList(),
                envelope.encode(),
                message.payload(),
                envelope.properties().priority(),
                -1,
                messageId,
                origin);
        CompletableFuture<Result> combined = CompletableFuture.completedFuture(Result.FORWARDED);
        for (Queue target : targets) {
            CompletableFuture<Result> result = new CompletableFuture<>();
            copy.publishTo(target, client, stored -> result.complete(resultOf(stored, target, reason)));
            combined = combined.thenCombine(result, DeadLetterRouter::worse);
        }
        return combined;
    }

    private static Result resultOf(PublishResult result, Queue target, String reason) {
        String refusal = "queue '" + VirtualHost.localName(target.name()) + "' did not store it";
        return switch (result) {
            case PublishResult.Stored _ -> Result.FORWARDED;
            case PublishResult.Refused refused when isFinal(refused) -> kept(reason, refusal + ": " + refused.reason());
            case PublishResult.Refused _, PublishResult.Unknown _ ->
                new Result(Settlement.RETRY, reason + "; " + refusal);
        };
    }

    private static boolean isFinal(PublishResult.Refused refused) {
        return refused.equals(QueueCopy.REJECTED)
                || (refused.kind() != Kind.UNAVAILABLE
                        && refused.kind() != Kind.LIMIT
                        && refused.kind() != Kind.NOT_FOUND);
    }

    private static Result kept(String reason, String problem) {
        return new Result(Settlement.GIVE_UP, reason + "; " + problem);
    }

    private static Result worse(Result one, Result other) {
        return one.settlement() == Settlement.ACK || other.settlement() == Settlement.RETRY ? other : one;
    }

    private boolean mayRoute(Queue source, Envelope envelope, List<String> keys) {
        VirtualHost host = VirtualHost.of(source.name());
        if (!envelope.exchange().isEmpty()) {
            return maySend(source, Rights.EXCHANGE, host.qualify(envelope.exchange()));
        }
        List<Queue> queues = queuesNamed(host, keys);
        return queues.isEmpty() || queues.stream().anyMatch(queue -> maySend(source, Rights.STATION, queue.station()));
    }

    /// By the current rights of the users who declared the queue.
    private boolean maySend(Queue source, String kind, String name) {
        return source.declarer()
                .users()
                .anyMatch(user -> new Rights(services.router().rightsOf(user)).maySend(kind, name));
    }

    private List<Queue> queuesNamed(VirtualHost host, List<String> keys) {
        return keys.stream()
                .distinct()
                .filter(key -> !key.startsWith("\0"))
                .flatMap(key -> services.router().destination(host.qualify(key)).stream())
                .toList();
    }

    private Collection<Queue> route(Queue source, Envelope envelope, List<String> keys) {
        MessageRouter router = services.router();
        VirtualHost host = VirtualHost.of(source.name());
        if (envelope.exchange().isEmpty()) {
            List<Queue> queues = queuesNamed(host, keys).stream()
                    .filter(queue -> maySend(source, Rights.STATION, queue.station()))
                    .toList();
            services.counters().onDefaultExchange(host.qualify(""), queues);
            return queues;
        }
        return services.topology()
                .exchange(host.qualify(envelope.exchange()))
                .map(exchange ->
                        router.route(exchange, keys, envelope.properties().headers(), Optional.empty()))
                .orElse(List.of());
    }
}
