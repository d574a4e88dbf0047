package dev.stationmaster.desktop.feature.exchanges;

import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeEdge;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeInfo;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeTraffic;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;

/// Places a graph in two columns, so that a chain of any length needs no more width. An exchange is followed by those
/// that it feeds, and has its queues beside it. Immutable.
///
/// ```
///    ┌ exchange ┐──┬─ key ───▶┌ queue ┐
///  ┌─┘ → next   ┆  └─ key ───▶┌ queue ┐
///  └▶┌ next     ┐◀┄┄┄┄┄┄┄┄┄┄┄┄┘ dead letters
/// ```
final class ExchangeLayout {
    static final double WIDTH_MIN = 560;

    private static final double MARGIN = 12;
    private static final double GUTTER = 36;
    private static final double BOX = 44;
    private static final double LINE = 16;
    private static final double GAP = 10;
    private static final double SHARED_LANE = 26;

    /// Parallel vertical lines are spread over this many tracks.
    private static final int TRACKS = 4;

    private static final double TRACK = 6;

    /// What stands at one place.
    sealed interface Element {}

    record ExchangeBox(String name) implements Element {}

    record QueueBox(String name) implements Element {}

    /// The keys of an edge.
    record Condition(EdgeId edge) implements Element {}

    /// The name of the exchange that an edge leads to.
    record Target(EdgeId edge) implements Element {}

    /// The number of an exchange's edges that are not drawn.
    record Omitted(String exchange) implements Element {}

    /// An edge without its figures.
    record EdgeId(String kind, String from, String to) {
        static EdgeId of(ExchangeEdge edge) {
            return new EdgeId(edge.kind(), edge.from(), edge.to());
        }
    }

    private final Map<Element, Rectangle2D> bounds = new LinkedHashMap<>();
    private final Map<EdgeId, List<Point2D>> paths = new LinkedHashMap<>();
    private final Map<String, List<ExchangeEdge>> edgesByExchange = new HashMap<>();
    private final Map<String, String> deadLetterExchanges = new HashMap<>();
    private final double boxWidth;
    private final double queueLeft;
    private final double height;

    /// @param exchanges those to draw, which include the ends of the edges
    ExchangeLayout(List<ExchangeInfo> exchanges, List<ExchangeEdge> edges, double width) {
        double usable = Math.max(WIDTH_MIN, width);
        boxWidth = Math.floor(Math.clamp(usable / 3, 180, 320));
        queueLeft = Math.floor(usable - MARGIN / 2 - boxWidth);
        for (ExchangeEdge edge : edges) {
            if (edge.kind().equals(ExchangeEdge.DEAD_LETTER)) {
                deadLetterExchanges.put(edge.from(), edge.to());
            } else {
                edgesByExchange
                        .computeIfAbsent(edge.from(), _ -> new ArrayList<>())
                        .add(edge);
            }
        }
        double y = MARGIN;
        for (ExchangeInfo exchange : inFlowOrder(exchanges)) {
            y = Math.max(placeExchange(exchange, y), placeQueues(exchange, y)) + GAP / 2;
        }
        height = y;
        edges.stream().map(EdgeId::of).forEach(edge -> paths.put(edge, pathOf(edge)));
    }

    /// In reading order.
    Map<Element, Rectangle2D> bounds() {
        return Collections.unmodifiableMap(bounds);
    }

    List<Point2D> path(EdgeId edge) {
        return Objects.requireNonNull(paths.get(edge));
    }

    /// The exchange at the top.
    Optional<String> first() {
        return bounds.keySet().stream().findFirst().map(element -> ((ExchangeBox) element).name());
    }

    double height() {
        return height;
    }

    static boolean hasUnroutable(ExchangeInfo exchange) {
        ExchangeTraffic traffic = exchange.traffic();
        return traffic != null && traffic.dropped() + traffic.returned() > 0;
    }

    /// Depth first: from those with unroutable messages, then from those that nothing feeds, then through the cycles.
    private Collection<ExchangeInfo> inFlowOrder(List<ExchangeInfo> exchanges) {
        Map<String, ExchangeInfo> byName = exchanges.stream().collect(Collectors.toMap(ExchangeInfo::name, one -> one));
        Set<String> fed = byName.keySet().stream()
                .flatMap(name -> successors(name).stream().filter(next -> !next.equals(name)))
                .collect(Collectors.toSet());
        ArrayDeque<String> pending = exchanges.stream()
                .sorted(Comparator.comparing((ExchangeInfo one) -> !hasUnroutable(one))
                        .thenComparing(one -> one.name().isEmpty())
                        .thenComparing(one -> fed.contains(one.name())))
                .map(ExchangeInfo::name)
                .collect(Collectors.toCollection(ArrayDeque::new));
        Map<String, ExchangeInfo> ordered = new LinkedHashMap<>();
        for (String name = pending.poll(); name != null; name = pending.poll()) {
            ExchangeInfo exchange = byName.get(name);
            if (exchange != null && ordered.putIfAbsent(name, exchange) == null) {
                successors(name).reversed().forEach(pending::push);
            }
        }
        return ordered.values();
    }

    private List<String> successors(String exchange) {
        return edgesFrom(exchange).stream()
                .flatMap(edge -> Stream.ofNullable(leadsToQueue(edge) ? deadLetterExchanges.get(edge.to()) : edge.to()))
                .toList();
    }

    private List<ExchangeEdge> edgesFrom(String exchange) {
        return edgesByExchange.getOrDefault(exchange, List.of());
    }

    private static boolean leadsToQueue(ExchangeEdge edge) {
        return edge.kind().equals(ExchangeEdge.TO_QUEUE);
    }

    /// @return the next free position in the left column
    private double placeExchange(ExchangeInfo exchange, double top) {
        double y = top + BOX + (hasUnroutable(exchange) ? LINE : 0);
        bounds.put(new ExchangeBox(exchange.name()), new Rectangle2D(GUTTER, top, boxWidth, y - top));
        for (ExchangeEdge edge : edgesFrom(exchange.name())) {
            if (!leadsToQueue(edge)) {
                y += 4;
                bounds.put(new Target(EdgeId.of(edge)), new Rectangle2D(GUTTER + 20, y, boxWidth - 20, LINE));
                bounds.put(new Condition(EdgeId.of(edge)), new Rectangle2D(GUTTER + 20, y + LINE, boxWidth - 20, LINE));
                y += 2 * LINE;
            }
        }
        return y + GAP;
    }

    /// Each edge gets a lane. A queue stands at the end of the first lane that leads to it.
    ///
    /// @return the next free position in the right column
    private double placeQueues(ExchangeInfo exchange, double top) {
        double left = GUTTER + boxWidth + 36;
        double laneWidth = queueLeft - 36 - left;
        double y = top;
        for (ExchangeEdge edge : edgesFrom(exchange.name())) {
            if (leadsToQueue(edge)) {
                bounds.put(new Condition(EdgeId.of(edge)), new Rectangle2D(left, y + 2, laneWidth, LINE));
                double boxHeight = BOX + (deadLetterExchanges.containsKey(edge.to()) ? LINE : 0);
                boolean isNew =
                        bounds.putIfAbsent(new QueueBox(edge.to()), new Rectangle2D(queueLeft, y, boxWidth, boxHeight))
                                == null;
                y += isNew ? boxHeight + GAP : SHARED_LANE;
            }
        }
        if (exchange.edgesOmitted() > 0) {
            bounds.put(new Omitted(exchange.name()), new Rectangle2D(left, y + 2, laneWidth, LINE));
            y += SHARED_LANE;
        }
        return y;
    }

    private List<Point2D> pathOf(EdgeId edge) {
        double right = GUTTER + boxWidth;
        if (edge.kind().equals(ExchangeEdge.DEAD_LETTER)) {
            double bottom = at(new QueueBox(edge.from())).getMaxY();
            double end = at(new ExchangeBox(edge.to())).getMinY() + BOX - 9;
            double between = bottom + GAP / 2;
            return points(
                    queueLeft + 16, bottom, queueLeft + 16, between, right + 15, between, right + 15, end, right, end);
        }
        Rectangle2D source = at(new ExchangeBox(edge.from()));
        if (!edge.kind().equals(ExchangeEdge.TO_QUEUE)) {
            double caption = at(new Target(edge)).getMinY() + LINE / 2;
            double end = at(new ExchangeBox(edge.to())).getMinY() + BOX / 2;
            double track = GUTTER - 14 - trackOf(edge.to());
            return points(GUTTER + 12, source.getMaxY(), GUTTER + 12, caption, track, caption, track, end, GUTTER, end);
        }
        double start = source.getMinY() + BOX / 2;
        double lane = at(new Condition(edge)).getMinY() - 2 + BOX / 2;
        double end = at(new QueueBox(edge.to())).getMinY() + BOX / 2;
        List<Point2D> path = new ArrayList<>(points(right, start));
        if (lane != start) {
            path.addAll(points(right + 26, start, right + 26, lane));
        }
        if (lane != end) {
            double track = queueLeft - 14 - trackOf(edge.to());
            end += 12;
            path.addAll(points(track, lane, track, end));
        }
        path.add(new Point2D(queueLeft, end));
        return path;
    }

    private static double trackOf(String destination) {
        return TRACK * Math.floorMod(destination.hashCode(), TRACKS);
    }

    private Rectangle2D at(Element element) {
        return Objects.requireNonNull(bounds.get(element));
    }

    private static List<Point2D> points(double... coordinates) {
        return IntStream.range(0, coordinates.length / 2)
                .mapToObj(i -> new Point2D(coordinates[2 * i], coordinates[2 * i + 1]))
                .toList();
    }
}
