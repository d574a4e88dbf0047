package dev.stationmaster.desktop.feature.exchanges;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.BoxDiagram;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.feature.exchanges.ExchangeLayout.Condition;
import dev.stationmaster.desktop.feature.exchanges.ExchangeLayout.EdgeId;
import dev.stationmaster.desktop.feature.exchanges.ExchangeLayout.Element;
import dev.stationmaster.desktop.feature.exchanges.ExchangeLayout.ExchangeBox;
import dev.stationmaster.desktop.feature.exchanges.ExchangeLayout.Omitted;
import dev.stationmaster.desktop.feature.exchanges.ExchangeLayout.QueueBox;
import dev.stationmaster.desktop.feature.exchanges.ExchangeLayout.Target;
import dev.stationmaster.desktop.i18n.ExchangeText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeEdge;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeInfo;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeTraffic;
import dev.stationmaster.engine.contract.ExchangeGraph.QueueInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.geometry.Point2D;
import javafx.geometry.Pos;
import javafx.geometry.Rectangle2D;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Draws a graph. Its nodes stay while their figures change, because one may have the focus.
final class ExchangeDiagram {
    private static final PseudoClass CHOSEN = PseudoClass.getPseudoClass("chosen");
    private static final PseudoClass WARNED = PseudoClass.getPseudoClass("warned");
    private static final PseudoClass FADED = PseudoClass.getPseudoClass("faded");
    private static final double RATE_MIN = 0.005;

    private final BoxDiagram view;
    private final Consumer<String> onExchange;
    private final Consumer<String> onStation;
    private final Map<Element, Region> nodes = new HashMap<>();

    /// What one drawing shows.
    private record Content(
            Map<String, ExchangeInfo> exchanges,
            Map<String, QueueInfo> queues,
            Map<EdgeId, ExchangeEdge> edges,
            String chosen,
            Optional<Set<EdgeId>> route,
            String atLeast) {
        boolean isOnRoute(EdgeId edge) {
            return route.filter(taken -> taken.contains(edge)).isPresent();
        }

        boolean isReached(String name, boolean isQueue) {
            return route.orElse(Set.of()).stream()
                    .anyMatch(edge -> edge.to().equals(name) && edge.kind().equals(ExchangeEdge.TO_QUEUE) == isQueue);
        }

        String rate(@Nullable Double perSecond) {
            return t("map.rate", (perSecond == null ? "" : atLeast) + Figures.rate(perSecond));
        }
    }

    /// A text and, at its right, a figure.
    private static final class TextRow extends HBox {
        private final Label text;
        private final Label figure = Labels.text("", "key-value");

        TextRow(String... styles) {
            super(6);
            text = Labels.text("", styles);
            text.setMinWidth(0);
            text.setMaxWidth(Double.MAX_VALUE);
            figure.setMinWidth(USE_PREF_SIZE);
            setHgrow(text, Priority.ALWAYS);
            setAlignment(Pos.CENTER_LEFT);
            getChildren().addAll(text, figure);
        }

        void show(String left, String right) {
            text.setText(VisibleText.line(left));
            figure.setText(right);
            figure.setManaged(!right.isEmpty());
        }
    }

    /// An exchange or a queue.
    private static final class BoxButton extends Button {
        private final TextRow title = new TextRow("strong");
        private final TextRow detail = new TextRow("key-value");
        private final TextRow note;

        BoxButton(String... noteStyles) {
            note = new TextRow(noteStyles);
            note.managedProperty().bind(note.visibleProperty());
            VBox rows = new VBox(title, detail, note);
            rows.setAlignment(Pos.CENTER_LEFT);
            rows.minWidthProperty().bind(widthProperty().subtract(20));
            rows.prefWidthProperty().bind(rows.minWidthProperty());
            rows.maxWidthProperty().bind(rows.minWidthProperty());
            setGraphic(rows);
            getStyleClass().add("diagram-box");
        }

        void show(String name, String tag, String second, String aside, String third) {
            title.show(name, tag);
            detail.show(second, aside);
            note.show(third, "");
            note.setVisible(!third.isEmpty());
            setAccessibleText(Stream.of(name, second, aside, third)
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(", ")));
        }
    }

    /// @param onExchange gets the name of an exchange that was pressed
    /// @param onStation gets the station of a queue that was pressed
    ExchangeDiagram(Lifetime life, Theme theme, Consumer<String> onExchange, Consumer<String> onStation) {
        this.view = new BoxDiagram(life, theme);
        this.onExchange = onExchange;
        this.onStation = onStation;
        view.setId("exchanges-diagram");
    }

    BoxDiagram node() {
        return view;
    }

    /// @param exchanges those of the graph to draw
    /// @param route the edges to highlight; everything else fades
    void show(ExchangeGraph graph, List<ExchangeInfo> exchanges, String chosen, Optional<Set<EdgeId>> route) {
        Content content = new Content(
                exchanges.stream().collect(Collectors.toMap(ExchangeInfo::name, one -> one)),
                graph.queues().stream().collect(Collectors.toMap(QueueInfo::name, one -> one)),
                graph.edges().stream().collect(Collectors.toMap(EdgeId::of, one -> one)),
                chosen,
                route,
                graph.silentNodes().isEmpty() ? "" : "≥ ");
        Set<Element> elements =
                new ExchangeLayout(exchanges, graph.edges(), 0).bounds().keySet();
        nodes.keySet().retainAll(elements);
        elements.forEach(element -> update(element, nodes.computeIfAbsent(element, ExchangeDiagram::create), content));
        view.show(
                width -> arrange(new ExchangeLayout(exchanges, graph.edges(), width), graph.edges(), content),
                ExchangeFacts.summary(graph),
                ExchangeFacts.table(graph, exchanges));
    }

    void reveal(String exchange) {
        Region node = nodes.get(new ExchangeBox(exchange));
        if (node != null) {
            view.reveal(node);
        }
    }

    private static Region create(Element element) {
        Region node = switch (element) {
            case ExchangeBox _ -> new BoxButton("key-value", "tone-text-warn");
            case QueueBox _ -> new BoxButton("key-value");
            case Condition _ -> new TextRow("mono", "muted");
            case Target _ -> new TextRow("key-value");
            case Omitted _ -> new TextRow("key-value", "tone-text-warn");
        };
        if (node instanceof TextRow) {
            node.getStyleClass().add("diagram-caption");
        }
        return node;
    }

    private void update(Element element, Region node, Content content) {
        boolean isOnRoute = switch (element) {
            case ExchangeBox(String name) -> {
                showExchange(
                        (BoxButton) node,
                        Objects.requireNonNull(content.exchanges().get(name)),
                        content);
                yield name.equals(content.chosen()) || content.isReached(name, false);
            }
            case QueueBox(String name) -> {
                showQueue(
                        (BoxButton) node,
                        Objects.requireNonNull(content.queues().get(name)),
                        content);
                yield content.isReached(name, true);
            }
            case Condition(EdgeId id) -> {
                ExchangeEdge edge = Objects.requireNonNull(content.edges().get(id));
                ((TextRow) node).show(ExchangeText.condition(edge), content.rate(edge.perSecond()));
                yield content.isOnRoute(id);
            }
            case Target(EdgeId id) -> {
                ((TextRow) node).show(t("exchanges.edge.to", ExchangeText.name(id.to())), "");
                yield content.isOnRoute(id);
            }
            case Omitted(String name) -> {
                int count =
                        Objects.requireNonNull(content.exchanges().get(name)).edgesOmitted();
                ((TextRow) node).show(t("exchanges.edge.more", Figures.count(count)), "");
                yield false;
            }
        };
        boolean isTracing = content.route().isPresent();
        node.pseudoClassStateChanged(FADED, isTracing && !isOnRoute);
        node.pseudoClassStateChanged(CHOSEN, isTracing ? isOnRoute : element.equals(new ExchangeBox(content.chosen())));
    }

    private void showExchange(BoxButton box, ExchangeInfo exchange, Content content) {
        ExchangeTraffic traffic = exchange.traffic();
        boolean isMissing = exchange.type().equals(ExchangeInfo.MISSING);
        List<String> unroutable = new ArrayList<>();
        if (traffic != null && traffic.dropped() > 0) {
            unroutable.add(t("exchanges.dropped", content.atLeast() + Figures.count(traffic.dropped())));
        }
        if (traffic != null && traffic.returned() > 0) {
            unroutable.add(t("exchanges.returned", content.atLeast() + Figures.count(traffic.returned())));
        }
        box.show(
                ExchangeText.name(exchange.name()),
                "",
                ExchangeText.kind(exchange),
                isMissing ? "" : content.rate(traffic == null ? null : (Double) traffic.perSecond()),
                String.join(" · ", unroutable));
        box.setId("exchange-" + ExchangeText.name(exchange.name()));
        box.pseudoClassStateChanged(WARNED, isMissing || (traffic != null && traffic.dropped() > 0));
        box.setOnAction(_ -> onExchange.accept(exchange.name()));
    }

    private void showQueue(BoxButton box, QueueInfo queue, Content content) {
        String deadLetters = content.edges().values().stream()
                .filter(edge -> edge.kind().equals(ExchangeEdge.DEAD_LETTER)
                        && edge.from().equals(queue.name()))
                .map(edge ->
                        t("exchanges.queue.dead-letters", ExchangeText.condition(edge), ExchangeText.name(edge.to())))
                .findFirst()
                .orElse("");
        box.show(
                queue.name(),
                queue.temporary() ? t("exchanges.temporary") : "",
                t("exchanges.waiting", Figures.count(queue.waiting())),
                t("exchanges.consumers", content.atLeast() + Figures.count(queue.consumers()), queue.consumers()),
                deadLetters);
        box.setId("queue-" + queue.name());
        box.setAccessibleHelp(t("exchanges.queue.help", queue.station(), Figures.count(queue.unacknowledged())));
        box.setOnAction(_ -> onStation.accept(queue.station()));
    }

    private BoxDiagram.Arrangement arrange(ExchangeLayout layout, List<ExchangeEdge> edges, Content content) {
        Map<Region, Rectangle2D> bounds = new LinkedHashMap<>();
        layout.bounds().forEach((element, at) -> bounds.put(nodes.get(element), at));
        List<BoxDiagram.Connector> connectors = edges.stream()
                .map(edge -> connector(edge, layout.path(EdgeId.of(edge)), content))
                .sorted(Comparator.comparing(connector -> connector.color().equals("accent")))
                .toList();
        return new BoxDiagram.Arrangement(layout.height(), bounds, connectors);
    }

    /// Its width follows the rate on a log scale, in steps, so that a rate that wavers causes no redraw.
    private static BoxDiagram.Connector connector(ExchangeEdge edge, List<Point2D> path, Content content) {
        boolean isDashed =
                edge.kind().equals(ExchangeEdge.DEAD_LETTER) || edge.kind().equals(ExchangeEdge.ALTERNATE);
        if (content.route().isPresent()) {
            boolean isTaken = content.isOnRoute(EdgeId.of(edge));
            return new BoxDiagram.Connector(path, isTaken ? "accent" : "border-strong", isTaken ? 3 : 1, isDashed);
        }
        double rate = Objects.requireNonNullElse(edge.perSecond(), 0.0);
        return rate < RATE_MIN
                ? new BoxDiagram.Connector(path, "faint", 1.2, isDashed)
                : new BoxDiagram.Connector(
                        path, "accent", Math.min(5, 1.8 + 0.8 * Math.round(Math.log10(1 + rate))), isDashed);
    }
}
