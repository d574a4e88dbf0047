package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.i18n.ExchangeText;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeEdge;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeInfo;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeTraffic;
import dev.stationmaster.engine.contract.ExchangeGraph.QueueInfo;
import dev.stationmaster.engine.contract.ExchangeRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The text output of `exchange`.
final class ExchangeLines {
    private static final String EXCHANGE_ROW = "%-28s %-8s %12s %8s %9s %9s  %s";
    private static final String EDGE_ROW = "%-24s %-34s %8s %9s %9s  %s";
    private static final String DETAIL = "%-14s%s";
    private static final String UNKNOWN = "-";

    private ExchangeLines() {}

    static List<String> list(ExchangeGraph graph) {
        List<String> lines = new ArrayList<>();
        lines.add(
                graph.exchanges().isEmpty()
                        ? "No exchanges found."
                        : EXCHANGE_ROW.formatted(
                                "NAME", "TYPE", "DESTINATIONS", "IN/S", "DROPPED", "RETURNED", "LAST UNROUTABLE KEY"));
        graph.exchanges().forEach(exchange -> lines.add(row(graph, exchange).stripTrailing()));
        addOmitted(lines, graph.exchangesOmitted(), "exchanges");
        if (!graph.vhosts().equals(List.of(graph.vhost()))) {
            lines.add("Virtual hosts: " + String.join(", ", graph.vhosts()) + ". Select one with --vhost.");
        }
        addSilentNodes(lines, graph);
        return lines;
    }

    private static String row(ExchangeGraph graph, ExchangeInfo exchange) {
        ExchangeTraffic traffic = exchange.traffic();
        long listed = graph.edges().stream()
                .filter(edge ->
                        edge.from().equals(exchange.name()) && !edge.kind().equals(ExchangeEdge.DEAD_LETTER))
                .count();
        return EXCHANGE_ROW.formatted(
                ExchangeText.name(exchange.name()),
                exchange.type(),
                listed + exchange.edgesOmitted(),
                traffic == null ? UNKNOWN : rate(traffic.perSecond()),
                traffic == null ? UNKNOWN : traffic.dropped(),
                traffic == null ? UNKNOWN : traffic.returned(),
                traffic == null ? "" : Objects.requireNonNullElse(traffic.lastUnroutableKey(), ""));
    }

    static List<String> details(ExchangeGraph graph, String name, long nowMillis) {
        ExchangeInfo exchange = graph.exchange(name).orElseThrow();
        List<String> lines = new ArrayList<>(List.of(
                DETAIL.formatted("Name", ExchangeText.name(name)),
                DETAIL.formatted("Virtual host", graph.vhost()),
                DETAIL.formatted("Type", ExchangeText.kind(exchange))));
        ExchangeTraffic traffic = exchange.traffic();
        if (traffic != null) {
            lines.add(DETAIL.formatted("Received", traffic.received() + " (" + rate(traffic.perSecond()) + "/s)"));
            lines.add(ExchangeText.unroutable(traffic, !graph.silentNodes().isEmpty(), nowMillis));
        }
        addEdges(lines, graph);
        addOmitted(lines, exchange.edgesOmitted(), "destinations");
        addSilentNodes(lines, graph);
        return lines;
    }

    static List<String> route(ExchangeRoute route) {
        List<String> lines = new ArrayList<>(List.of(ExchangeText.route(route)));
        addEdges(lines, route.graph());
        return lines;
    }

    private static void addEdges(List<String> lines, ExchangeGraph graph) {
        if (!graph.edges().isEmpty()) {
            lines.add("");
            lines.add(EDGE_ROW.formatted("FROM", "TO", "MSG/S", "WAITING", "CONSUMERS", "MATCHES"));
        }
        Map<String, QueueInfo> queues =
                graph.queues().stream().collect(Collectors.toMap(QueueInfo::name, queue -> queue));
        for (ExchangeEdge edge : graph.edges()) {
            QueueInfo queue = edge.kind().equals(ExchangeEdge.TO_QUEUE) ? queues.get(edge.to()) : null;
            lines.add(EDGE_ROW.formatted(
                    edge.kind().equals(ExchangeEdge.DEAD_LETTER)
                            ? "queue " + edge.from()
                            : ExchangeText.name(edge.from()),
                    queue == null ? "exchange " + ExchangeText.name(edge.to()) : "queue " + queue.name(),
                    rate(edge.perSecond()),
                    queue == null ? "" : Objects.toString(queue.waiting(), UNKNOWN),
                    queue == null ? "" : queue.consumers(),
                    ExchangeText.condition(edge)));
        }
    }

    private static void addOmitted(List<String> lines, int count, String what) {
        if (count > 0) {
            lines.add(String.format(
                    Locale.ROOT, "Not shown: %,d of the %s. Use --filter or --limit to see them.", count, what));
        }
    }

    private static void addSilentNodes(List<String> lines, ExchangeGraph graph) {
        graph.silentNodes()
                .forEach(node -> lines.add("Node " + node + " did not respond; counts and rates are lower bounds."));
    }

    private static String rate(@Nullable Double perSecond) {
        return perSecond == null ? UNKNOWN : String.format(Locale.ROOT, "%.1f", perSecond);
    }
}
