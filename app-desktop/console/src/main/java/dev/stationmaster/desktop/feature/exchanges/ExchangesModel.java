package dev.stationmaster.desktop.feature.exchanges;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.ExchangesLink;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeEdge;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeInfo;
import dev.stationmaster.engine.contract.ExchangeMessage;
import dev.stationmaster.engine.contract.ExchangeRoute;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The exchanges of a virtual host that match a filter. The nodes filter, because they return only the first of them.
public final class ExchangesModel extends LiveModel<ExchangeGraph> {
    private final Supplier<ConsoleLink> link;
    private final RouteModel route;

    /// Empty until one is chosen or found to be in use.
    private String vhost;

    private String filter;

    public ExchangesModel(Place.Exchanges place, Supplier<ConsoleLink> link, TaskRunner runner, Clock clock) {
        super(runner, clock);
        this.link = link;
        this.route = new RouteModel(link, runner, clock);
        this.vhost = place.vhost();
        this.filter = place.filter();
    }

    RouteModel route() {
        return route;
    }

    Place.Exchanges place() {
        return new Place.Exchanges(vhost, filter);
    }

    void select(String nextVhost) {
        vhost = nextVhost;
        restart();
    }

    void filter(String text) {
        filter = text;
        askAgain();
    }

    void send(ExchangeMessage message, Consumer<ExchangeRoute> onSent, Consumer<Exception> onFailure) {
        ExchangesLink exchanges = link.get().exchanges();
        once("send to an exchange", _ -> exchanges.send(message), onSent, onFailure);
    }

    /// Those that the broker provides are left out until something uses them.
    static List<ExchangeInfo> usedExchanges(ExchangeGraph graph) {
        Set<String> ends = new HashSet<>();
        for (ExchangeEdge edge : graph.edges()) {
            if (!edge.kind().equals(ExchangeEdge.DEAD_LETTER)) {
                ends.add(edge.from());
            }
            if (!edge.kind().equals(ExchangeEdge.TO_QUEUE)) {
                ends.add(edge.to());
            }
        }
        return graph.exchanges().stream()
                .filter(exchange -> !exchange.builtIn()
                        || ends.contains(exchange.name())
                        || exchange.edgesOmitted() > 0
                        || (exchange.traffic() != null && exchange.traffic().received() > 0))
                .toList();
    }

    @Override
    protected BackgroundTask.Work<ExchangeGraph> request() {
        ExchangesLink exchanges = link.get().exchanges();
        Place.Exchanges asked = place();
        return _ -> asked.vhost().isEmpty()
                ? firstInUse(exchanges, asked.filter())
                : exchanges.graph(asked.vhost(), asked.filter());
    }

    private static ExchangeGraph firstInUse(ExchangesLink exchanges, String filter) {
        ExchangeGraph graph = exchanges.graph(ExchangeGraph.DEFAULT_VHOST, filter);
        return graph.vhosts().stream()
                .filter(other ->
                        !other.equals(graph.vhost()) && usedExchanges(graph).isEmpty())
                .findFirst()
                .map(other -> exchanges.graph(other, filter))
                .orElse(graph);
    }

    @Override
    protected ExchangeGraph received(ExchangeGraph graph) {
        if (!usedExchanges(graph).isEmpty()) {
            vhost = graph.vhost();
        }
        return graph;
    }

    @Override
    protected ViewState.@Nullable Reason emptiness(ExchangeGraph graph) {
        if (!filter.isBlank()) {
            return graph.exchanges().isEmpty() ? ViewState.Reason.NONE_MATCH : null;
        }
        return usedExchanges(graph).isEmpty() && graph.silentNodes().isEmpty() ? ViewState.Reason.NONE_EXIST : null;
    }

    @Override
    protected List<String> missing(ExchangeGraph graph) {
        return graph.silentNodes().stream().map(node -> "node " + node).toList();
    }
}
