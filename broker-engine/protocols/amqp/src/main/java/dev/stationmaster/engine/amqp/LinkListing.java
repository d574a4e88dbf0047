package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.contract.ExchangeLinks;
import dev.stationmaster.engine.contract.ExchangeLinks.Link;
import dev.stationmaster.engine.contract.ExchangeLinks.LinkedExchange;
import dev.stationmaster.engine.protocolserver.NodePoll;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the [ExchangeLinks] from this node's copy of the topology.
record LinkListing(AmqpServices services) {
    private static final int LINKS_MAX = 5_000;

    ExchangeLinks list(NodePoll.Responses<TrafficReport> reports) {
        TrafficReport traffic = TrafficReport.sum(reports.responses());
        Map<RouteEdge, Double> rates = reports.silentNodes().isEmpty() ? traffic.ratesByEdge() : Map.of();
        Double unlistedRate = traffic.hasAllEdges() && reports.silentNodes().isEmpty() ? (Double) 0.0 : null;
        List<Link> links = Stream.concat(
                        edges().flatMap(edge ->
                                link(edge, rates.containsKey(edge) ? rates.get(edge) : unlistedRate).stream()),
                        services.topology().queues().stream().flatMap(queue -> deadLetterLink(queue).stream()))
                .limit(LINKS_MAX)
                .toList();
        List<LinkedExchange> exchanges = Stream.of(
                        services.topology().exchanges().stream().map(Exchange::name),
                                traffic.exchanges().keySet().stream(),
                        links.stream().filter(link -> !link.deadLetters()).map(Link::from),
                                links.stream().filter(Link::toExchange).map(Link::to))
                .flatMap(names -> names)
                .distinct()
                .filter(name -> !VisibleTopology.isDefaultExchange(name)
                        && services.topology().exchange(name).isPresent())
                .map(name -> new LinkedExchange(
                        name, VirtualHost.of(name).name(), VirtualHost.localName(name), VirtualHost.nameInRoles(name)))
                .toList();
        return new ExchangeLinks(exchanges, links, links.size() == LINKS_MAX);
    }

    private Stream<RouteEdge> edges() {
        return Stream.concat(
                services.topology().bindings().stream().map(RouteEdge::of).distinct(),
                services.topology().exchanges().stream()
                        .flatMap(exchange ->
                                exchange.alternate().map(other -> RouteEdge.ofAlternate(exchange, other)).stream()));
    }

    private Optional<Link> link(RouteEdge edge, @Nullable Double rate) {
        return (edge.leadsToQueue() ? stationOf(edge.to()) : Optional.of(edge.to()))
                .map(to -> new Link(edge.from(), to, false, !edge.leadsToQueue(), rate));
    }

    /// Through the default exchange, the routing key names the queue.
    private Optional<Link> deadLetterLink(Queue queue) {
        VirtualHost host = VirtualHost.of(queue.name());
        QueueArguments arguments = queue.settings().arguments();
        return arguments.deadLetterExchange().map(VirtualHost::localName).flatMap(exchange -> {
            Optional<String> target = (exchange.isEmpty() ? arguments.deadLetterRoutingKey() : Optional.of(exchange))
                    .filter(name -> !name.startsWith("\0"))
                    .map(host::qualify);
            return (exchange.isEmpty() ? target.flatMap(this::stationOf) : target)
                    .map(to -> new Link(queue.station(), to, true, !exchange.isEmpty(), null));
        });
    }

    private Optional<String> stationOf(String queue) {
        return services.router().destination(queue).map(Queue::station);
    }
}
