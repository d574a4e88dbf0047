package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.ConsumerBacklog;
import dev.stationmaster.engine.contract.ConsumerResult;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.StationFigures;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Tells the messages that wait behind their key or a higher priority from those in flight. Both lie between the ack
/// floor and the delivered mark, so only the leader knows. It corrects only messages for which a leader of an
/// earlier release has reported no disposition. Thread-safe.
record PassedOverMessages(BrokerLink link) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final String IN_FLIGHT = "inflight";

    /// For one group and partition of a page.
    private static final int REQUESTS_MAX = 20;

    private record Place(String group, int partition, long sequence) {}

    /// Corrects the state `inflight`. It stays where a leader does not respond.
    List<MessagesView.Message> correct(Optional<StationFigures> figures, List<MessagesView.Message> messages) {
        Map<Place, String> states = new HashMap<>();
        figures.ifPresent(station -> station.groups()
                .forEach(group -> station.facts().partitions().stream()
                        .filter(partition -> passesOver(group, partition.partition()))
                        .forEach(partition -> readStates(group.name(), partition, messages, states))));
        return states.isEmpty()
                ? messages
                : messages.stream().map(message -> withStates(message, states)).toList();
    }

    static boolean passesOver(GroupFigures group, int partition) {
        return group.partitions().stream()
                .anyMatch(on -> on.partition() == partition && on.consumer().passesOver());
    }

    private void readStates(
            String group,
            StationsReply.Partition partition,
            List<MessagesView.Message> messages,
            Map<Place, String> states) {
        TreeSet<Long> unclear = messages.stream()
                .filter(message -> message.partition() == partition.partition()
                        && message.delivery().contains(new MessagesView.Delivery(group, IN_FLIGHT)))
                .map(MessagesView.Message::sequence)
                .collect(Collectors.toCollection(TreeSet::new));
        for (int i = 0; i < REQUESTS_MAX && !unclear.isEmpty(); i++) {
            Optional<ConsumerBacklog.Reply> reply = read(partition, group, unclear.first());
            if (reply.isEmpty() || reply.get().through() < unclear.first()) {
                return;
            }
            Set<Long> inFlight = new HashSet<>(reply.get().inFlight());
            Set<Long> waiting = new HashSet<>(reply.get().waiting());
            Set<Long> covered = unclear.headSet(reply.get().through(), true);
            for (long sequence : covered) {
                String state =
                        inFlight.contains(sequence) ? IN_FLIGHT : waiting.contains(sequence) ? "waiting" : "settled";
                states.put(new Place(group, partition.partition(), sequence), state);
            }
            covered.clear();
        }
    }

    private static MessagesView.Message withStates(MessagesView.Message message, Map<Place, String> states) {
        return message.toBuilder()
                .delivery(message.delivery().stream()
                        .map(old -> old.disposition() != null
                                ? old
                                : new MessagesView.Delivery(
                                        old.group(),
                                        states.getOrDefault(
                                                new Place(old.group(), message.partition(), message.sequence()),
                                                old.state())))
                        .toList())
                .build();
    }

    /// The first part of the backlog from a sequence on that is not empty; empty if the leader does not respond.
    Optional<ConsumerBacklog.Reply> readNext(StationsReply.Partition partition, String group, long from) {
        Optional<ConsumerBacklog.Reply> reply = read(partition, group, from);
        while (reply.filter(part -> !part.complete()
                        && part.inFlight().isEmpty()
                        && part.waiting().isEmpty())
                .isPresent()) {
            reply = read(partition, group, reply.get().through() + 1);
        }
        return reply;
    }

    private Optional<ConsumerBacklog.Reply> read(StationsReply.Partition partition, String group, long from) {
        byte[] request = Json.bytes(new ConsumerBacklog(group.replace('.', '#'), from));
        try {
            byte[] reply = link.request(ConsumerBacklog.SUBJECTS + partition.stream(), request, TIMEOUT);
            return Optional.of(Json.read(reply, ConsumerBacklog.Reply.class))
                    .filter(part -> part.result() == ConsumerResult.DONE);
        } catch (BrokerException _) {
            return Optional.empty();
        }
    }
}
