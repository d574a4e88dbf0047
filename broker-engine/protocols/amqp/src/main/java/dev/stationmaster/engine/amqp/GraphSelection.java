package dev.stationmaster.engine.amqp;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects the part of a virtual host that a query asks for. Within the limit, exchanges that dropped messages come
/// first, each exchange gets an equal share of the edges, and of those the active ones come first. Confined to one
/// request.
final class GraphSelection {
    private final Topology topology;
    private final VisibleTopology visible;
    private final String defaultExchange;
    private final @Nullable String focus;
    private final List<String> words;
    private final int limit;

    /// @param focus the qualified name of the query's exchange
    GraphSelection(Topology topology, VisibleTopology visible, @Nullable String focus, String filter, int limit) {
        this.topology = topology;
        this.visible = visible;
        this.defaultExchange = visible.host().qualify("");
        this.focus = focus;
        this.words = Stream.of(filter.toLowerCase(Locale.ROOT).split("\\s+"))
                .filter(word -> !word.isEmpty())
                .toList();
        this.limit = limit;
    }

    VisibleTopology.Part select() {
        Map<RouteEdge, List<Binding>> all = visibleEdges();
        Map<String, Integer> edgeCounts = new HashMap<>();
        Map<String, List<RouteEdge>> matching = new HashMap<>();
        Set<String> queues = new HashSet<>();
        all.forEach((edge, bindings) -> {
            edgeCounts.merge(edge.from(), 1, Integer::sum);
            if (touchesFocus(edge) && (words.isEmpty() || matches(textOf(edge, bindings)))) {
                matching.computeIfAbsent(edge.from(), _ -> new ArrayList<>()).add(edge);
                if (edge.leadsToQueue()) {
                    queues.add(edge.to());
                }
            }
        });
        (focus == null ? visibleExchanges().filter(name -> matches(textOf(name))) : Stream.of(focus))
                .forEach(name -> matching.putIfAbsent(name, new ArrayList<>()));
        List<String> exchanges = matching.keySet().stream()
                .sorted(Comparator.comparing((String name) -> !name.equals(focus))
                        .thenComparing(name -> !visible.hasDropped(name))
                        .thenComparing(name -> !edgeCounts.containsKey(name))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(limit)
                .toList();
        Map<RouteEdge, List<Binding>> selected = new LinkedHashMap<>();
        share(exchanges.stream()
                        .map(name -> matching.getOrDefault(name, List.of()))
                        .toList())
                .stream()
                .sorted(Comparator.comparing(RouteEdge::from)
                        .thenComparing(RouteEdge::to)
                        .thenComparing(RouteEdge::kind))
                .forEach(edge -> selected.put(edge, all.getOrDefault(edge, List.of())));
        return new VisibleTopology.Part(exchanges, selected, edgeCounts, matching.keySet(), queues);
    }

    /// Takes one edge of each exchange in turn.
    private List<RouteEdge> share(List<List<RouteEdge>> byExchange) {
        Comparator<RouteEdge> activeFirst = Comparator.comparing(
                        (RouteEdge edge) -> !visible.activeEdges().contains(edge))
                .thenComparing(RouteEdge::leadsToQueue)
                .thenComparing(RouteEdge::to);
        ArrayDeque<Iterator<RouteEdge>> turns = new ArrayDeque<>();
        byExchange.forEach(
                edges -> turns.add(edges.stream().sorted(activeFirst).toList().iterator()));
        List<RouteEdge> taken = new ArrayList<>();
        while (taken.size() < limit && !turns.isEmpty()) {
            Iterator<RouteEdge> next = turns.remove();
            if (next.hasNext()) {
                taken.add(next.next());
                turns.add(next);
            }
        }
        return taken;
    }

    private Stream<String> visibleExchanges() {
        return Stream.of(
                        Stream.of(defaultExchange),
                        Exchange.PREDECLARED.keySet().stream().map(visible.host()::qualify),
                        topology.exchanges().stream().map(Exchange::name).filter(this::isInHost),
                        visible.countedExchanges().stream().filter(visible::isDeletedWithDrops))
                .flatMap(names -> names)
                .filter(visible::maySee);
    }

    /// The default exchange reaches every queue. Unless it is asked for, it has edges only to the queues that it
    /// has lately routed to or that have no other.
    private Map<RouteEdge, List<Binding>> visibleEdges() {
        Map<RouteEdge, List<Binding>> edges = topology.bindings().stream()
                .filter(binding -> isInHost(binding.source()))
                .collect(Collectors.groupingBy(RouteEdge::of, HashMap::new, Collectors.toList()));
        for (Exchange exchange : topology.exchanges()) {
            exchange.alternate()
                    .filter(this::isInHost)
                    .ifPresent(alternate -> edges.put(RouteEdge.ofAlternate(exchange, alternate), List.of()));
        }
        edges.keySet().removeIf(edge -> !visible.maySee(edge));
        Set<String> bound = defaultExchange.equals(focus)
                ? Set.of()
                : edges.keySet().stream()
                        .filter(RouteEdge::leadsToQueue)
                        .map(RouteEdge::to)
                        .collect(Collectors.toSet());
        Stream.concat(
                        topology.queues().stream()
                                .map(Queue::name)
                                .filter(name -> isInHost(name) && !bound.contains(name))
                                .map(name -> RouteEdge.ofDefault(defaultExchange, name)),
                        visible.activeEdges().stream()
                                .filter(edge -> edge.from().equals(defaultExchange)))
                .filter(visible::maySee)
                .forEach(edge -> edges.put(edge, List.of()));
        return edges;
    }

    private boolean isInHost(String name) {
        return VirtualHost.of(name).equals(visible.host());
    }

    private boolean touchesFocus(RouteEdge edge) {
        return focus == null
                || edge.from().equals(focus)
                || nextExchange(edge).filter(focus::equals).isPresent();
    }

    /// The edge's destination, or the dead-letter exchange of that queue.
    private Optional<String> nextExchange(RouteEdge edge) {
        return edge.leadsToQueue()
                ? visible.queue(edge.to()).flatMap(visible::deadLetterEdge).map(RouteEdge::to)
                : Optional.of(edge.to());
    }

    private String textOf(RouteEdge edge, List<Binding> bindings) {
        return String.join(
                " ",
                textOf(edge.from()),
                VirtualHost.localName(edge.to()),
                nextExchange(edge).map(GraphSelection::textOf).orElse(""),
                visible.keysOf(bindings).collect(Collectors.joining(" ")));
    }

    private static String textOf(String exchange) {
        return VirtualHost.localName(VisibleTopology.named(exchange));
    }

    private boolean matches(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return words.stream().allMatch(lower::contains);
    }
}
