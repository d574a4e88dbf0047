package dev.stationmaster.desktop.map;

import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A part of the system map. Immutable.
///
/// @param selected the IDs of the vertices that were asked for; the others are their neighbors
/// @param isMapComplete false if a client that was not seen may still be connected
public record MapSelection(List<Vertex> vertices, List<Flow> flows, Set<String> selected, boolean isMapComplete) {
    /// @param focus the ID of a vertex or a [Fold]; `""` for all
    /// @param filter part of a name, which is searched in the whole map; `""` for none
    public static MapSelection of(SystemMapView map, String focus, String filter) {
        if (!filter.isBlank()) {
            String text = filter.strip().toLowerCase(Locale.ROOT);
            return around(map, vertex -> vertex.label().toLowerCase(Locale.ROOT).contains(text));
        }
        if (focus.isEmpty()) {
            return new MapSelection(
                    map.vertices(), map.flows(), Set.of(), map.gaps().isEmpty());
        }
        return around(
                map,
                Fold.parse(focus)
                        .<Predicate<Vertex>>map(fold -> fold::contains)
                        .orElse(vertex -> vertex.id().equals(focus)));
    }

    /// The matching vertices, and in both directions everything up to the next client.
    private static MapSelection around(SystemMapView map, Predicate<Vertex> matches) {
        Set<String> selected = ids(map.vertices(), matches);
        Set<String> clients = ids(map.vertices(), MapSelection::isClient);
        Set<Flow> flows = walk(map.flows(), selected, clients, Flow::from, Flow::to);
        flows.addAll(walk(map.flows(), selected, clients, Flow::to, Flow::from));
        return withFlows(map, flows, selected);
    }

    static MapSelection withFlows(SystemMapView map, Set<Flow> flows, Set<String> selected) {
        Set<String> shown = new HashSet<>(selected);
        flows.forEach(flow -> Collections.addAll(shown, flow.from(), flow.to()));
        return new MapSelection(
                map.vertices().stream()
                        .filter(vertex -> shown.contains(vertex.id()))
                        .toList(),
                map.flows().stream().filter(flows::contains).toList(),
                selected,
                map.gaps().isEmpty());
    }

    /// The names of the clients whose messages can reach the selected vertices.
    public List<String> senders() {
        return clients(Flow::to, Flow::from);
    }

    /// The names of the clients that messages of the selected vertices can reach.
    public List<String> receivers() {
        return clients(Flow::from, Flow::to);
    }

    private List<String> clients(Function<Flow, String> near, Function<Flow, String> far) {
        Set<String> reached = walk(flows, selected, ids(vertices, MapSelection::isClient), near, far).stream()
                .map(far)
                .collect(Collectors.toSet());
        return vertices.stream()
                .filter(vertex -> isClient(vertex) && reached.contains(vertex.id()))
                .map(Vertex::label)
                .distinct()
                .sorted()
                .toList();
    }

    /// The flows that are reachable from `starts` without passing through one of `ends`.
    static Set<Flow> walk(
            List<Flow> flows,
            Set<String> starts,
            Set<String> ends,
            Function<Flow, String> near,
            Function<Flow, String> far) {
        Map<String, List<Flow>> adjacent = flows.stream().collect(Collectors.groupingBy(near));
        Set<Flow> reached = new HashSet<>();
        Set<String> visited = new HashSet<>(starts);
        Deque<String> pending = new ArrayDeque<>(starts);
        while (!pending.isEmpty()) {
            for (Flow flow : adjacent.getOrDefault(pending.remove(), List.of())) {
                reached.add(flow);
                String next = far.apply(flow);
                if (!ends.contains(next) && visited.add(next)) {
                    pending.add(next);
                }
            }
        }
        return reached;
    }

    static Set<String> ids(List<Vertex> vertices, Predicate<Vertex> matches) {
        return vertices.stream().filter(matches).map(Vertex::id).collect(Collectors.toSet());
    }

    static boolean isClient(Vertex vertex) {
        return !vertex.kind().equals(SystemMapView.STATION) && !vertex.kind().equals(SystemMapView.EXCHANGE);
    }
}
