package dev.stationmaster.desktop.map;

import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.MapProblem;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The boxes and lines that are drawn for a selection, folded until they are few enough to read. Immutable.
record MapGraph(List<Box> boxes, List<Line> lines) {
    static final int BOXES_MAX = 48;
    static final int LINES_MAX = 96;

    /// The boxes of each kind, tried in this order.
    private static final List<Integer> KIND_LIMITS = List.of(BOXES_MAX, 36, 24, 12, 6, 4);

    /// One vertex, or those of a fold.
    ///
    /// @param focus the ID of the vertex or the fold
    record Box(String focus, String label, List<Vertex> members, boolean isSelected) {
        /// Selected vertices and their neighbors are folded separately, possibly by the same prefix.
        String id() {
            return isFolded() && isSelected ? "selected " + focus : focus;
        }

        boolean isFolded() {
            return members.size() > 1;
        }

        String kind() {
            return members.getFirst().kind();
        }

        boolean isGone() {
            return members.stream().allMatch(vertex -> vertex.goneSinceMillis() > 0);
        }

        @Nullable
        Long deadLetters() {
            return total(members, Vertex::deadLetters, Long::sum);
        }

        List<MapProblem> problems() {
            return members.stream()
                    .flatMap(vertex -> vertex.problems().stream())
                    .distinct()
                    .toList();
        }
    }

    record LineId(String from, String to, String kind) {
        boolean touches(String box) {
            return from.equals(box) || to.equals(box);
        }
    }

    /// The flows of one kind between two boxes.
    record Line(LineId id, List<Flow> flows) {
        boolean isGone() {
            return flows.stream().allMatch(flow -> flow.goneSinceMillis() > 0);
        }

        @Nullable
        Double rate() {
            return total(
                    flows.stream().filter(flow -> flow.goneSinceMillis() == 0).toList(), Flow::rate, Double::sum);
        }

        /// One flow for each consumer group, which several services may share.
        List<Flow> groups() {
            Set<List<String>> seen = new HashSet<>();
            return flows.stream()
                    .filter(flow -> !flow.group().isEmpty() && seen.add(List.of(flow.from(), flow.group())))
                    .toList();
        }

        @Nullable
        Long lag() {
            return total(groups(), Flow::lag, Long::sum);
        }

        List<MapProblem> problems() {
            return flows.stream()
                    .flatMap(flow -> flow.problems().stream())
                    .distinct()
                    .toList();
        }
    }

    Box box(String id) {
        return boxes.stream().filter(box -> box.id().equals(id)).findFirst().orElseThrow();
    }

    static MapGraph of(MapSelection selection) {
        Iterator<Integer> limits = KIND_LIMITS.iterator();
        MapGraph graph;
        do {
            graph = fold(selection, limits.next());
        } while (limits.hasNext() && (graph.boxes.size() > BOXES_MAX || graph.lines.size() > LINES_MAX));
        return graph;
    }

    private static MapGraph fold(MapSelection selection, int kindLimit) {
        Predicate<Vertex> isSelected = vertex -> selection.selected().contains(vertex.id());
        List<Box> boxes = selection.vertices().stream()
                .collect(Collectors.groupingBy(vertex -> Map.entry(vertex.kind(), isSelected.test(vertex))))
                .values()
                .stream()
                .flatMap(alike -> toBoxes(alike, kindLimit, isSelected.test(alike.getFirst())))
                .sorted(Comparator.comparing(Box::label).thenComparing(Box::id))
                .toList();
        Map<String, String> boxIds = new HashMap<>();
        boxes.forEach(box -> box.members().forEach(vertex -> boxIds.put(vertex.id(), box.id())));
        Map<LineId, List<Flow>> merged = new TreeMap<>(
                Comparator.comparing(LineId::from).thenComparing(LineId::to).thenComparing(LineId::kind));
        for (Flow flow : selection.flows()) {
            String from = boxIds.get(flow.from());
            String to = boxIds.get(flow.to());
            if (from != null && to != null) {
                merged.computeIfAbsent(new LineId(from, to, flow.kind()), _ -> new ArrayList<>())
                        .add(flow);
            }
        }
        return new MapGraph(
                boxes,
                merged.entrySet().stream()
                        .map(line -> new Line(line.getKey(), line.getValue()))
                        .toList());
    }

    private static Stream<Box> toBoxes(List<Vertex> vertices, int limit, boolean isSelected) {
        if (vertices.size() <= limit) {
            return vertices.stream().map(vertex -> new Box(vertex.id(), vertex.label(), List.of(vertex), isSelected));
        }
        return Fold.divide(vertices, limit).entrySet().stream()
                .flatMap(fold -> fold.getValue().size() == 1
                        ? toBoxes(fold.getValue(), limit, isSelected)
                        : Stream.of(new Box(fold.getKey().id(), fold.getKey().label(), fold.getValue(), isSelected)));
    }

    /// Null if there is no term, or one is unknown.
    private static <T, N> @Nullable N total(List<T> items, Function<T, @Nullable N> term, BinaryOperator<N> add) {
        N sum = null;
        for (T item : items) {
            N value = term.apply(item);
            if (value == null) {
                return null;
            }
            sum = sum == null ? value : add.apply(sum, value);
        }
        return sum;
    }
}
