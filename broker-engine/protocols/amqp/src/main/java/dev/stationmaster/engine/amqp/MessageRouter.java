package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.stationclient.Presence;
import dev.stationmaster.engine.stationclient.Publication;
import dev.stationmaster.engine.stationclient.QueueHeaders;
import dev.stationmaster.engine.stationclient.Station;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.TopicAddress;
import dev.stationmaster.engine.stationclient.TopicRights;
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
import org.jspecify.annotations.Nullable;

/// Finds the queues that get a message. Thread-safe; does not block.
final class MessageRouter implements TopicRouter {
    private final Topology topology;
    private final StationServices stations;
    private final StationClient node;
    private final RouteListener counters;
    private final Map<String, StationClient> users = new ConcurrentHashMap<>();

    /// @param node has all rights
    MessageRouter(Topology topology, StationServices stations, StationClient node, RouteListener counters) {
        this.topology = topology;
        this.stations = stations;
        this.node = node;
        this.counters = counters;
    }

    /// Where a queue of this name is, or would be.
    QueueAddress addressOf(String name) {
        return topology.queue(name).map(Queue::address).orElseGet(() -> undeclaredAddressOf(name));
    }

    private QueueAddress undeclaredAddressOf(String name) {
        QueueAddress address = QueueAddress.of(name, this::isPlainStation);
        return belongsToAnotherHost(address.station(), name) ? QueueAddress.hashedOf(name) : address;
    }

    /// As [#addressOf] for a declaration. A queue named like the station of all other topics gets one of its own.
    QueueAddress addressToDeclare(String name) {
        return name.equals(TopicAddress.DEFAULT_STATION) && topology.queue(name).isEmpty()
                ? QueueAddress.hashedOf(name)
                : addressOf(name);
    }

    private boolean isPlainStation(String station) {
        return node.station(station).isPresent() && topology.creatorOf(station).isEmpty();
    }

    private boolean belongsToAnotherHost(String station, String queue) {
        return topology.creatorOf(station)
                .filter(creator -> !VirtualHost.of(creator).equals(VirtualHost.of(queue)))
                .isPresent();
    }

    /// Whether a topic's message may reach someone without a queue. The filters of MQTT subscribers are not known
    /// here, so any use of MQTT counts.
    boolean mayHaveReaders(TopicAddress topic) {
        return !topic.station().equals(TopicAddress.DEFAULT_STATION)
                || stations.presence().count(Presence.TOPIC_SERVERS) > 0;
    }

    /// The declared queue, or else, in the default virtual host, the station of that name.
    Optional<Queue> queue(String name) {
        Optional<Queue> declared = topology.queue(name);
        if (declared.isPresent()) {
            Queue queue = declared.get();
            // A station that existed before the declaration takes messages throughout.
            return queue.isReady() || queue.stationId() == Queue.NOT_OWNED ? declared : Optional.empty();
        }
        if (!VirtualHost.of(name).isDefault()) {
            return Optional.empty();
        }
        if (name.startsWith(VirtualHost.RESERVED_PREFIX)
                ? isPlainStation(name)
                : node.station(name).isPresent()) {
            return Optional.of(Queue.undeclared(name, new QueueAddress(name, QueueAddress.GROUP, false)));
        }
        QueueAddress address = addressOf(name);
        return address.isGroupOnly() ? Optional.of(Queue.undeclared(name, address)) : Optional.empty();
    }

    /// What the default exchange routes to.
    Optional<Queue> destination(String name) {
        return queue(name).filter(queue -> !queue.address().isGroupOnly());
    }

    /// At most one queue for each station. An exchange none of whose bindings match passes the message to its
    /// alternate exchange. No exchange is visited twice.
    ///
    /// @param topic where the message is stored as a topic's. The exchange's own bindings then apply only if their
    ///     users may read that topic, and its station gets no second copy.
    Collection<Queue> route(
            Exchange exchange, List<String> routingKeys, FieldTable headers, Optional<TopicAddress> topic) {
        return route(exchange, routingKeys, headers, topic, counters);
    }

    /// Reports the way to a listener instead of counting it.
    Collection<Queue> route(
            Exchange exchange,
            List<String> routingKeys,
            FieldTable headers,
            Optional<TopicAddress> topic,
            RouteListener listener) {
        Route route = new Route(exchange.name(), routingKeys, headers, listener);
        route.visit(exchange, topic.orElse(null));
        for (Exchange next = route.pending.poll(); next != null; next = route.pending.poll()) {
            route.visit(next, null);
        }
        topic.ifPresent(address -> route.found.remove(address.station()));
        return route.found.values();
    }

    /// One message's way through the exchanges.
    private final class Route {
        final Map<String, Queue> found = new LinkedHashMap<>();
        final ArrayDeque<Exchange> pending = new ArrayDeque<>(1);
        private final Set<String> visited = new HashSet<>();
        private final String first;
        private final List<String> routingKeys;
        private final FieldTable headers;
        private final RouteListener listener;
        private boolean hasMatch;

        Route(String first, List<String> routingKeys, FieldTable headers, RouteListener listener) {
            this.listener = listener;
            this.first = first;
            this.routingKeys = routingKeys;
            this.headers = headers;
        }

        void visit(Exchange exchange, @Nullable TopicAddress topic) {
            listener.onExchange(exchange);
            hasMatch = false;
            BindingIndex bindings = topology.bindingsFrom(exchange.name()).orElse(null);
            for (int i = 0; bindings != null && i < routingKeys.size(); i++) {
                bindings.forEachMatch(exchange.type(), routingKeys.get(i), headers, binding -> follow(binding, topic));
            }
            if (!hasMatch) {
                exchange.alternate().ifPresent(alternate -> {
                    listener.onAlternate(exchange, alternate);
                    enqueue(alternate);
                });
            }
        }

        private void follow(Binding binding, @Nullable TopicAddress topic) {
            if (topic != null
                    && !binding.users()
                            .anyMatch(user -> rightsOf(user).topics().mayRead(topic.station(), topic.topic()))) {
                return;
            }
            hasMatch = true;
            int reached = found.size() + pending.size();
            if (binding.isToExchange()) {
                enqueue(binding.destination());
            } else {
                destination(binding.destination()).ifPresent(queue -> found.putIfAbsent(queue.station(), queue));
            }
            listener.onBinding(binding, found.size() + pending.size() > reached);
        }

        private void enqueue(String exchange) {
            if (!exchange.equals(first) && visited.add(exchange)) {
                topology.exchange(exchange).ifPresent(pending::add);
            }
        }
    }

    /// Only for asking about the current rights of a user who made a binding or a queue.
    StationClient rightsOf(String user) {
        return users.computeIfAbsent(user, _ -> stations.openDetached(user, AmqpServer.PROTOCOL, "binding"));
    }

    /// The first user of a route who was not deleted, or else its first.
    String existingUser(RouteUsers route) {
        return node.userExists(route.first())
                ? route.first()
                : route.later().stream().filter(node::userExists).findFirst().orElse(route.first());
    }

    @Override
    public boolean isQueue(Station station) {
        return topology.ownerOf(station).isPresent();
    }

    @Override
    public List<Publication> copiesOf(Publication original, TopicRights publisher) {
        if (topology.bindingsFrom(Exchange.TOPICS).isEmpty()) {
            return List.of();
        }
        TopicAddress address = new TopicAddress(original.station(), original.key());
        String topic = unambiguous(address.topic(), publisher);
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
                        Optional.of(address))
                .stream()
                .map(queue -> copyFor(queue, original, headers))
                .toList();
    }

    /// In a routing key, a topic's dots separate levels. They are escaped if that would spell a topic that the
    /// publisher may not write.
    private String unambiguous(String topic, TopicRights publisher) {
        if (topic.indexOf('.') < 0 || !publisher.writesByTopic()) {
            return topic;
        }
        String spelled = topic.replace('.', '/');
        return publisher.mayWrite(node.locate(spelled).station(), spelled) ? topic : topic.replace(".", "%2E");
    }

    /// A queue with a policy expires the message itself, so that it can dead-letter it.
    private static Publication copyFor(Queue queue, Publication original, List<Header> headers) {
        boolean hasTtl = queue.hasPolicy() && original.expiresAtMillis() != 0;
        long ttlMillis = hasTtl ? Math.max(0, original.expiresAtMillis() - System.currentTimeMillis()) : -1;
        return new Publication(
                queue.station(),
                Optional.empty(),
                false,
                headers,
                original.properties(),
                original.payload(),
                original.messageId(),
                hasTtl ? 0 : original.expiresAtMillis(),
                original.awaitsDeadLetter(),
                new QueueHeaders(0, ttlMillis, false, QueueHeaders.Origin.PUBLISHED));
    }
}
