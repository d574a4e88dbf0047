package dev.stationmaster.gateway.cluster;

import dev.stationmaster.gateway.contract.NodesHistoryView;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.events.Events;
import dev.stationmaster.gateway.history.Figure;
import dev.stationmaster.gateway.history.History;
import dev.stationmaster.gateway.history.Lines;
import dev.stationmaster.gateway.history.Series;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.Watch;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// `GET /api/console/history/nodes`.
public final class NodesHistoryQuery {
    private static final int EVENTS_MAX = 500;
    private static final List<Figure> FIGURES =
            List.of(Figure.NODE_IN, Figure.NODE_OUT, Figure.NODE_CPU_PERCENT, Figure.NODE_MEMORY_BYTES);

    private final Watch watch;
    private final History history;
    private final Events events;

    public NodesHistoryQuery(Watch watch, History history, Events events) {
        this.watch = watch;
        this.history = history;
        this.events = events;
    }

    /// @param seconds how far back
    public NodesHistoryView view(long seconds, Rights rights) {
        List<Integer> nodes = watch.look().cluster().map(ClusterReply::nodeList).orElse(List.of()).stream()
                .map(ClusterReply.Node::id)
                .toList();
        List<Series> wanted = nodes.stream()
                .flatMap(node -> FIGURES.stream().map(figure -> Series.of(figure, node)))
                .toList();
        Lines lines = history.read(wanted, seconds).withoutEmptyStart();
        Map<Integer, NodesHistoryView.Node> views = new TreeMap<>();
        nodes.forEach(node -> views.put(
                node,
                new NodesHistoryView.Node(
                        lines.of(Series.of(Figure.NODE_IN, node)),
                        lines.of(Series.of(Figure.NODE_OUT, node)),
                        lines.of(Series.of(Figure.NODE_CPU_PERCENT, node)),
                        lines.of(Series.of(Figure.NODE_MEMORY_BYTES, node)))));
        long from = lines.startMillis();
        return new NodesHistoryView(
                lines.stepMillis(),
                lines.endMillis(),
                views,
                events.newest(
                        EVENTS_MAX,
                        event -> event.atMillis() >= from && event.about().station() == null && rights.maySee(event)));
    }
}
