package dev.stationmaster.desktop.map;

import dev.stationmaster.desktop.map.MapGraph.LineId;
import dev.stationmaster.desktop.map.MapLayout.Shape;
import dev.stationmaster.desktop.map.MapLayout.Track;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.geometry.Dimension2D;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;
import org.eclipse.elk.alg.layered.LayeredLayoutProvider;
import org.eclipse.elk.alg.layered.options.CycleBreakingStrategy;
import org.eclipse.elk.alg.layered.options.LayeredOptions;
import org.eclipse.elk.alg.layered.options.NodePlacementStrategy;
import org.eclipse.elk.alg.layered.options.OrderingStrategy;
import org.eclipse.elk.core.data.LayoutMetaDataService;
import org.eclipse.elk.core.math.ElkPadding;
import org.eclipse.elk.core.math.KVector;
import org.eclipse.elk.core.options.Direction;
import org.eclipse.elk.core.options.EdgeRouting;
import org.eclipse.elk.core.util.ElkUtil;
import org.eclipse.elk.core.util.NullElkProgressMonitor;
import org.eclipse.elk.graph.ElkEdge;
import org.eclipse.elk.graph.ElkLabel;
import org.eclipse.elk.graph.ElkNode;
import org.eclipse.elk.graph.ElkShape;
import org.eclipse.elk.graph.util.ElkGraphUtil;

/// Lays out a map from left to right with Eclipse ELK. Boxes without a line go into rows below it. Thread-safe.
final class LayeredLayout {
    private static final double MARGIN = 12;
    private static final double GAP = 18;
    private static final double ROW_WIDTH_MIN = 820;

    private LayeredLayout() {}

    /// Synchronized because ELK initializes shared state lazily.
    ///
    /// @param latest its boxes keep their order within each column, unless most lines are new
    static synchronized MapLayout of(Shape shape, MapLayout latest) {
        long known = shape.lines().keySet().stream()
                .filter(latest.tracks()::containsKey)
                .count();
        MapLayout previous = known * 2 >= shape.lines().size() ? latest : MapLayout.EMPTY;
        if (shape.lines().isEmpty()) {
            return withUnconnected(new MapLayout(shape, 0, MARGIN, Map.of(), Map.of()));
        }
        ElkNode graph = newGraph();
        if (previous.tracks().isEmpty()) {
            // Alphabetical, where that adds no crossing.
            graph.setProperty(LayeredOptions.CONSIDER_MODEL_ORDER_STRATEGY, OrderingStrategy.PREFER_EDGES);
        }
        Map<String, ElkNode> nodes = new HashMap<>();
        for (String id : connectedBoxes(shape, previous)) {
            ElkNode node = ElkGraphUtil.createNode(graph);
            resize(node, Objects.requireNonNull(shape.boxes().get(id)));
            Rectangle2D before = previous.boxes().get(id);
            if (before != null && previous.tracks().keySet().stream().anyMatch(line -> line.touches(id))) {
                node.setProperty(LayeredOptions.POSITION, new KVector(before.getMinX(), before.getMinY()));
            }
            nodes.put(id, node);
        }
        Map<LineId, ElkEdge> edges = new HashMap<>();
        shape.lines().forEach((line, size) -> {
            ElkEdge edge = ElkGraphUtil.createSimpleEdge(nodes.get(line.from()), nodes.get(line.to()));
            // ELK ignores a label without a text.
            ElkLabel label = ElkGraphUtil.createLabel(line.kind(), edge);
            resize(label, size);
            label.setProperty(LayeredOptions.EDGE_LABELS_INLINE, true);
            edges.put(line, edge);
        });
        new LayeredLayoutProvider().layout(graph, new NullElkProgressMonitor());
        Map<String, Rectangle2D> boxes = new HashMap<>();
        nodes.forEach((id, node) -> boxes.put(id, bounds(node)));
        Map<LineId, Track> tracks = new HashMap<>();
        edges.forEach((line, edge) -> tracks.put(line, track(edge)));
        return withUnconnected(new MapLayout(shape, graph.getWidth(), graph.getHeight(), boxes, tracks));
    }

    private static ElkNode newGraph() {
        // Registers how the default values of options are copied.
        LayoutMetaDataService.initElkReflect();
        ElkNode graph = ElkGraphUtil.createGraph();
        graph.setProperty(LayeredOptions.DIRECTION, Direction.RIGHT)
                .setProperty(LayeredOptions.EDGE_ROUTING, EdgeRouting.ORTHOGONAL)
                .setProperty(LayeredOptions.CYCLE_BREAKING_STRATEGY, CycleBreakingStrategy.DEPTH_FIRST)
                .setProperty(LayeredOptions.NODE_PLACEMENT_STRATEGY, NodePlacementStrategy.NETWORK_SIMPLEX)
                .setProperty(LayeredOptions.CROSSING_MINIMIZATION_SEMI_INTERACTIVE, true)
                // Separate components are packed by size, so they would change places as they grow.
                .setProperty(LayeredOptions.SEPARATE_CONNECTED_COMPONENTS, false)
                .setProperty(LayeredOptions.PADDING, new ElkPadding(MARGIN))
                .setProperty(LayeredOptions.SPACING_NODE_NODE, GAP)
                .setProperty(LayeredOptions.SPACING_EDGE_NODE, 6.0)
                .setProperty(LayeredOptions.SPACING_EDGE_EDGE, 5.0)
                .setProperty(LayeredOptions.SPACING_EDGE_LABEL, 0.0)
                .setProperty(LayeredOptions.SPACING_NODE_NODE_BETWEEN_LAYERS, 5.0)
                .setProperty(LayeredOptions.SPACING_EDGE_NODE_BETWEEN_LAYERS, 8.0)
                .setProperty(LayeredOptions.SPACING_EDGE_EDGE_BETWEEN_LAYERS, 5.0);
        return graph;
    }

    /// A cycle without an entry begins at its first box: the one that was leftmost, or has the most outputs.
    private static List<String> connectedBoxes(Shape shape, MapLayout previous) {
        Map<String, Integer> netInputs = new HashMap<>();
        for (LineId line : shape.lines().keySet()) {
            netInputs.merge(line.from(), -1, Integer::sum);
            netInputs.merge(line.to(), 1, Integer::sum);
        }
        Comparator<String> leftToRight = Comparator.comparingDouble(
                id -> Optional.ofNullable(previous.boxes().get(id))
                        .map(Rectangle2D::getMinX)
                        .orElse(Double.MAX_VALUE));
        return shape.boxes().keySet().stream()
                .filter(netInputs::containsKey)
                .sorted(leftToRight.thenComparingInt(id -> netInputs.getOrDefault(id, 0)))
                .toList();
    }

    private static MapLayout withUnconnected(MapLayout connected) {
        Map<String, Rectangle2D> boxes = new HashMap<>(connected.boxes());
        double width = Math.max(connected.width(), ROW_WIDTH_MIN);
        double height = connected.height();
        double x = MARGIN;
        double y = height;
        for (Map.Entry<String, Dimension2D> box : connected.shape().boxes().entrySet()) {
            if (boxes.containsKey(box.getKey())) {
                continue;
            }
            Dimension2D size = box.getValue();
            if (x + size.getWidth() + MARGIN > width) {
                x = MARGIN;
                y = height;
            }
            boxes.put(box.getKey(), new Rectangle2D(x, y, size.getWidth(), size.getHeight()));
            x += size.getWidth() + GAP;
            height = Math.max(height, y + size.getHeight() + GAP);
        }
        double right =
                boxes.values().stream().mapToDouble(Rectangle2D::getMaxX).max().orElse(0);
        return new MapLayout(
                connected.shape(), Math.max(connected.width(), right + MARGIN), height, boxes, connected.tracks());
    }

    private static Track track(ElkEdge edge) {
        List<Point2D> points = ElkUtil.createVectorChain(edge.getSections().getFirst()).stream()
                .map(point -> new Point2D(Math.rint(point.x), Math.rint(point.y)))
                .distinct()
                .toList();
        return new Track(points, bounds(edge.getLabels().getFirst()));
    }

    private static void resize(ElkShape shape, Dimension2D size) {
        shape.setDimensions(size.getWidth(), size.getHeight());
    }

    private static Rectangle2D bounds(ElkShape shape) {
        return new Rectangle2D(Math.rint(shape.getX()), Math.rint(shape.getY()), shape.getWidth(), shape.getHeight());
    }
}
