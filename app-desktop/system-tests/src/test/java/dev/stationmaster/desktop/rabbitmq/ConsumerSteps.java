package dev.stationmaster.desktop.rabbitmq;

import dev.stationmaster.desktop.rabbitmq.ScenarioClient.Unsettled;
import dev.stationmaster.desktop.rabbitmq.ScenarioQueue.Role;
import dev.stationmaster.desktop.rabbitmq.ScenarioState.Subscription;
import java.util.List;
import java.util.Map;

/// The steps that receive and settle messages. Each `tryX` returns false if the state allows no such step.
final class ConsumerSteps {
    enum Verdict {
        ACK,
        REQUEUE,
        DISCARD
    }

    /// The unsettled messages of a client at the indexes `fromInclusive` to `toExclusive`, and what happens to them.
    record Settlement(int client, int fromInclusive, int toExclusive, boolean isMultiple, Verdict verdict) {
        List<Unsettled> of(List<Unsettled> unsettled) {
            return unsettled.subList(fromInclusive, toExclusive);
        }
    }

    private final SeededChoices choices;
    private final ScenarioState state;
    private int consumerCount;

    ConsumerSteps(SeededChoices choices, ScenarioState state) {
        this.choices = choices;
        this.state = state;
    }

    boolean tryConsume(int client) throws InterruptedException {
        int priority = choices.has(ScenarioFeature.CONSUMER_PRIORITY) ? choices.between(-1, 2) : 0;
        int prefetch = choices.oneOf(List.of(0, 1, 1, 1, 2, 3));
        List<ScenarioQueue> queues = state.queues(queue -> mayConsume(queue, client, priority, prefetch));
        if (queues.isEmpty()) {
            return false;
        }
        ScenarioQueue queue = preferSources(queues);
        if (prefetch != state.prefetch(client)) {
            state.send(client, "qos " + prefetch, on -> {
                on.channel().basicQos(prefetch);
                return "ok";
            });
            state.onPrefetch(client, prefetch);
        }
        boolean autoAck = queue.role() != Role.QUORUM && choices.percent(15);
        Map<String, Object> arguments =
                priority == 0 || queue.has("x-single-active-consumer") ? Map.of() : Map.of("x-priority", priority);
        var consumer = new Subscription(client, queue.name(), "k" + consumerCount++, priority);
        String step =
                "consume " + queue.name() + (autoAck ? " auto-ack" : "") + (arguments.isEmpty() ? "" : " " + arguments);
        if (state.send(client, step, on -> on.consume(queue.name(), consumer.tag(), autoAck, arguments))) {
            state.onSubscribed(consumer);
        }
        return true;
    }

    /// A broker is free to choose among equal consumers, and among several that wait to become the active one.
    private boolean mayConsume(ScenarioQueue queue, int client, int priority, int prefetch) {
        List<Subscription> others = state.subscriptionsOf(queue.name());
        if (others.stream().anyMatch(other -> other.client() == client)) {
            return false;
        }
        return switch (queue.role()) {
            case DELAY -> false;
            case QUORUM -> !AllowedDifference.ORDER_OF_QUORUM_REQUEUES.excludes(prefetch != 1 || isInUse(queue));
            case CLASSIC, DEAD_LETTERS ->
                queue.has("x-single-active-consumer")
                        ? others.size() < 2
                        : others.stream().noneMatch(other -> other.priority() == priority);
        };
    }

    private boolean isInUse(ScenarioQueue queue) {
        return state.isHeld(queue.name())
                || !state.subscriptionsOf(queue.name()).isEmpty();
    }

    private ScenarioQueue preferSources(List<ScenarioQueue> queues) {
        ScenarioQueue queue = choices.oneOf(queues);
        return queue.role() == Role.DEAD_LETTERS ? choices.oneOf(queues) : queue;
    }

    boolean tryCancel(int client) throws InterruptedException {
        List<Subscription> consumers = state.subscriptions(consumer -> consumer.client() == client);
        if (consumers.isEmpty()) {
            return false;
        }
        Subscription consumer = choices.oneOf(consumers);
        state.send(client, "cancel " + consumer.tag(), on -> {
            on.channel().basicCancel(consumer.tag());
            return "ok";
        });
        state.onCancelled(consumer);
        return true;
    }

    boolean tryGet(int client) throws InterruptedException {
        boolean mayBeEmpty = choices.percent(15);
        List<ScenarioQueue> queues = state.queues(queue -> queue.role() != Role.DELAY
                && (mayBeEmpty || state.ready(queue.name()) > 0)
                && !AllowedDifference.ORDER_OF_QUORUM_REQUEUES.excludes(queue.role() == Role.QUORUM && isInUse(queue)));
        if (queues.isEmpty()) {
            return false;
        }
        String queue = preferSources(queues).name();
        boolean autoAck = choices.percent(20);
        state.send(client, "get " + queue + (autoAck ? " auto-ack" : ""), on -> on.get(queue, autoAck));
        return true;
    }

    /// Chooses among the client's unsettled messages, of which there must be one.
    Settlement chooseSettlement(int client, Verdict verdict) {
        List<Unsettled> held = state.unsettled(client);
        int index = choices.between(0, held.size() - 1);
        if (choices.percent(65)) {
            return new Settlement(client, index, index + 1, false, verdict);
        }
        // The delivery tags of different consumers within one step have no determined order: take all or none.
        List<Unsettled> sameStep = held.stream()
                .filter(message -> message.step() == held.get(index).step())
                .toList();
        boolean isOrdered = sameStep.stream().map(Unsettled::source).distinct().count() == 1;
        return new Settlement(client, 0, 1 + (isOrdered ? index : held.indexOf(sameStep.getLast())), true, verdict);
    }

    /// Whether it nacks messages of one queue that came through different consumers, or dead-letters several that have
    /// priorities.
    boolean isReorderedByRabbitMq(Settlement settlement) {
        List<Unsettled> messages = settlement.of(state.unsettled(settlement.client()));
        boolean deadLetters = settlement.verdict() != Verdict.REQUEUE;
        return settlement.verdict() != Verdict.ACK
                && state.queues(queue -> !deadLetters || queue.has("x-dead-letter-exchange")).stream()
                        .anyMatch(queue -> {
                            List<?> sources = messages.stream()
                                    .filter(message -> message.queue().equals(queue.name()))
                                    .map(Unsettled::source)
                                    .toList();
                            return (deadLetters && queue.has("x-max-priority")
                                            ? sources.size()
                                            : sources.stream().distinct().count())
                                    > 1;
                        });
    }

    /// Sends the ack, nack or reject. The messages count as unsettled until [#complete].
    void send(Settlement settlement) throws InterruptedException {
        List<Unsettled> messages = settlement.of(state.unsettled(settlement.client()));
        boolean isAck = settlement.verdict() == Verdict.ACK;
        boolean requeue = settlement.verdict() == Verdict.REQUEUE;
        boolean isReject = !isAck && !settlement.isMultiple() && choices.percent(50);
        String step = (isAck ? "ack" : isReject ? "reject" : "nack")
                + (requeue ? "-requeue " : " ")
                + (settlement.isMultiple() ? "multiple " : "")
                + messages.stream()
                        .map(message -> message.message() + "@" + message.queue())
                        .toList();
        state.send(settlement.client(), step, on -> {
            long tag = settlement.of(on.unsettled()).stream()
                    .mapToLong(Unsettled::deliveryTag)
                    .max()
                    .orElseThrow();
            if (isAck) {
                on.channel().basicAck(tag, settlement.isMultiple());
            } else if (isReject) {
                on.channel().basicReject(tag, requeue);
            } else {
                on.channel().basicNack(tag, settlement.isMultiple(), requeue);
            }
            return on.roundTrip();
        });
    }

    /// Records that the settlement is in force, and asks each of its queues for its counts on the same channel. That
    /// orders the settlement before the next step, even if it changes no count.
    void complete(Settlement settlement) throws InterruptedException {
        List<Unsettled> messages = settlement.of(state.unsettled(settlement.client()));
        List<String> queues = messages.stream()
                .map(Unsettled::queue)
                .distinct()
                .filter(state::exists)
                .toList();
        state.sendUnlisted(settlement.client(), on -> {
            settlement.of(on.unsettled()).clear();
            for (String queue : queues) {
                on.channel().queueDeclarePassive(on.qualified(queue));
            }
            return "ok";
        });
        if (settlement.verdict() != Verdict.ACK) {
            state.onReturned(messages);
        }
    }

    boolean tryDisconnect(int client) throws InterruptedException {
        List<Unsettled> held = state.unsettled(client);
        List<String> consumed = state.subscriptions(consumer -> consumer.client() == client).stream()
                .map(Subscription::queue)
                .toList();
        if (held.isEmpty() && consumed.isEmpty()) {
            return false;
        }
        // A requeue can overflow a queue. RabbitMQ may still send its dead letters to the closing channel, and they may
        // overtake the messages that return to the dead-letter queue.
        List<String> heldQueues = held.stream().map(Unsettled::queue).toList();
        boolean feedsItself = !state.queues(queue -> queue.isLimited()
                        && heldQueues.contains(queue.name())
                        && (consumed.contains(queue.deadLetterQueue()) || heldQueues.contains(queue.deadLetterQueue())))
                .isEmpty();
        if (feedsItself) {
            return false;
        }
        // Only a queue's consumer count shows that the broker has noticed a closed socket.
        boolean isObservable = held.stream().allMatch(message -> consumed.contains(message.queue()));
        switch (choices.between(0, isObservable ? 2 : 1)) {
            case 0 -> state.send(client, "channel.close", ScenarioClient::closeChannel);
            case 1 -> state.send(client, "connection.close", ScenarioClient::closeConnection);
            default -> state.send(client, "socket.close", ScenarioClient::closeSocket);
        }
        state.onChannelClosed(client, held);
        return true;
    }
}
