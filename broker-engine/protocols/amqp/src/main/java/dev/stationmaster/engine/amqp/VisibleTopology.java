package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import dev.stationmaster.engine.amqpcodec.FieldValue;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeEdge;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeInfo;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeTraffic;
import dev.stationmaster.engine.contract.ExchangeGraph.QueueInfo;
import dev.stationmaster.engine.protocolserver.NodePoll;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A virtual host with its traffic, as one user may see it: an exchange with read or write permission, and a queue
/// with read permission. Names are qualified. Confined to one request.
final class VisibleTopology {
    private static final int KEYS_MAX = 5;
    private static final int KEY_CHARS_MAX = 255;

    private final AmqpServices services;
    private final Rights rights;
    private final VirtualHost host;
    private final TrafficReport traffic;
    private final Map<RouteEdge, Double> rates;
    private final List<Integer> silentNodes;

    /// A part of the topology.
    ///
    /// @param exchanges their edges' ends are added
    /// @param edges with their bindings
    /// @param edgeCounts by exchange, including the edges that are left out
    record Part(
            Collection<String> exchanges,
            Map<RouteEdge, List<Binding>> edges,
            Map<String, Integer> edgeCounts,
            Set<String> matchingExchanges,
            Set<String> matchingQueues) {}

    VisibleTopology(AmqpServices services, Rights rights, VirtualHost host, NodePoll.Responses<TrafficReport> reports) {
        this.services = services;
        this.rights = rights;
        this.host = host;
        this.traffic = TrafficReport.sum(reports.responses());
        this.rates = traffic.ratesByEdge();
        this.silentNodes = reports.silentNodes();
    }

    static boolean isDefaultExchange(String name) {
        return VirtualHost.localName(name).isEmpty();
    }

    /// The name whose permissions apply to an exchange's traffic.
    static String named(String exchange) {
        return isDefaultExchange(exchange) ? exchange + ExchangeGraph.DEFAULT_EXCHANGE : exchange;
    }

    /// The name in roles whose read permission reveals a routing key. That of a default exchange names a queue.
    static String keyRoleName(MessageRouter router, String exchange, String routingKey) {
        return isDefaultExchange(exchange) && !routingKey.startsWith("\0")
                ? router.addressOf(exchange + routingKey).station()
                : VirtualHost.nameInRoles(named(exchange));
    }

    VirtualHost host() {
        return host;
    }

    boolean hasDropped(String exchange) {
        return traffic.countsOf(exchange).dropped() > 0 && rights.mayRead(Rights.EXCHANGE, named(exchange));
    }

    /// Whether it is gone, but has dropped messages lately.
    boolean isDeletedWithDrops(String exchange) {
        return !exists(exchange) && traffic.countsOf(exchange).recentDrops() != null && hasDropped(exchange);
    }

    Set<String> countedExchanges() {
        return traffic.exchanges().keySet();
    }

    /// Those that were used within the last minute.
    Set<RouteEdge> activeEdges() {
        return rates.keySet();
    }

    boolean exists(String exchange) {
        return isDefaultExchange(exchange)
                || services.topology().exchange(exchange).isPresent();
    }

    boolean maySee(String exchange) {
        return isDefaultExchange(exchange)
                || rights.mayRead(Rights.EXCHANGE, exchange)
                || rights.maySend(Rights.EXCHANGE, exchange);
    }

    boolean maySee(RouteEdge edge) {
        return maySee(edge.from()) && (edge.leadsToQueue() ? queue(edge.to()).isPresent() : maySee(edge.to()));
    }

    Optional<Queue> queue(String name) {
        return services.router().queue(name).filter(queue -> rights.mayRead(Rights.STATION, queue.station()));
    }

    Optional<RouteEdge> deadLetterEdge(Queue queue) {
        return queue.settings()
                .arguments()
                .deadLetterExchange()
                .filter(name -> !name.startsWith("\0") || VirtualHost.of(name).equals(host))
                .map(name -> host.qualify(VirtualHost.localName(name)))
                .filter(this::maySee)
                .map(exchange -> new RouteEdge(ExchangeEdge.DEAD_LETTER, queue.name(), exchange));
    }

    /// @param withDeadLetters whether to add the dead-letter exchanges of the queues
    ExchangeGraph describe(Part part, boolean withDeadLetters) {
        Set<String> exchanges = new LinkedHashSet<>(part.exchanges());
        Map<String, Queue> queues = new LinkedHashMap<>();
        Map<RouteEdge, ExchangeEdge> edges = new LinkedHashMap<>();
        Map<String, Integer> omitted = new HashMap<>(part.edgeCounts());
        part.edges().forEach((edge, bindings) -> {
            Optional<Queue> queue = edge.leadsToQueue() ? queue(edge.to()) : Optional.empty();
            if (edge.leadsToQueue() && queue.isEmpty()) {
                return;
            }
            exchanges.add(edge.from());
            queue.ifPresentOrElse(found -> queues.put(edge.to(), found), () -> exchanges.add(edge.to()));
            omitted.computeIfPresent(edge.from(), (_, count) -> count - 1);
            Double rate = traffic.hasAllEdges() ? rates.getOrDefault(edge, 0.0) : rates.get(edge);
            edges.put(edge, edgeInfo(edge, keysOf(bindings).limit(KEYS_MAX).toList(), bindings.size(), rate));
        });
        for (Queue queue : withDeadLetters ? queues.values() : List.<Queue>of()) {
            deadLetterEdge(queue).ifPresent(edge -> {
                exchanges.add(edge.to());
                edges.put(
                        edge,
                        edgeInfo(
                                edge,
                                queue.settings().arguments().deadLetterRoutingKey().stream()
                                        .toList(),
                                0,
                                null));
            });
        }
        return new ExchangeGraph(
                host.name(),
                virtualHosts(),
                exchanges.stream()
                        .map(name -> exchangeInfo(name, omitted.getOrDefault(name, 0)))
                        .toList(),
                queues.values().stream().map(this::queueInfo).toList(),
                List.copyOf(edges.values()),
                (int) part.matchingExchanges().stream()
                        .filter(name -> !exchanges.contains(name))
                        .count(),
                (int) part.matchingQueues().stream()
                        .filter(name -> !queues.containsKey(name))
                        .count(),
                silentNodes);
    }

    /// What the bindings match, sorted; nothing for a fanout exchange.
    Stream<String> keysOf(List<Binding> bindings) {
        return bindings.stream().flatMap(binding -> keyOf(binding).stream()).sorted();
    }

    private Optional<String> keyOf(Binding binding) {
        return services.topology().exchange(binding.source()).flatMap(source -> switch (source.type()) {
            case DIRECT, TOPIC -> Optional.of(binding.key());
            case FANOUT -> Optional.empty();
            case HEADERS -> Optional.of(headersOf(binding));
        });
    }

    /// `all(format='pdf', size=5)`.
    private static String headersOf(Binding binding) {
        String mode = binding.arguments().text(Binding.MATCH).orElse("all");
        String text = binding.arguments().without(Binding.MATCH).fields().entrySet().stream()
                .map(field -> field.getKey() + valueOf(field.getValue()))
                .collect(Collectors.joining(", ", mode + "(", ")"));
        return text.length() <= KEY_CHARS_MAX ? text : text.substring(0, KEY_CHARS_MAX) + "…";
    }

    private static String valueOf(FieldValue value) {
        if (value.isVoid()) {
            return "";
        }
        Object json = Objects.requireNonNull(JsonArguments.toJson(FieldTable.EMPTY.with("", value)))
                .get("");
        return "=" + (json instanceof Boolean ? json : value);
    }

    private static ExchangeEdge edgeInfo(RouteEdge edge, List<String> keys, int bindings, @Nullable Double rate) {
        return new ExchangeEdge(
                edge.kind(),
                VirtualHost.localName(edge.from()),
                VirtualHost.localName(edge.to()),
                keys,
                bindings,
                rate);
    }

    private ExchangeInfo exchangeInfo(String name, int edgesOmitted) {
        Optional<Exchange> exchange = isDefaultExchange(name)
                ? Optional.of(new Exchange(name, Exchange.Type.DIRECT, true, false, false))
                : services.topology().exchange(name);
        return new ExchangeInfo(
                VirtualHost.localName(name),
                exchange.map(found -> found.type().wireName()).orElse(ExchangeInfo.MISSING),
                exchange.filter(Exchange::isDurable).isPresent(),
                exchange.filter(Exchange::isAutoDelete).isPresent(),
                exchange.filter(Exchange::isInternal).isPresent(),
                rights.mayRead(Rights.EXCHANGE, named(name)) ? trafficOf(name) : null,
                edgesOmitted);
    }

    private ExchangeTraffic trafficOf(String exchange) {
        TrafficReport.Counts counts = traffic.countsOf(exchange);
        TrafficReport.Unroutable all = counts.unroutable();
        if (all == null) {
            return new ExchangeTraffic(counts.received(), counts.perSecond(), 0, 0, null, null);
        }
        boolean showsKey = rights.client().mayRead(keyRoleName(services.router(), exchange, all.lastKey()));
        return new ExchangeTraffic(
                counts.received(),
                counts.perSecond(),
                counts.dropped(),
                all.count() - counts.dropped(),
                all.lastMillis(),
                showsKey ? all.lastKey() : null);
    }

    private QueueInfo queueInfo(Queue queue) {
        return new QueueInfo(
                VirtualHost.localName(queue.name()),
                queue.station(),
                queue.group(),
                queue.settings().isTemporary(),
                services.usage().consumerCount(queue),
                null,
                null);
    }

    private List<String> virtualHosts() {
        Set<String> hosts = new TreeSet<>(Set.of(VirtualHost.DEFAULT.name()));
        services.topology().exchanges().stream()
                .map(Exchange::name)
                .filter(this::maySee)
                .forEach(name -> hosts.add(VirtualHost.of(name).name()));
        services.topology().queues().stream()
                .filter(queue -> rights.mayRead(Rights.STATION, queue.station()))
                .forEach(queue -> hosts.add(VirtualHost.of(queue.name()).name()));
        return List.copyOf(hosts);
    }
}
