package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.contract.ExchangeRoute;
import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.PublishResult;
import dev.stationmaster.engine.stationclient.StationClient;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Routes and stores the messages of the management API, with the rights that their user has on an AMQP connection.
/// Thread-safe; the methods block.
final class ApiPublisher {
    private static final int LISTED_EDGES_MAX = 100;
    private static final int LISTED_FAILURES_MAX = 5;

    private final AmqpServices services;
    private final MessageRouter router;
    private final Map<String, StationClient> clients = new ConcurrentHashMap<>();

    /// The way of one message.
    ///
    /// @param exchange qualified
    /// @param edges with the bindings that match
    record Routed(
            String exchange,
            Map<RouteEdge, List<Binding>> edges,
            Collection<Queue> queues,
            Optional<TopicAddress> topic) {
        String topicStation() {
            return topic.map(TopicAddress::station).orElse("");
        }

        /// @param failures of a message that was sent
        ExchangeRoute describe(VisibleTopology visible, List<String> failures) {
            Set<String> reached = queues.stream().map(Queue::name).collect(Collectors.toSet());
            Map<RouteEdge, List<Binding>> listed = new LinkedHashMap<>();
            Set<String> matchingQueues = new HashSet<>();
            edges.forEach((edge, bindings) -> {
                if (!visible.maySee(edge) || (edge.leadsToQueue() && !reached.contains(edge.to()))) {
                    return;
                }
                if (edge.leadsToQueue()) {
                    matchingQueues.add(edge.to());
                }
                if (listed.size() < LISTED_EDGES_MAX) {
                    listed.put(edge, bindings);
                }
            });
            VisibleTopology.Part part =
                    new VisibleTopology.Part(List.of(exchange), listed, Map.of(), Set.of(), matchingQueues);
            return new ExchangeRoute(visible.describe(part, false), queues.size(), topicStation(), failures);
        }
    }

    /// Records a route, and passes it on to the counters if the message is sent.
    private record Trace(Map<RouteEdge, List<Binding>> edges, Optional<ExchangeCounters> counters)
            implements RouteListener {
        @Override
        public void onExchange(Exchange exchange) {
            counters.ifPresent(next -> next.onExchange(exchange));
        }

        @Override
        public void onBinding(Binding binding, boolean isFirst) {
            List<Binding> bindings = edges.computeIfAbsent(RouteEdge.of(binding), _ -> new ArrayList<>());
            if (!bindings.contains(binding)) {
                bindings.add(binding);
            }
            counters.ifPresent(next -> next.onBinding(binding, isFirst));
        }

        @Override
        public void onAlternate(Exchange exchange, String alternate) {
            edges.put(RouteEdge.ofAlternate(exchange, alternate), List.of());
            counters.ifPresent(next -> next.onAlternate(exchange, alternate));
        }
    }

    /// The results of a message's copies. Confined to the client's executor.
    private static final class Results implements CopyResults {
        final CompletableFuture<List<String>> failures = new CompletableFuture<>();
        private final List<String> found = new ArrayList<>();
        private final Rights rights;
        private int awaited = 1;

        Results(Rights rights) {
            this.rights = rights;
        }

        @Override
        public Consumer<PublishResult> expect(Queue queue) {
            awaited++;
            return result -> {
                switch (result) {
                    case PublishResult.Stored _ -> {}
                    case PublishResult.Refused refused -> add(queue, "refused it", refused.reason());
                    case PublishResult.Unknown(String reason) -> add(queue, "may not have stored it", reason);
                }
                seal();
            };
        }

        private void add(Queue queue, String outcome, String reason) {
            boolean isKnown =
                    rights.mayRead(Rights.STATION, queue.station()) || rights.maySend(Rights.STATION, queue.station());
            if (found.size() < LISTED_FAILURES_MAX) {
                found.add(
                        isKnown
                                ? "queue '" + VirtualHost.localName(queue.name()) + "' " + outcome + ": " + reason
                                : "a queue " + outcome);
            }
        }

        @Override
        public void seal() {
            if (--awaited == 0) {
                failures.complete(found);
            }
        }
    }

    ApiPublisher(AmqpServices services) {
        this.services = services;
        this.router = services.router();
    }

    /// Stores and counts nothing. Read permission is enough.
    Routed route(Rights rights, VirtualHost host, Envelope envelope) {
        return route(rights::requireEither, rights::requireRoute, host, envelope, Optional.empty());
    }

    /// As [#route], with the right to publish.
    Routed routeToReplay(Rights rights, VirtualHost host, Envelope envelope) {
        Routed routed = route(rights::requireSend, rights::requirePublish, host, envelope, Optional.empty());
        if (services.topology()
                .exchange(routed.exchange())
                .filter(Exchange::isInternal)
                .isPresent()) {
            throw new AmqpException(
                    ReplyCode.ACCESS_REFUSED, "cannot publish to internal exchange '" + routed.exchange() + "'");
        }
        return routed;
    }

    /// Counts the message, and must be followed by [#store].
    Routed routeToSend(Rights rights, VirtualHost host, Envelope envelope) {
        Routed routed =
                route(rights::requireSend, rights::requirePublish, host, envelope, Optional.of(services.counters()));
        if (routed.queues().isEmpty() && routed.topic().isEmpty()) {
            services.counters().onUnroutable(routed.exchange(), envelope.routingKey(), true);
        }
        return routed;
    }

    /// @param require checks a right, given a kind and a name
    /// @param requireExchange checks a right, given an exchange and routing keys
    /// @param counters empty if the message is not sent
    private Routed route(
            BiConsumer<String, String> require,
            BiConsumer<String, List<String>> requireExchange,
            VirtualHost host,
            Envelope envelope,
            Optional<ExchangeCounters> counters) {
        String name = host.qualify(envelope.exchange());
        List<String> keys = ChannelPublisher.routingKeys(envelope);
        Map<RouteEdge, List<Binding>> edges = new LinkedHashMap<>();
        if (envelope.exchange().isEmpty()) {
            List<Queue> queues = keys.stream()
                    .flatMap(key -> queueOf(require, host, key).stream())
                    .toList();
            queues.forEach(queue -> edges.put(RouteEdge.ofDefault(name, queue.name()), List.of()));
            counters.ifPresent(present -> present.onDefaultExchange(name, queues));
            return new Routed(name, edges, queues, Optional.empty());
        }
        requireExchange.accept(name, keys);
        Exchange exchange =
                services.topology().exchange(name).orElseThrow(() -> AmqpException.notFound("exchange", name));
        if (exchange.isInternal() && counters.isPresent()) {
            throw new AmqpException(ReplyCode.ACCESS_REFUSED, "cannot publish to internal exchange '" + name + "'");
        }
        Optional<TopicAddress> topic = name.equals(Exchange.TOPICS)
                ? MessageMapping.topicOf(envelope.routingKey()).map(services.node()::locate)
                : Optional.empty();
        Collection<Queue> queues =
                router.route(exchange, keys, envelope.properties().headers(), topic, new Trace(edges, counters));
        return new Routed(name, edges, queues, topic);
    }

    private Optional<Queue> queueOf(BiConsumer<String, String> require, VirtualHost host, String key) {
        if (DirectReplies.isAddress(key)) {
            throw AmqpException.precondition("only an AMQP client can send a direct reply");
        }
        String name = host.qualify(key);
        require.accept(Rights.STATION, router.addressOf(name).station());
        return router.destination(name);
    }

    /// @return why copies were not stored
    List<String> store(String user, Routed routed, Envelope sent, byte[] body) {
        StationClient client = clients.computeIfAbsent(
                user, _ -> services.context().stations().openDetached(user, AmqpServer.PROTOCOL, "management-api"));
        if (routed.topic().isPresent() && client.station(routed.topicStation()).isEmpty()) {
            BlockingCalls.await(client.admin().declareTopicStation().thenApply(_ -> true));
        }
        Envelope envelope = sent.with(ChannelPublisher.withoutBcc(sent.properties()));
        Results results = new Results(new Rights(client));
        CompletableFuture<Optional<AmqpException>> refusal = CompletableFuture.runAsync(
                        () -> ChannelPublisher.store(
                                client, () -> results, envelope, body, routed.queues(), routed.topic()),
                        client.executor())
                .handle((_, failure) -> Optional.ofNullable(failure).map(AmqpException::of));
        BlockingCalls.await(refusal).ifPresent(refused -> {
            throw refused;
        });
        return BlockingCalls.await(results.failures);
    }
}
