package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.AmqpSyntaxException;
import dev.stationmaster.engine.amqpcodec.Envelope;
import dev.stationmaster.engine.contract.AmqpReplay;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeLinks;
import dev.stationmaster.engine.contract.ExchangeRequests;
import dev.stationmaster.engine.contract.ExchangeRequests.Drop;
import dev.stationmaster.engine.contract.ExchangeRequests.Drops;
import dev.stationmaster.engine.contract.ExchangeRequests.Publish;
import dev.stationmaster.engine.contract.ExchangeRequests.Query;
import dev.stationmaster.engine.contract.ExchangeRoute;
import dev.stationmaster.engine.protocolserver.NodePoll;
import dev.stationmaster.engine.protocolserver.ProtocolApi;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Serves [ExchangeRequests]. Thread-safe; the handlers block.
final class ExchangeApi {
    private static final int DROPS_MAX = 1_000;

    private final Supplier<AmqpServer> server;
    private final NodePoll<TrafficReport.Request, TrafficReport> traffic;

    /// @param server starts this node's server if necessary
    /// @param started this node's server if it runs; a node without one has no traffic
    ExchangeApi(ProtocolApi api, Supplier<AmqpServer> server, Supplier<Optional<AmqpServer>> started) {
        this.server = server;
        this.traffic = api.poll(
                "amqp-traffic",
                TrafficReport.Request.class,
                TrafficReport.class,
                request -> started.get()
                        .map(running -> running.counters().report(request))
                        .orElse(TrafficReport.NONE));
    }

    void serve(ProtocolApi api) {
        api.serve(ExchangeRequests.GRAPH, Query.class, withReplyCode(this::graph));
        api.serve(ExchangeRequests.ROUTE, Publish.class, withReplyCode(this::route));
        api.serve(ExchangeRequests.SEND, Publish.class, withReplyCode(this::send));
        api.serve(ExchangeRequests.DROPS, Object.class, _ -> drops());
        api.serve(
                AmqpReplay.ROUTE,
                AmqpReplay.Route.class,
                withReplyCode(request ->
                        replayRouter().route(rightsOf(server.get().loadedServices(), request.user()), request)));
        api.serve(
                AmqpReplay.QUEUES,
                Object.class,
                withReplyCode(_ -> replayRouter().queues()));
    }

    private ReplayRouter replayRouter() {
        return new ReplayRouter(server.get().loadedServices(), server.get().publisher());
    }

    private static <T> Function<T, Object> withReplyCode(Function<T, Object> handler) {
        return request -> {
            try {
                return handler.apply(request);
            } catch (AmqpException | AmqpSyntaxException e) {
                return Map.of(
                        "error",
                        VirtualHost.withLocalNames(String.valueOf(e.getMessage())),
                        "replyCode",
                        AmqpException.of(e).code().number());
            }
        };
    }

    private ExchangeGraph graph(Query query) {
        AmqpServices services = server.get().loadedServices();
        VirtualHost host = VirtualHost.parse(query.vhost());
        Rights rights = rightsOf(services, query.user());
        VisibleTopology visible = visible(services, rights, host);
        String focus = query.exchange() == null ? null : host.qualify(ApiMessages.exchangeName(query.exchange()));
        if (focus != null && !VisibleTopology.isDefaultExchange(focus)) {
            rights.requireEither(Rights.EXCHANGE, focus);
            if (!visible.exists(focus) && !visible.isDeletedWithDrops(focus)) {
                throw AmqpException.notFound("exchange", focus);
            }
        }
        return visible.describe(
                new GraphSelection(services.topology(), visible, focus, query.filter(), query.limit()).select(), true);
    }

    private ExchangeRoute route(Publish request) {
        AmqpServices services = server.get().loadedServices();
        VirtualHost host = ApiMessages.hostOf(request.message());
        Rights rights = rightsOf(services, request.user());
        return server.get()
                .publisher()
                .route(rights, host, ApiMessages.envelopeOf(request.message()))
                .describe(visible(services, rights, host), List.of());
    }

    private ExchangeRoute send(Publish request) {
        AmqpServices services = server.get().loadedServices();
        String unavailable = services.context().stations().unavailableReason(AmqpServer.PROTOCOL);
        if (!unavailable.isEmpty()) {
            throw new AmqpException(ReplyCode.RESOURCE_ERROR, unavailable);
        }
        VirtualHost host = ApiMessages.hostOf(request.message());
        Envelope envelope = ApiMessages.envelopeOf(request.message());
        byte[] body = ApiMessages.bodyOf(request.message());
        Rights rights = rightsOf(services, request.user());
        ApiPublisher publisher = server.get().publisher();
        ApiPublisher.Routed routed = publisher.routeToSend(rights, host, envelope);
        List<String> failures = publisher.store(request.user(), routed, envelope, body);
        return routed.describe(visible(services, rights, host), failures);
    }

    ExchangeLinks links() {
        return new LinkListing(server.get().loadedServices()).list(traffic.ask(TrafficReport.Request.ALL_HOSTS));
    }

    private Drops drops() {
        NodePoll.Responses<TrafficReport> reports = traffic.ask(new TrafficReport.Request(null));
        List<Drop> drops = new ArrayList<>();
        TrafficReport.sum(reports.responses()).exchanges().forEach((exchange, counts) -> {
            TrafficReport.Unroutable recent = counts.recentDrops();
            if (recent != null) {
                drops.add(new Drop(
                        VirtualHost.of(exchange).name(),
                        VirtualHost.localName(exchange),
                        VirtualHost.nameInRoles(VisibleTopology.named(exchange)),
                        VisibleTopology.keyRoleName(
                                server.get().loadedServices().router(), exchange, recent.lastKey()),
                        recent.count(),
                        recent.firstMillis(),
                        recent.lastMillis(),
                        recent.lastKey()));
            }
        });
        drops.sort(Comparator.comparingLong(Drop::count).reversed());
        return new Drops(drops.subList(0, Math.min(DROPS_MAX, drops.size())), reports.silentNodes());
    }

    private VisibleTopology visible(AmqpServices services, Rights rights, VirtualHost host) {
        return new VisibleTopology(services, rights, host, traffic.ask(new TrafficReport.Request(host.name())));
    }

    private static Rights rightsOf(AmqpServices services, String user) {
        return new Rights(services.router().rightsOf(user));
    }
}
