package dev.stationmaster.desktop.map;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.SystemMapView;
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
import java.util.Optional;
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
    static final int BOXES_MAX = 72;
    static final int LINES_MAX = 96;

    /// The boxes of each kind, tried in this order.
    private static final List<Integer> KIND_LIMITS = List.of(BOXES_MAX, 48, 36, 24, 12, 6, 4);

    /// The vertices of each kind that stay out of folds because they have a problem.
    private static final int UNFOLDED_MAX = 12;

    /// One vertex, or those of a fold.
    ///
    /// @param focus the ID of the vertex or the fold
    /// @param unread the groups of its queues that have no consumers
    /// @param isMapComplete as in [MapSelection]
    record Box(
            String focus,
            String label,
            List<Vertex> members,
            boolean isSelected,
            List<Flow> unread,
            boolean isMapComplete) {
        Box onIncompleteMap() {
            return new Box(focus, label, members, isSelected, unread, false);
        }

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

        @Nullable
        Long unreadLag() {
            return total(unread, Flow::lag, Long::sum);
        }

        /// The worst problem of which this service is the cause.
        Optional<MapProblem> fault() {
            return isFolded() || !MapSelection.isClient(members.getFirst())
                    ? Optional.empty()
                    : problems().stream().findFirst();
        }

        private int rank(String culprit) {
            if (fault().isEmpty()) {
                return 2;
            }
            return problems().stream().anyMatch(problem -> problem.service().equals(culprit)) ? 0 : 1;
        }

        List<MapProblem> problems() {
            return Stream.concat(
                            members.stream().map(Vertex::problems),
                            unread.stream().map(Flow::problems))
                    .flatMap(List::stream)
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

    /// The boxes that have a problem, or at which a line with one ends. The services at fault come first.
    ///
    /// @param culprit the service of the worst problem, which is the very first
    List<String> marked(String culprit) {
        return Stream.concat(
                        boxes.stream()
                                .filter(box -> isAlarm(box.problems()))
                                .sorted(Comparator.comparingInt(box -> box.rank(culprit)))
                                .map(Box::id),
                        lines.stream()
                                .filter(line -> isAlarm(line.problems()))
                                .map(line -> line.id().to()))
                .distinct()
                .toList();
    }

    private static boolean isAlarm(List<MapProblem> problems) {
        return problems.stream().anyMatch(problem -> !problem.severity().equals(AttentionView.INFO));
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
        Set<String> groups =
                MapSelection.ids(selection.vertices(), vertex -> vertex.kind().equals(SystemMapView.GROUP));
        // Only the group of a queue has no name.
        Map<String, Flow> unread = selection.flows().stream()
                .filter(flow -> groups.contains(flow.to()) && flow.groupLabel().isEmpty())
                .collect(Collectors.toMap(Flow::from, flow -> flow, (first, _) -> first));
        Set<String> placeholders = unread.values().stream().map(Flow::to).collect(Collectors.toSet());
        List<Box> boxes = selection.vertices().stream()
                .filter(vertex -> !placeholders.contains(vertex.id()))
                .collect(Collectors.groupingBy(vertex -> Map.entry(vertex.kind(), isSelected.test(vertex))))
                .values()
                .stream()
                .flatMap(alike -> toBoxes(alike, kindLimit, isSelected.test(alike.getFirst()), unread))
                .map(box -> selection.isMapComplete() ? box : box.onIncompleteMap())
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

    private static Stream<Box> toBoxes(List<Vertex> vertices, int limit, boolean isSelected, Map<String, Flow> unread) {
        List<Vertex> single = vertices.size() <= limit
                ? vertices
                : vertices.stream()
                        .filter(vertex -> isAlarm(vertex.problems()))
                        .limit(Math.min(UNFOLDED_MAX, vertices.size() - 2))
                        .toList();
        List<Vertex> rest = new ArrayList<>(vertices);
        rest.removeAll(single);
        Map<Fold, List<Vertex>> folds = rest.isEmpty() ? Map.of() : Fold.divide(rest, limit);
        return Stream.concat(
                single.stream().map(vertex -> toBox(vertex.id(), vertex.label(), List.of(vertex), isSelected, unread)),
                folds.entrySet().stream()
                        .flatMap(fold -> fold.getValue().size() == 1
                                ? toBoxes(fold.getValue(), limit, isSelected, unread)
                                : Stream.of(toBox(
                                        fold.getKey().id(),
                                        fold.getKey().label(),
                                        fold.getValue(),
                                        isSelected,
                                        unread))));
    }

    private static Box toBox(
            String focus, String label, List<Vertex> members, boolean isSelected, Map<String, Flow> unread) {
        List<Flow> flows = members.stream()
                .flatMap(vertex -> Stream.ofNullable(unread.get(vertex.id())))
                .toList();
        return new Box(focus, label, members, isSelected, flows, true);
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
