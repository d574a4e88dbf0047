package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.AmqpReplay;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeGraph.QueueInfo;
import dev.stationmaster.engine.contract.ExchangeMessage;
import dev.stationmaster.engine.contract.ExchangeRequests;
import dev.stationmaster.engine.contract.ExchangeRoute;
import dev.stationmaster.engine.contract.StationError;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// Inspects AMQP exchanges and sends to them through the brokers, and adds the backlog of the queues. Thread-safe.
public final class Exchanges {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(30);

    private final BrokerLink link;
    private final Supplier<Picture> picture;

    public Exchanges(BrokerLink link, Supplier<Picture> picture) {
        this.link = link;
        this.picture = picture;
    }

    /// For the requests that report no backlog.
    public Exchanges(BrokerLink link) {
        this(link, () -> {
            throw new IllegalStateException("no picture of the cluster");
        });
    }

    public AmqpReplay.Copies routeReplay(AmqpReplay.Route route) {
        return request(AmqpReplay.ROUTE, route, AmqpReplay.Copies.class, READ_TIMEOUT);
    }

    /// The declared queues; none if no node serves AMQP.
    public List<AmqpReplay.Queue> queues() {
        try {
            return request(AmqpReplay.QUEUES, Map.of(), AmqpReplay.Queues.class, READ_TIMEOUT)
                    .queues();
        } catch (BrokerException e) {
            if (e.kind() == BrokerException.Kind.NO_RESPONDERS) {
                return List.of();
            }
            throw e;
        }
    }

    public ExchangeGraph graph(ExchangeRequests.Query query) {
        return withBacklog(request(ExchangeRequests.GRAPH, query, ExchangeGraph.class, READ_TIMEOUT));
    }

    public ExchangeRoute route(String user, ExchangeMessage message) {
        return publish(ExchangeRequests.ROUTE, user, message, READ_TIMEOUT);
    }

    public ExchangeRoute send(String user, ExchangeMessage message) {
        return publish(ExchangeRequests.SEND, user, message, SEND_TIMEOUT);
    }

    private ExchangeRoute publish(String subject, String user, ExchangeMessage message, Duration timeout) {
        ExchangeRoute route =
                request(subject, new ExchangeRequests.Publish(user, message), ExchangeRoute.class, timeout);
        return route.withGraph(withBacklog(route.graph()));
    }

    private ExchangeGraph withBacklog(ExchangeGraph graph) {
        Picture now = picture.get();
        return now.isCurrent()
                ? graph.withQueues(graph.queues().stream()
                        .map(queue -> withBacklog(queue, now))
                        .toList())
                : graph;
    }

    private static QueueInfo withBacklog(QueueInfo queue, Picture now) {
        StationFigures station = now.station(queue.station()).orElse(null);
        if (station == null || !station.isComplete()) {
            return queue;
        }
        Long stored = station.messages();
        // The first consumer of a station that AMQP did not create starts the group at its first message.
        return station.groups().stream()
                .filter(group -> group.name().equals(queue.group()))
                .findFirst()
                .map(group -> queue.withBacklog(group.undelivered(), group.ackPending()))
                .orElse(stored == null ? queue : queue.withBacklog(stored, 0));
    }

    private <T> T request(String subject, Object body, Class<T> type, Duration timeout) {
        JsonNode response = Json.mapper().readTree(link.request(subject, Json.bytes(body), timeout));
        if (!response.has("error")) {
            return Json.mapper().treeToValue(response, type);
        }
        String error = response.path("error").asString("");
        String text = error.isEmpty() ? "The node refused the request" : capitalized(error);
        throw switch (response.path("replyCode").asInt(0)) {
            case 403 -> Refusal.forbidden(text);
            case 404 -> new Refusal(Refusal.Kind.UNKNOWN, "SM-EXCHANGE-UNKNOWN", text);
            case 0, 506, 541 -> new Refusal(Refusal.Kind.UNAVAILABLE, StationError.UNAVAILABLE.code(), text);
            default -> Refusal.invalid(text);
        };
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
