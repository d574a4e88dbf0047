package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqp.UnackedDeliveries.Unacked;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.stationclient.Delivery;
import dev.stationmaster.engine.stationclient.Publication;
import dev.stationmaster.engine.stationclient.PublishResult;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationMessage;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Publishes a channel's rejected messages to their queues' dead-letter exchanges, in order. A message is acknowledged
/// only when all its copies are stored; otherwise it becomes a dead letter of its own station. Its member holds it
/// meanwhile, so the prefetch bounds the backlog. Confined to the event loop.
final class DeadLetterExchanges {
    private static final String DEATHS = "x-death";

    private final ConnectionScope scope;
    private final Consumer<QueueMember> onSettled;
    private final ArrayDeque<Death> waiting = new ArrayDeque<>(1);
    private boolean isReading;
    private int unsettledCount;
    private CompletableFuture<Void> drained = AmqpChannel.DONE;

    /// @param reason in RabbitMQ's words
    private record Death(QueueMember member, Delivery delivery, String reason) {}

    DeadLetterExchanges(ConnectionScope scope, Consumer<QueueMember> onSettled) {
        this.scope = scope;
        this.onSettled = onSettled;
    }

    void add(Unacked rejected, String reason) {
        if (unsettledCount++ == 0) {
            drained = new CompletableFuture<>();
        }
        waiting.addLast(new Death(rejected.member(), rejected.delivery(), reason));
        if (!isReading) {
            readNext();
        }
    }

    CompletableFuture<Void> drained() {
        return drained;
    }

    private void readNext() {
        Death death = waiting.pollFirst();
        isReading = death != null;
        if (death != null) {
            CompletableFuture<Optional<StationMessage>> read = death.delivery().reread();
            read.thenCompose(message ->
                            message.map(found -> publish(death, found)).orElse(CompletableFuture.completedFuture("")))
                    .whenComplete((problem, failure) ->
                            settle(death, failure == null ? problem : "it could not be read again"));
            read.whenComplete((_, _) -> scope.client().whenWritable(this::readNext));
        }
    }

    /// @return why it was not routed, or `""`
    private CompletableFuture<String> publish(Death death, StationMessage message) {
        Queue queue = death.member().queue();
        Envelope envelope = withDeath(MessageMapping.envelopeOf(message, queue), queue, death.reason());
        // With its ID, a message that comes back to its queue would be dropped as a duplicate.
        List<Header> headers = MessageMapping.plainHeaders(envelope.properties()).stream()
                .filter(header -> !header.name().equalsIgnoreCase("msg-id"))
                .toList();
        byte[] stored = envelope.encode();
        Collection<Queue> targets = route(envelope, queue.declarer().user());
        CompletableFuture<String> problem = CompletableFuture.completedFuture(
                targets.isEmpty() ? "exchange '" + envelope.exchange() + "' has no route for it" : "");
        for (Queue target : targets) {
            CompletableFuture<PublishResult> result = new CompletableFuture<>();
            scope.client()
                    .publishCopy(
                            new Publication(
                                    target.station(),
                                    Optional.empty(),
                                    false,
                                    headers,
                                    stored,
                                    message.payload(),
                                    "",
                                    0,
                                    false),
                            result::complete);
            problem = problem.thenCombine(
                    result,
                    (earlier, copy) -> copy instanceof PublishResult.Stored
                            ? earlier
                            : "queue '" + target.name() + "' did not store it");
        }
        return problem;
    }

    /// With the current rights of the user who declared the queue.
    private Collection<Queue> route(Envelope envelope, String declarer) {
        MessageRouter router = scope.services().router();
        StationClient rights = router.rightsOf(declarer);
        if (envelope.exchange().isEmpty()) {
            return router.destination(envelope.routingKey()).filter(queue -> rights.mayWrite(queue.station())).stream()
                    .toList();
        }
        return scope.services()
                .topology()
                .exchange(envelope.exchange())
                .filter(exchange -> rights.mayWrite(exchange.name()))
                .map(exchange -> router.route(
                        exchange,
                        List.of(envelope.routingKey()),
                        envelope.properties().headers(),
                        ""))
                .orElse(List.of());
    }

    /// RabbitMQ's history: one entry for each queue and reason, with a count, the latest first.
    private static Envelope withDeath(Envelope original, Queue queue, String reason) {
        FieldTable headers = original.properties().headers();
        FieldTable death = FieldTable.EMPTY
                .with("count", FieldValue.of(1))
                .with("reason", FieldValue.of(reason))
                .with("queue", FieldValue.of(queue.name()))
                .with("time", FieldValue.of(Instant.now()))
                .with("exchange", FieldValue.of(original.exchange()))
                .with("routing-keys", FieldValue.of(List.of(FieldValue.of(original.routingKey()))));
        List<FieldValue> history = new ArrayList<>();
        for (FieldValue entry : headers.get(DEATHS).map(FieldValue::array).orElse(List.of())) {
            FieldTable earlier = entry.table();
            if (earlier.get("queue").equals(death.get("queue"))
                    && earlier.get("reason").equals(death.get("reason"))) {
                long count = earlier.get("count")
                        .map(value -> value.integer().orElse(0))
                        .orElse(0L);
                death = earlier.with("count", FieldValue.of(count + 1));
            } else {
                history.add(entry);
            }
        }
        history.addFirst(FieldValue.of(death));
        headers = headers.with(DEATHS, FieldValue.of(history));
        boolean isFirst = headers.get("x-first-death-queue").isEmpty();
        for (String prefix : isFirst ? List.of("x-first-death-", "x-last-death-") : List.of("x-last-death-")) {
            headers = headers.with(prefix + "queue", FieldValue.of(queue.name()))
                    .with(prefix + "reason", FieldValue.of(reason))
                    .with(prefix + "exchange", FieldValue.of(original.exchange()));
        }
        QueueArguments arguments = queue.settings().arguments();
        return new Envelope(
                arguments.deadLetterExchange().orElseThrow(),
                arguments.deadLetterRoutingKey().orElse(original.routingKey()),
                original.properties().withHeaders(headers));
    }

    private void settle(Death death, String problem) {
        if (problem.isEmpty()) {
            death.delivery().ack();
        } else {
            death.delivery().giveUp(death.reason() + "; " + problem);
        }
        onSettled.accept(death.member());
        if (--unsettledCount == 0) {
            drained.complete(null);
        }
    }
}
