package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.message.OrderKey;
import dev.stationmaster.engine.message.QueuePolicy;
import dev.stationmaster.engine.message.QueuePolicy.Overflow;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A consumer group with settings that the seed chooses, and its rows of dead letters. Only a queue can be without
/// an order by subject.
final class OrderedGroup {
    /// Also the shortest delay that a worker asks for.
    static final Duration FIRST_BACKOFF = Duration.ofMillis(60);

    private static final long NONE = QueuePolicy.NO_LIMIT;
    static final List<QueuePolicy> QUEUE_POLICIES = List.of(
            QueuePolicy.DEFAULT,
            new QueuePolicy(NONE, NONE, NONE, Overflow.DROP_HEAD, 2, false, false, false),
            new QueuePolicy(NONE, NONE, NONE, Overflow.DROP_HEAD, 0, true, true, false),
            new QueuePolicy(NONE, 10, NONE, Overflow.DROP_HEAD, 0, false, false, false),
            new QueuePolicy(1500, NONE, NONE, Overflow.DROP_HEAD, 0, false, false, false));
    static final List<QueuePolicy> EVICTING_POLICIES = List.of(
            new QueuePolicy(700, 10, NONE, Overflow.DROP_HEAD, 2, false, false, false),
            new QueuePolicy(NONE, 10, NONE, Overflow.DROP_HEAD, 2, false, false, true),
            new QueuePolicy(700, NONE, NONE, Overflow.DROP_HEAD, 0, false, false, true),
            new QueuePolicy(700, NONE, 4096, Overflow.DROP_HEAD, 0, true, false, true));

    final String name;
    final SimulatedStream stream;
    final boolean isOrdered;
    final DeliveryPolicy policy;
    final Optional<QueuePolicy> queue;
    final KeyOrderChecker checker;

    private final Timeline timeline;
    private final int deliveriesMax;
    private final int ackPendingMax;
    private final Set<Long> deadLetterRows = new HashSet<>();

    /// @param queuePolicies to choose from; empty for a group that pulls
    OrderedGroup(
            Timeline timeline,
            String name,
            SimulatedStream stream,
            List<QueuePolicy> queuePolicies,
            boolean isOrdered) {
        this.timeline = timeline;
        this.name = name;
        this.isOrdered = isOrdered;
        this.stream = stream;
        this.policy = new DeliveryPolicy(
                isOrdered ? Optional.of(OrderKey.parse("subject")) : Optional.empty(),
                isOrdered && timeline.oneIn(2),
                timeline.oneIn(2) ? List.of() : List.of(FIRST_BACKOFF, Duration.ofMillis(300)));
        this.queue = queuePolicies.isEmpty() ? Optional.empty() : Optional.of(timeline.oneOf(queuePolicies));
        this.deliveriesMax = timeline.oneOf(List.of(-1, 1, 2, 2, 3));
        this.ackPendingMax = timeline.oneOf(List.of(-1, 3, 32));
        this.checker = new KeyOrderChecker(timeline, this);
    }

    PartitionCommand createCommand() {
        Map<String, String> metadata = new HashMap<>(policy.toMetadata());
        queue.ifPresent(settings -> metadata.put(QueuePolicy.METADATA_KEY, settings.format()));
        // A queue needs a filter.
        String filter = queue.isPresent() ? stream + ".*" : "";
        return SimulatedConsumer.createCommand(name, stream, filter, deliveriesMax, ackPendingMax, metadata);
    }

    /// Whether a limit of the stream or the queue can remove an unsettled message.
    boolean losesMessages() {
        return !stream.keepsUnacknowledged()
                || queue.filter(limits -> limits.lengthMax() >= 0 || limits.ttlMillis() >= 0)
                        .isPresent();
    }

    /// An operator resends or drops it after a while.
    void storeDeadLetter(long sequence) {
        if (deadLetterRows.add(sequence)) {
            timeline.after(timeline.millis(50, 3000), () -> {
                deadLetterRows.remove(sequence);
                checker.onDeadLetterResolved(sequence);
            });
        }
    }

    boolean hasDeadLetter(long sequence) {
        return deadLetterRows.contains(sequence);
    }

    @Override
    public String toString() {
        return "%s of %s (%s, %d deliveries, %d unacknowledged%s)"
                .formatted(
                        name,
                        stream,
                        policy,
                        deliveriesMax,
                        ackPendingMax,
                        queue.map(settings -> ", queue " + settings.format()).orElse(""));
    }
}
