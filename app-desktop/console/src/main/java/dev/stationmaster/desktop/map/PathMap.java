package dev.stationmaster.desktop.map;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Flow;
import java.time.Clock;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The stations in which an ID was found, on the system map. A line is solid only where a producer or a delivery was
/// recorded; other connections between the stations are dashed.
public final class PathMap {
    /// @param groups those that received the message
    /// @param producers the recorded names of its producers
    public record Stop(String station, List<String> groups, List<String> producers) {}

    private final SystemMapModel model;
    private final MapDiagram diagram;
    private final Node node;
    private final LayoutMemory memory = new LayoutMemory();
    private List<Stop> stops = List.of();

    public PathMap(Desk desk, Lifetime life, Clock clock) {
        model = new SystemMapModel(desk.session()::link, desk.runner(), clock);
        diagram = new MapDiagram(desk, life);
        diagram.node().setMinHeight(100);
        diagram.node().setPrefHeight(150);
        Label legend = Labels.text(t("system.path.legend"), "key-value");
        VBox.setMargin(legend, new Insets(0, 13, 6, 13));
        VBox.setVgrow(diagram.node(), Priority.ALWAYS);
        node = new StatePane<>(life, new VBox(diagram.node(), legend), model, Map.of());
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::draw));
    }

    public Node node() {
        return node;
    }

    /// @param next the oldest first
    public void show(List<Stop> next) {
        if (!next.equals(stops) || model.state().best().isEmpty()) {
            stops = List.copyOf(next);
            model.state().best().ifPresent(this::draw);
            model.refresh();
        }
    }

    private void draw(SystemMapView map) {
        Map<String, String> captions = new HashMap<>();
        stops.forEach(stop ->
                captions.putIfAbsent(SystemMapView.stationId(stop.station()), t("system.step", captions.size() + 1)));
        Set<String> stations = captions.keySet();
        Set<Flow> recorded = recordedFlows(map, stops);
        Set<String> onPath = new HashSet<>(stations);
        recorded.forEach(flow -> Collections.addAll(onPath, flow.from(), flow.to()));

        Set<String> ends =
                MapSelection.ids(map.vertices(), vertex -> !vertex.kind().equals(SystemMapView.EXCHANGE));
        Set<Flow> drawn = MapSelection.walk(map.flows(), stations, ends, Flow::to, Flow::from);
        drawn.retainAll(MapSelection.walk(map.flows(), onPath, ends, Flow::from, Flow::to));
        map.flows().stream()
                .filter(flow -> stations.contains(flow.from()) && !flow.group().isEmpty())
                .forEach(drawn::add);
        diagram.show(MapSelection.withFlows(map, drawn, onPath), memory, new MapDiagram.Highlight(recorded, captions));
    }

    static Set<Flow> recordedFlows(SystemMapView map, List<Stop> stops) {
        Set<Flow> recorded = new HashSet<>();
        for (Stop stop : new HashSet<>(stops)) {
            String station = SystemMapView.stationId(stop.station());
            Set<String> producers = MapSelection.ids(
                    map.vertices(),
                    vertex -> MapSelection.isClient(vertex)
                            && stop.producers().stream()
                                    .anyMatch(name -> name.equalsIgnoreCase(vertex.label())
                                            || GroupLabel.isOfClient(name, vertex.label())));
            for (Flow flow : map.flows()) {
                boolean isDelivery =
                        flow.from().equals(station) && stop.groups().contains(flow.group());
                if (isDelivery || (flow.to().equals(station) && producers.contains(flow.from()))) {
                    recorded.add(flow);
                }
            }
        }
        return recorded;
    }
}
