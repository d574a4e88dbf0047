package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.stationclient.Publication;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.TopicAddress;
import dev.stationmaster.engine.stationclient.TopicRouter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Finds the queues that get a message. Thread-safe; does not block.
final class MessageRouter implements TopicRouter {
    private final Topology topology;
    private final StationServices stations;
    private final StationClient node;
    private final Map<String, StationClient> users = new ConcurrentHashMap<>();

    /// @param node has all rights
    MessageRouter(Topology topology, StationServices stations, StationClient node) {
        this.topology = topology;
        this.stations = stations;
        this.node = node;
    }

    /// Where a queue of this name is, or would be.
    QueueAddress addressOf(String name) {
        return topology.queue(name)
                .map(Queue::address)
                .orElseGet(() ->
                        QueueAddress.of(name, station -> node.station(station).isPresent()));
    }

    /// The declared queue, or else the station of that name.
    Optional<Queue> queue(String name) {
        Optional<Queue> declared = topology.queue(name);
        if (declared.isPresent()) {
            Queue queue = declared.get();
            // A station that existed before the declaration takes messages throughout.
            return queue.isReady() || queue.stationId() == Queue.NOT_OWNED ? declared : Optional.empty();
        }
        if (node.station(name).isPresent()) {
            return Optional.of(Queue.undeclared(name, new QueueAddress(name, QueueAddress.GROUP, false)));
        }
        QueueAddress address = addressOf(name);
        return address.isGroupOnly() ? Optional.of(Queue.undeclared(name, address)) : Optional.empty();
    }

    /// What the default exchange routes to.
    Optional<Queue> destination(String name) {
        return queue(name).filter(queue -> !queue.address().isGroupOnly());
    }

    /// At most one queue for each station.
    ///
    /// @param topicStation where the message is stored as a topic's, or `""`. The exchange's own bindings
    ///     then apply only if their users may read that station, which gets no second copy.
    Collection<Queue> route(Exchange exchange, List<String> routingKeys, FieldTable headers, String topicStation) {
        Map<String, Queue> found = new LinkedHashMap<>();
        ArrayDeque<Exchange> pending = new ArrayDeque<>(1);
        Set<String> visited = new HashSet<>();
        for (Exchange next = exchange; next != null; next = pending.poll()) {
            BindingIndex bindings = topology.bindingsFrom(next.name()).orElse(null);
            boolean checksUser = !topicStation.isEmpty() && next.equals(exchange);
            Consumer<Binding> follow = binding -> {
                String destination = binding.destination();
                if (checksUser && !rightsOf(binding.user()).mayRead(topicStation)) {
                    return;
                }
                if (!binding.isToExchange()) {
                    destination(destination).ifPresent(queue -> found.putIfAbsent(queue.station(), queue));
                } else if (!destination.equals(exchange.name()) && visited.add(destination)) {
                    topology.exchange(destination).ifPresent(pending::add);
                }
            };
            for (int i = 0; bindings != null && i < routingKeys.size(); i++) {
                bindings.forEachMatch(next.type(), routingKeys.get(i), headers, follow);
            }
        }
        found.remove(topicStation);
        return found.values();
    }

    /// Only for asking about the current rights of a user who made a binding or a queue.
    StationClient rightsOf(String user) {
        return users.computeIfAbsent(user, _ -> stations.openDetached(user, AmqpServer.PROTOCOL, "binding"));
    }

    @Override
    public boolean isQueue(Station station) {
        return topology.ownerOf(station).isPresent();
    }

    @Override
    public List<Publication> copiesOf(Publication original) {
        if (topology.bindingsFrom(Exchange.TOPICS).isEmpty()) {
            return List.of();
        }
        String topic = new TopicAddress(original.station(), original.key()).topic();
        List<Header> headers = new ArrayList<>();
        Map<String, FieldValue> fields = new HashMap<>();
        for (Header header : original.headers()) {
            if (!header.name().equals(MessageMapping.TOPIC_HEADER)) {
                headers.add(header);
                fields.putIfAbsent(header.name(), FieldValue.of(header.value()));
            }
        }
        headers.add(new Header(MessageMapping.TOPIC_HEADER, topic));
        List<String> routingKeys = List.of(MessageMapping.routingKeyOf(topic));
        return route(
                        topology.exchange(Exchange.TOPICS).orElseThrow(),
                        routingKeys,
                        new FieldTable(fields),
                        original.station())
                .stream()
                .map(queue -> new Publication(
                        queue.station(),
                        Optional.empty(),
                        false,
                        headers,
                        original.properties(),
                        original.payload(),
                        original.messageId(),
                        original.expiresAtMillis(),
                        original.awaitsDeadLetter()))
                .toList();
    }
}
