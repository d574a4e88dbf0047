package dev.stationmaster.desktop.feature.exchanges;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Facts;
import dev.stationmaster.desktop.i18n.ExchangeText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeEdge;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeInfo;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeTraffic;
import dev.stationmaster.engine.contract.ExchangeGraph.QueueInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A graph as a sentence and as a table, with a row for each exchange and each edge.
final class ExchangeFacts {
    private ExchangeFacts() {}

    static String summary(ExchangeGraph graph) {
        return graph.queues().stream()
                .filter(queue -> queue.waiting() != null)
                .max(Comparator.comparingLong(queue -> Objects.requireNonNull(queue.waiting())))
                .map(queue -> t("exchanges.diagram.fullest", queue.name(), Figures.count(queue.waiting())))
                .orElse(t("exchanges.diagram"));
    }

    static Facts table(ExchangeGraph graph, List<ExchangeInfo> exchanges) {
        Map<String, QueueInfo> queues = graph.queues().stream().collect(Collectors.toMap(QueueInfo::name, one -> one));
        List<List<String>> rows = new ArrayList<>();
        exchanges.forEach(exchange -> rows.add(row(exchange)));
        graph.edges()
                .forEach(edge ->
                        rows.add(row(edge, edge.kind().equals(ExchangeEdge.TO_QUEUE) ? queues.get(edge.to()) : null)));
        rows.sort(Comparator.comparing(List::getFirst));
        return Facts.of(
                List.of(
                        Facts.Column.text(t("exchanges.column.from"), 140),
                        Facts.Column.text(t("exchanges.column.to"), 140),
                        Facts.Column.text(t("exchanges.column.matches"), 120),
                        Facts.Column.figure(t("exchanges.column.rate"), 80),
                        Facts.Column.figure(t("exchanges.column.waiting"), 70),
                        Facts.Column.figure(t("exchanges.column.consumers"), 80),
                        Facts.Column.figure(t("exchanges.column.dropped"), 70),
                        Facts.Column.figure(t("exchanges.column.returned"), 70)),
                rows);
    }

    private static List<String> row(ExchangeInfo exchange) {
        ExchangeTraffic traffic = exchange.traffic();
        return List.of(
                ExchangeText.name(exchange.name()),
                "",
                ExchangeText.kind(exchange),
                traffic == null ? Figures.UNKNOWN : Figures.rate(traffic.perSecond()),
                "",
                "",
                traffic == null ? Figures.UNKNOWN : Figures.count(traffic.dropped()),
                traffic == null ? Figures.UNKNOWN : Figures.count(traffic.returned()));
    }

    private static List<String> row(ExchangeEdge edge, @Nullable QueueInfo queue) {
        return List.of(
                edge.kind().equals(ExchangeEdge.DEAD_LETTER)
                        ? t("exchanges.column.queue", edge.from())
                        : ExchangeText.name(edge.from()),
                queue == null ? ExchangeText.name(edge.to()) : t("exchanges.column.queue", queue.name()),
                ExchangeText.condition(edge),
                Figures.rate(edge.perSecond()),
                queue == null ? "" : Figures.count(queue.waiting()),
                queue == null ? "" : Figures.count(queue.consumers()),
                "",
                "");
    }
}
