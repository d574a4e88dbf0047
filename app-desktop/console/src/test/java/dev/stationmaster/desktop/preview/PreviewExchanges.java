package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.link.ExchangesLink;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeEdge;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeInfo;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeTraffic;
import dev.stationmaster.engine.contract.ExchangeGraph.QueueInfo;
import dev.stationmaster.engine.contract.ExchangeMessage;
import dev.stationmaster.engine.contract.ExchangeRoute;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A shop's exchanges in `/`, and Celery's chain of delay exchanges beside 10,000 queues in `celery`. A key matches
/// a binding that begins with its first word.
public final class PreviewExchanges implements ExchangesLink {
    private static final List<String> VHOSTS = List.of("/", "celery");

    public final List<ExchangeMessage> sent = new CopyOnWriteArrayList<>();
    public volatile List<Integer> silentNodes = List.of();
    public volatile boolean isUnused;

    private final Consumer<String> onCall;

    PreviewExchanges(Consumer<String> onCall) {
        this.onCall = onCall;
    }

    @Override
    public ExchangeGraph graph(String vhost, String filter) {
        onCall.accept("exchanges " + vhost + " " + filter);
        if (isUnused) {
            return new ExchangeGraph(
                    vhost, List.of("/"), List.of(exchange("", "direct", 0)), List.of(), List.of(), 0, 0, silentNodes);
        }
        ExchangeGraph all = vhost.equals("celery") ? celery() : shop();
        return filter.isEmpty()
                ? all
                : part(
                        all,
                        List.of(),
                        edge -> (edge.from() + " " + edge.to()).contains(filter)
                                && !edge.kind().equals(ExchangeEdge.DEAD_LETTER));
    }

    @Override
    public ExchangeRoute route(ExchangeMessage message) {
        String from = message.exchange().equals(ExchangeGraph.DEFAULT_EXCHANGE) ? "" : message.exchange();
        String word = message.routingKey().split("\\.", -1)[0];
        ExchangeGraph graph = part(
                message.vhost().equals("celery") ? celery() : shop(),
                List.of(from),
                edge -> edge.from().equals(from) && edge.keys().stream().anyMatch(key -> key.startsWith(word + ".")));
        return new ExchangeRoute(graph, graph.queues().size(), "", List.of());
    }

    @Override
    public ExchangeRoute send(ExchangeMessage message) {
        sent.add(message);
        return route(message);
    }

    private ExchangeGraph part(ExchangeGraph all, List<String> exchanges, Predicate<ExchangeEdge> isWanted) {
        List<ExchangeEdge> edges = all.edges().stream().filter(isWanted).toList();
        Set<String> names = new HashSet<>(exchanges);
        edges.forEach(edge -> names.addAll(List.of(edge.from(), edge.to())));
        return new ExchangeGraph(
                all.vhost(),
                VHOSTS,
                all.exchanges().stream()
                        .filter(one -> names.contains(one.name()))
                        .toList(),
                all.queues().stream().filter(one -> names.contains(one.name())).toList(),
                edges,
                0,
                0,
                silentNodes);
    }

    private ExchangeGraph shop() {
        ExchangeTraffic dropping =
                new ExchangeTraffic(48_200_000, 12_400, 1_204, 3, PreviewLink.NOW - 4_000, "ordr.created");
        String reply = "amq.gen-5f0c3a52-7d1e-4b8a-9c66-2e9b7a41d0f3";
        return new ExchangeGraph(
                "/",
                VHOSTS,
                List.of(
                        new ExchangeInfo("shop.events", "topic", true, false, false, dropping, 0),
                        exchange("", "direct", 4),
                        exchange("audit", "fanout", 620),
                        exchange("documents", "headers", 0.3),
                        exchange("shop.retry", "direct", 0),
                        exchange("unmatched", ExchangeInfo.MISSING, 0),
                        exchange("amq.topic", "topic", 0)),
                List.of(
                        queue("orders", 1_204_331, 12),
                        queue("Invoices / EU", 0, 1),
                        queue(LongNames.STATION, 42, 3),
                        queue("orders.retry", 17, 0),
                        new QueueInfo(reply, reply, "amqp", true, 1, null, null)),
                List.of(
                        edge(ExchangeEdge.TO_QUEUE, "shop.events", "orders", 11_780, "order.created", "order.paid"),
                        edge(ExchangeEdge.TO_QUEUE, "shop.events", "Invoices / EU", 0, "invoice.eu.#"),
                        edge(ExchangeEdge.TO_EXCHANGE, "shop.events", "audit", 620, "*.paid"),
                        new ExchangeEdge(ExchangeEdge.TO_QUEUE, "audit", LongNames.STATION, List.of(), 1, 620.0),
                        edge(ExchangeEdge.TO_QUEUE, "documents", "Invoices / EU", 0.3, "all(format='pdf')"),
                        edge(ExchangeEdge.ALTERNATE, "documents", "unmatched", 0),
                        edge(ExchangeEdge.TO_QUEUE, "shop.retry", "orders.retry", 0, "order.created"),
                        edge(ExchangeEdge.TO_QUEUE, "", reply, 4),
                        deadLetters("orders", "shop.retry"),
                        deadLetters("orders.retry", "shop.events")),
                0,
                0,
                silentNodes);
    }

    private ExchangeGraph celery() {
        List<ExchangeInfo> exchanges = new ArrayList<>();
        List<QueueInfo> queues = new ArrayList<>(List.of(queue("celery", 3, 4)));
        List<ExchangeEdge> edges = new ArrayList<>();
        for (int level = 0; level < 28; level++) {
            String name = "celery_delayed_" + level;
            String next = level == 0 ? "celery_delayed_delivery" : "celery_delayed_" + (level - 1);
            exchanges.add(exchange(name, "topic", 2));
            queues.add(queue(name, level % 5, 0));
            edges.add(edge(ExchangeEdge.TO_QUEUE, name, name, 0, "*.".repeat(27 - level) + "1.#"));
            edges.add(edge(ExchangeEdge.TO_EXCHANGE, name, next, 2, "*.".repeat(27 - level) + "0.#"));
            edges.add(deadLetters(name, next));
        }
        exchanges.add(new ExchangeInfo("celery_delayed_delivery", "topic", true, false, false, null, 9_971));
        edges.add(edge(ExchangeEdge.TO_QUEUE, "celery_delayed_delivery", "celery", 2, "#.celery"));
        return new ExchangeGraph("celery", VHOSTS, exchanges, queues, edges, 0, 9_971, silentNodes);
    }

    private static ExchangeInfo exchange(String name, String type, double perSecond) {
        return new ExchangeInfo(
                name,
                type,
                true,
                false,
                false,
                new ExchangeTraffic((long) (60 * perSecond), perSecond, 0, 0, null, null),
                0);
    }

    private static QueueInfo queue(String name, long waiting, int consumers) {
        return new QueueInfo(name, "orders", "amqp", false, consumers, waiting, 0L);
    }

    private static ExchangeEdge edge(String kind, String from, String to, double perSecond, String... keys) {
        return new ExchangeEdge(kind, from, to, List.of(keys), keys.length, perSecond);
    }

    private static ExchangeEdge deadLetters(String queue, String exchange) {
        return new ExchangeEdge(ExchangeEdge.DEAD_LETTER, queue, exchange, List.of(), 0, null);
    }
}
