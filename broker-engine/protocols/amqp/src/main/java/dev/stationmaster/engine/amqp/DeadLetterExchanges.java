package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqp.UnackedDeliveries.Unacked;
import dev.stationmaster.engine.stationclient.Delivery;
import dev.stationmaster.engine.stationclient.EvictedMessages.Result;
import dev.stationmaster.engine.stationclient.Settlement;
import dev.stationmaster.engine.stationclient.StationMessage;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Publishes a channel's rejected messages to their queues' dead-letter exchanges, in order. A message is acknowledged
/// only when all its copies are stored; otherwise it becomes a dead letter of its own station. Its member holds it
/// meanwhile, so the prefetch bounds the backlog. Confined to the event loop.
final class DeadLetterExchanges {
    private final ConnectionScope scope;
    private final DeadLetterRouter router;
    private final Consumer<QueueMember> onSettled;
    private final ArrayDeque<Death> waiting = new ArrayDeque<>(1);
    private boolean isReading;
    private int unsettledCount;
    private CompletableFuture<Void> drained = AmqpChannel.DONE;

    /// @param reason in RabbitMQ's words
    private record Death(QueueMember member, Delivery delivery, String reason) {}

    DeadLetterExchanges(ConnectionScope scope, Consumer<QueueMember> onSettled) {
        this.scope = scope;
        this.router = new DeadLetterRouter(scope.services(), scope.client());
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
            Result unread = new Result(Settlement.GIVE_UP, death.reason() + "; it could not be read again");
            read.thenCompose(message -> message.map(found -> publish(death, found))
                            .orElse(CompletableFuture.completedFuture(Result.FORWARDED)))
                    .whenComplete((result, failure) -> settle(death, failure == null ? result : unread));
            read.whenComplete((_, _) -> scope.client().whenWritable(this::readNext));
        }
    }

    private CompletableFuture<Result> publish(Death death, StationMessage message) {
        Queue queue = death.member().queue();
        return router.publish(queue, message, MessageMapping.envelopeOf(message, queue), death.reason(), "");
    }

    private void settle(Death death, Result result) {
        if (result.settlement() == Settlement.ACK) {
            death.delivery().ackForwarded();
        } else {
            death.delivery().giveUp(result.reason());
        }
        onSettled.accept(death.member());
        if (--unsettledCount == 0) {
            drained.complete(null);
        }
    }
}
