package dev.stationmaster.engine.amqp;

import com.rabbitmq.client.AMQP;
import dev.stationmaster.engine.amqp.UnackedDeliveries.Unacked;
import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.amqpcodec.MessageProperties;
import dev.stationmaster.engine.stationclient.Credit;
import dev.stationmaster.engine.stationclient.Delivery;
import dev.stationmaster.engine.stationclient.Settlement;
import dev.stationmaster.engine.stationclient.StationMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A channel's consumers and gets, their prefetch, and the settlement of what they deliver. Confined to the event
/// loop.
final class ChannelConsumers {
    /// Also for a prefetch count of 0.
    static final int UNACKED_MAX = 65_535;

    /// Of a connection: consumers, and queues that a channel has used `basic.get` on.
    static final int MEMBERS_MAX = 2048;

    private static final int IDLE_GETTERS_MAX = 16;

    private final ConnectionScope scope;
    private final AmqpChannel channel;
    private final UnackedDeliveries unacked;
    private final DeadLetterExchanges deadLetters;
    private final Credit channelCredit;
    private final Map<String, QueueMember> consumers = new HashMap<>();

    /// By the queue's name.
    private final Map<String, QueueMember> getters = new HashMap<>();

    /// Also the stopped ones that hold messages.
    private final Set<QueueMember> members = new LinkedHashSet<>();

    private CompletableFuture<Void> departures = AmqpChannel.DONE;
    private int prefetch = UNACKED_MAX;

    ChannelConsumers(ConnectionScope scope, AmqpChannel channel, UnackedDeliveries unacked) {
        this.scope = scope;
        this.channel = channel;
        this.unacked = unacked;
        this.deadLetters = new DeadLetterExchanges(scope, this::maybeLeave);
        this.channelCredit = scope.client().newCredit(Credit.UNLIMITED);
    }

    /// As in RabbitMQ, a count applies to the consumers that start later. It also applies to the running consumers of
    /// a shared station, and to those of a client that expects this of any other server.
    void setPrefetch(AMQP.Basic.Qos request) {
        int count = request.getPrefetchCount();
        if (request.getPrefetchSize() != 0) {
            throw AmqpException.unsupported("a prefetch size in bytes");
        }
        if (request.getGlobal()) {
            channelCredit.setLimit(count == 0 ? Credit.UNLIMITED : count);
        } else {
            prefetch = count == 0 ? UNACKED_MAX : count;
            consumers.values().stream()
                    .filter(consumer -> !consumer.isNoAck())
                    .filter(consumer ->
                            scope.wantsChannelPrefetch() || consumer.queue().stationId() == Queue.NOT_OWNED)
                    .forEach(consumer -> consumer.credit().setLimit(prefetch));
        }
    }

    boolean hasConsumer(String tag) {
        return consumers.containsKey(tag);
    }

    /// @param confirm runs before the first delivery
    CompletableFuture<Void> consume(
            AMQP.Basic.Consume request, ConsumerArguments arguments, String queueName, String tag, Runnable confirm) {
        Supplier<Credit> credit =
                () -> request.getNoAck() ? scope.client().newCredit(Credit.UNLIMITED) : channelCredit.child(prefetch);
        return join(queueName, tag, credit).thenCompose(consumer -> {
            requireSupported(consumer.queue(), request, arguments);
            Runnable uncount = scope.services().usage().addConsumer(consumer.queue(), request.getExclusive());
            consumers.put(tag, consumer);
            consumer.setNoAck(request.getNoAck());
            confirm.run();
            consumer.start(arguments, uncount);
            return consumer.queue().settings().isAutoDelete()
                    ? scope.run(() -> scope.services().queues().markConsumed(consumer.queue()))
                    : AmqpChannel.DONE;
        });
    }

    private static void requireSupported(Queue queue, AMQP.Basic.Consume request, ConsumerArguments arguments) {
        if (request.getExclusive() && queue.settings().arguments().policy().hasSingleActiveConsumer()) {
            throw new AmqpException(
                    ReplyCode.ACCESS_REFUSED,
                    "queue '" + queue.name() + "' has a single active consumer, so no consumer can be exclusive");
        }
        if (arguments.priority() != 0 && !queue.hasPolicy()) {
            throw AmqpException.precondition("the argument " + ConsumerArguments.PRIORITY + " cannot apply to queue '"
                    + queue.name() + "', because it shares station " + queue.station()
                    + " or the cluster's upgrade is not complete");
        }
    }

    private CompletableFuture<QueueMember> join(String queueName, String tag, Supplier<Credit> credit) {
        if (scope.members().size() >= MEMBERS_MAX) {
            throw AmqpException.limit(
                    ReplyCode.PRECONDITION_FAILED,
                    "the limit of " + MEMBERS_MAX + " consumers for a connection is reached");
        }
        return scope.call(() -> scope.queues().open(queueName)).thenCompose(queue -> {
            QueueMember member = new QueueMember(scope, this, queue, tag, credit.get());
            return member.join().thenApply(_ -> {
                members.add(member);
                return member;
            });
        });
    }

    /// Like RabbitMQ, ignores an unknown tag.
    CompletableFuture<Void> cancel(String tag) {
        QueueMember consumer = consumers.remove(tag);
        if (consumer == null) {
            return AmqpChannel.DONE;
        }
        consumer.stop();
        maybeLeave(consumer);
        return deleteUnusedQueues(List.of(consumer));
    }

    private CompletableFuture<Void> deleteUnusedQueues(Collection<QueueMember> canceled) {
        List<String> names = canceled.stream()
                .map(QueueMember::queue)
                .filter(queue -> queue.settings().isAutoDelete())
                .map(Queue::name)
                .toList();
        return names.isEmpty() ? AmqpChannel.DONE : scope.run(() -> names.forEach(scope.queues()::deleteIfUnused));
    }

    /// @return whether there was a message
    CompletableFuture<Boolean> get(String queueName, AMQP.Basic.Get request) {
        return getter(queueName).thenCompose(getter -> {
            if (getter.credit().held() >= UNACKED_MAX) {
                throw AmqpException.limit(
                        ReplyCode.PRECONDITION_FAILED,
                        "the limit of " + UNACKED_MAX + " unacknowledged messages is reached");
            }
            scope.services().usage().markUsed(getter.queue());
            getter.setNoAck(request.getNoAck());
            return getter.poll();
        });
    }

    private CompletableFuture<QueueMember> getter(String queueName) {
        QueueMember known = getters.get(queueName);
        if (known != null
                && !known.isGone()
                && scope.services().router().queue(queueName).equals(Optional.of(known.queue()))) {
            new Rights(scope.client()).requireRead(Rights.STATION, known.queue().station());
            return CompletableFuture.completedFuture(known);
        }
        for (QueueMember getter : List.copyOf(getters.values())) {
            if (getter.equals(known)
                    || (getters.size() >= IDLE_GETTERS_MAX && getter.credit().held() == 0)) {
                getters.remove(getter.queue().name());
                getter.stop();
                maybeLeave(getter);
            }
        }
        return join(queueName, "", () -> scope.client().newCredit(0)).thenApply(getter -> {
            getters.put(queueName, getter);
            return getter;
        });
    }

    void deliver(QueueMember member, Delivery delivery, StationMessage message) {
        Envelope envelope = withDeliveryCount(MessageMapping.envelopeOf(message, member.queue()), member, delivery);
        long tag = member.isNoAck() ? unacked.nextTag() : unacked.add(member, delivery);
        scope.counters().onMessageSent(message.size());
        if (member.isConsumer()) {
            scope.out()
                    .deliver(
                            channel.number(),
                            member.consumerTag(),
                            tag,
                            delivery.count() > 1,
                            envelope,
                            message.payload());
        } else {
            scope.out().getOk(channel.number(), tag, delivery, envelope, message.payload());
        }
    }

    /// A quorum queue tells how often a message was returned.
    private static Envelope withDeliveryCount(Envelope envelope, QueueMember member, Delivery delivery) {
        if (delivery.count() == 1
                || !member.queue().settings().arguments().policy().isQuorum()) {
            return envelope;
        }
        MessageProperties properties = envelope.properties();
        FieldValue returns = FieldValue.of(delivery.count() - 1L);
        return envelope.with(properties.withHeaders(properties.headers().with("x-delivery-count", returns)));
    }

    void settle(List<Unacked> deliveries, Settlement settlement) {
        List<Delivery> requeued = new ArrayList<>(0);
        for (Unacked settled : deliveries) {
            Delivery delivery = settled.delivery();
            boolean dies = settlement == Settlement.GIVE_UP || (settlement == Settlement.RETRY && delivery.isLast());
            if (dies && settled.member().queue().hasDeadLetterExchange()) {
                deadLetters.add(
                        settled,
                        settlement == Settlement.GIVE_UP ? DeathHistory.REJECTED : DeathHistory.DELIVERY_LIMIT);
                continue;
            }
            switch (settlement) {
                case ACK -> delivery.ack();
                case RETRY -> requeued.add(delivery);
                case GIVE_UP -> delivery.giveUp(DeathHistory.REJECTED);
            }
        }
        if (!requeued.isEmpty()) {
            Delivery.retryAll(requeued);
        }
        deliveries.forEach(settled -> maybeLeave(settled.member()));
    }

    private void maybeLeave(QueueMember member) {
        if (member.isFinished()) {
            leave(member);
        }
    }

    private void leave(QueueMember member) {
        if (members.remove(member)) {
            departures = CompletableFuture.allOf(departures, member.leave());
        }
    }

    /// The member's queue was deleted. The client may still settle its deliveries, without effect.
    void onGone(QueueMember member) {
        leave(member);
        getters.remove(member.queue().name(), member);
        if (consumers.remove(member.consumerTag(), member) && scope.wantsCancelNotice()) {
            channel.sendAfterResponse(new AMQP.Basic.Cancel.Builder()
                    .consumerTag(member.consumerTag())
                    .nowait()
                    .build());
        }
    }

    void onTick() {
        if (!members.isEmpty()) {
            members.stream().filter(QueueMember::isGone).toList().forEach(this::onGone);
        }
        if (members.stream().anyMatch(member -> member.timeoutMillis() >= 0)) {
            unacked.overdue()
                    .ifPresent(late -> channel.fail(
                            AmqpException.precondition("delivery acknowledgement on channel " + channel.number()
                                    + " timed out after " + late.member().timeoutMillis() + " ms ("
                                    + QueueArguments.CONSUMER_TIMEOUT + ")"),
                            0));
        }
    }

    /// Completes when the dead letters so far are routed.
    CompletableFuture<Void> drained() {
        return deadLetters.drained();
    }

    /// Nothing is delivered afterwards.
    void stop() {
        members.forEach(QueueMember::suspend);
    }

    /// Requeues what is unacknowledged. Completes when the settlements are recorded and unused queues are deleted.
    CompletableFuture<Void> close() {
        stop();
        // Deleted first, as in RabbitMQ: requeued messages could overflow into the dead-letter exchange.
        return deadLetters
                .drained()
                .thenCompose(_ -> deleteUnusedQueues(consumers.values()))
                .handle((_, _) -> {
                    settle(unacked.removeAll(), Settlement.RETRY);
                    return deadLetters.drained();
                })
                .thenCompose(drained -> drained)
                .thenCompose(_ -> {
                    List.copyOf(members).forEach(this::leave);
                    return departures;
                });
    }
}
