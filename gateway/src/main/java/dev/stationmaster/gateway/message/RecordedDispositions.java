package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.DispositionQuery;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.MessagesView.Delivery;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.gateway.watch.StationFigures;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// Reads from the partitions' leaders what became of messages in each group. Thread-safe.
record RecordedDispositions(BrokerLink link) {
    /// For all requests of one call.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /// Of each partition. Further groups get no disposition.
    private static final int GROUPS_MAX = 200;

    private record Place(String group, int partition, long sequence) {}

    /// A delivery stays as it is where a leader does not respond.
    List<Message> addTo(StationFigures station, List<Message> messages) {
        Map<Place, String> labels = new HashMap<>();
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        for (StationsReply.Partition partition : station.facts().partitionList()) {
            List<Message> own = messages.stream()
                    .filter(message -> message.partition() == partition.partition())
                    .toList();
            if (!own.isEmpty() && isRecording(station, partition.partition())) {
                read(partition, own, deadlineNanos, labels);
            }
        }
        return messages.stream()
                .map(message -> message.toBuilder()
                        .delivery(message.delivery().stream()
                                .map(old -> withLabel(
                                        old,
                                        labels.get(new Place(old.group(), message.partition(), message.sequence()))))
                                .toList())
                        .build())
                .toList();
    }

    static boolean isRecording(StationFigures station, String name) {
        return station.groups().stream()
                .filter(group -> group.name().equals(name))
                .flatMap(group -> group.partitions().stream())
                .map(on -> on.consumer().ledger())
                .anyMatch(ledger -> ledger != null && ledger.dispositions() != null);
    }

    /// Whether the message's leader records dispositions, but has reported none for it.
    static boolean isMissing(StationFigures station, Message message) {
        return !message.delivery().isEmpty()
                && message.delivery().stream().allMatch(delivery -> delivery.disposition() == null)
                && isRecording(station, message.partition());
    }

    /// A leader of an earlier release would not respond.
    private static boolean isRecording(StationFigures station, int partition) {
        return station.groups().stream()
                .flatMap(group -> group.partitions().stream())
                .filter(on -> on.partition() == partition)
                .map(on -> on.consumer().ledger())
                .anyMatch(ledger -> ledger != null && ledger.dispositions() != null);
    }

    private static Delivery withLabel(Delivery old, @Nullable String label) {
        if (label == null) {
            return old;
        }
        boolean isInBacklog = label.equals(DispositionQuery.WAITING) || label.equals(DispositionQuery.IN_FLIGHT);
        boolean isDead = old.state().equals("dead") && !DispositionQuery.supersedesDeadLetter(label);
        String state = isDead ? "dead" : isInBacklog ? label : "settled";
        return new Delivery(old.group(), state, label);
    }

    private void read(
            StationsReply.Partition partition, List<Message> messages, long deadlineNanos, Map<Place, String> labels) {
        List<Long> sequences = messages.stream().map(Message::sequence).toList();
        List<List<String>> batches = messages.stream()
                .flatMap(message -> message.delivery().stream())
                .map(delivery -> delivery.group().replace('.', '#'))
                .distinct()
                .limit(GROUPS_MAX)
                .gather(Gatherers.windowFixed(Math.max(1, DispositionQuery.RESULTS_MAX / sequences.size())))
                .toList();
        for (List<String> consumers : batches) {
            query(partition, new DispositionQuery(consumers, sequences), deadlineNanos)
                    .forEach((consumer, found) -> {
                        for (int i = 0; i < found.size(); i++) {
                            labels.put(
                                    new Place(consumer.replace('#', '.'), partition.partition(), sequences.get(i)),
                                    found.get(i));
                        }
                    });
        }
    }

    private Map<String, List<String>> query(
            StationsReply.Partition partition, DispositionQuery query, long deadlineNanos) {
        Duration left = Duration.ofNanos(deadlineNanos - System.nanoTime());
        if (!left.isPositive()) {
            return Map.of();
        }
        try {
            byte[] response = link.request(DispositionQuery.SUBJECTS + partition.stream(), Json.bytes(query), left);
            DispositionQuery.Reply reply = Json.read(response, DispositionQuery.Reply.class);
            return reply.result() == ConsumerResult.DONE ? reply.labels() : Map.of();
        } catch (BrokerException | JacksonException _) {
            return Map.of();
        }
    }
}
