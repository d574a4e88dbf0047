package dev.stationmaster.desktop.rabbitmq;

import dev.stationmaster.desktop.rabbitmq.ScenarioClient.Request;
import dev.stationmaster.desktop.rabbitmq.ScenarioClient.Unsettled;
import dev.stationmaster.desktop.rabbitmq.ScenarioQueue.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The queues and consumers of a scenario. It does not predict results, but knows when RabbitMQ has completed a step.
final class ScenarioState {
    record Subscription(int client, String queue, String tag, int priority) {}

    private final BrokerPair brokers;
    private final Map<String, ScenarioQueue> queues = new LinkedHashMap<>();
    private final List<Subscription> subscriptions = new ArrayList<>();
    private final int[] prefetch = new int[BrokerPair.ADMIN + 1];
    private final Set<String> deletedQueues = new HashSet<>();
    private final List<Predicate<BrokerObservation>> awaited = new ArrayList<>();
    private BrokerObservation agreed = new BrokerObservation(new TreeMap<>(), new TreeMap<>());

    ScenarioState(BrokerPair brokers) {
        this.brokers = brokers;
    }

    /// Sends a request and returns whether it succeeded. An error closes the client's channel.
    boolean send(int client, String step, Request request) throws InterruptedException {
        List<Unsettled> held = brokers.unsettled(client);
        boolean failed = brokers.send(client, step, request).startsWith(ScenarioClient.ERROR);
        if (failed) {
            onChannelClosed(client, held);
        }
        return !failed;
    }

    /// Sends a request that is a part of the previous step.
    void sendUnlisted(int client, Request request) throws InterruptedException {
        brokers.sendUnlisted(client, request);
    }

    /// Waits for the effects of the requests since the last call, and compares them.
    void compare() throws InterruptedException {
        List<String> names = new ArrayList<>(queues.keySet());
        names.addAll(deletedQueues);
        Set<String> uncounted = queues(this::hasAmbiguousConsumerCount).stream()
                .map(ScenarioQueue::name)
                .collect(Collectors.toSet());
        agreed = brokers.awaitAgreement(names, uncounted, this::isComplete);
        awaited.clear();
        deletedQueues.clear();
    }

    boolean hasAmbiguousConsumerCount(ScenarioQueue queue) {
        return AllowedDifference.CONSUMER_COUNT_OF_QUORUM_QUEUES.excludes(queue.role() == Role.QUORUM
                && isHeld(queue.name())
                && subscriptionsOf(queue.name()).isEmpty());
    }

    private boolean isComplete(BrokerObservation seen) {
        return seen.queues().keySet().equals(queues.keySet())
                && queues.values().stream().allMatch(queue -> isAtRest(queue, seen))
                && awaited.stream().allMatch(condition -> condition.test(seen));
    }

    private boolean isAtRest(ScenarioQueue queue, BrokerObservation seen) {
        List<Subscription> consumers = subscriptionsOf(queue.name());
        var counts = seen.queues().get(queue.name());
        return counts.consumers() == consumers.size()
                && switch (queue.role()) {
                    case DELAY -> counts.ready() == 0;
                    case QUORUM ->
                        counts.ready() == 0 || consumers.isEmpty() || isHeld(queue.name()) || received(consumers, seen);
                    case CLASSIC, DEAD_LETTERS -> true;
                };
    }

    private static boolean received(List<Subscription> consumers, BrokerObservation seen) {
        return consumers.stream()
                .anyMatch(consumer -> !seen.eventsOf(consumer.tag()).isEmpty());
    }

    void awaitEmpty(String queue) {
        awaited.add(seen -> seen.ready(queue) == 0);
    }

    /// A quorum queue reports its counts without waiting for its log, so wait until a returned message reappears.
    void onReturned(List<Unsettled> messages) {
        for (ScenarioQueue queue : queues(queue -> queue.role() == Role.QUORUM)) {
            if (messages.stream().anyMatch(message -> message.queue().equals(queue.name()))) {
                awaited.add(seen -> hasGrown(queue.name(), seen) || hasGrown(queue.deadLetterQueue(), seen));
            }
        }
    }

    private boolean hasGrown(String queue, BrokerObservation seen) {
        int delivered = subscriptionsOf(queue).stream()
                .mapToInt(consumer -> seen.eventsOf(consumer.tag()).size())
                .sum();
        return seen.ready(queue) + delivered > agreed.ready(queue);
    }

    void onChannelClosed(int client, List<Unsettled> held) {
        subscriptions(consumer -> consumer.client() == client).forEach(this::onCancelled);
        prefetch[client] = 0;
        onReturned(held);
    }

    void onDeclared(ScenarioQueue queue) {
        queues.put(queue.name(), queue);
    }

    void onDeleted(String queue) {
        for (Subscription consumer : subscriptionsOf(queue)) {
            subscriptions.remove(consumer);
            awaited.add(seen -> seen.eventsOf(consumer.tag()).contains(BrokerObservation.CANCELLED));
        }
        queues.remove(queue);
        deletedQueues.add(queue);
    }

    void onSubscribed(Subscription consumer) {
        subscriptions.add(consumer);
    }

    void onCancelled(Subscription consumer) {
        subscriptions.remove(consumer);
        if (queues.get(consumer.queue()).isAutoDelete()
                && subscriptionsOf(consumer.queue()).isEmpty()) {
            onDeleted(consumer.queue());
        }
    }

    void onPrefetch(int client, int count) {
        prefetch[client] = count;
    }

    int prefetch(int client) {
        return prefetch[client];
    }

    int ready(String queue) {
        return agreed.ready(queue);
    }

    boolean exists(String queue) {
        return queues.containsKey(queue);
    }

    List<ScenarioQueue> queues(Predicate<ScenarioQueue> filter) {
        return queues.values().stream().filter(filter).toList();
    }

    List<Subscription> subscriptions(Predicate<Subscription> filter) {
        return subscriptions.stream().filter(filter).toList();
    }

    List<Subscription> subscriptionsOf(String queue) {
        return subscriptions(consumer -> consumer.queue().equals(queue));
    }

    List<Unsettled> unsettled(int client) {
        return brokers.unsettled(client);
    }

    boolean isHeld(String queue) {
        return brokers.isHeld(queue);
    }
}
