package dev.stationmaster.desktop.feature.exchanges;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.feature.exchanges.ExchangeLayout.EdgeId;
import dev.stationmaster.desktop.i18n.ExchangeText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.engine.contract.ExchangeGraph;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeInfo;
import dev.stationmaster.engine.contract.ExchangeGraph.ExchangeTraffic;
import dev.stationmaster.engine.contract.ExchangeMessage;
import dev.stationmaster.engine.contract.ExchangeRoute;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The exchanges, bindings and queues of a virtual host, and the route of a message through them.
public final class ExchangesScreen extends ModelScreen<ExchangesModel> {
    private final Desk desk;
    private final Clock clock;
    private final TextField filter = Labels.filterField("exchanges-filter", t("exchanges.filter"), 240);
    private final ComboBox<String> vhost = new ComboBox<>();
    private final Label summary = Labels.text("", "key-value");
    private final ObjectProperty<@Nullable Deed> send = new SimpleObjectProperty<>();
    private final RouteBar bar;
    private final ExchangeDiagram diagram;
    private final ExchangeSendDialog sendDialog;

    public ExchangesScreen(Desk desk, Lifetime life, ExchangesModel model, Clock clock) {
        super("exchanges", model);
        this.desk = desk;
        this.clock = clock;
        bar = new RouteBar(life, this::onRouteChanged);
        diagram = new ExchangeDiagram(
                life, desk.theme(), bar::choose, station -> desk.navigator().go(new Place.Station(station)));
        sendDialog = new ExchangeSendDialog(desk, model);
        filter.setText(model.place().filter());
        vhost.setId("exchanges-vhost");
        vhost.setAccessibleText(t("exchanges.vhost"));
        vhost.setConverter(Labels.choices(name -> VisibleText.line(t("exchanges.vhost.choice", name))));
        vhost.setPrefWidth(190);
        vhost.setVisible(false);
        vhost.managedProperty().bind(vhost.visibleProperty());

        PageHead head = new PageHead(t("nav.exchanges"), List.of(new PageHead.Crumb(t("nav.exchanges"), () -> {})));
        head.actions(vhost, filter, desk.actions().button(life, Action.EXCHANGE_SEND, send, "main"));
        StatePane<ExchangeGraph> states = new StatePane<>(life, content(), model, offers());
        VBox.setVgrow(states, Priority.ALWAYS);
        root.getChildren().addAll(head, states);

        life.onChange(filter.textProperty(), () -> {
            model.filter(filter.getText());
            desk.navigator().refine(model.place());
        });
        life.follow(vhost.valueProperty(), this::maybeSelect);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::onGraph));
        life.follow(model.route().stateProperty(), _ -> show());
    }

    @Override
    public List<LiveModel<?>> live() {
        return model.route().isTracing() ? List.of(model, model.route()) : List.of(model);
    }

    @Override
    public List<Deed> deeds() {
        return Stream.ofNullable(send.get()).toList();
    }

    @Override
    public void find() {
        filter.requestFocus();
    }

    @Override
    public boolean escape() {
        if (bar.isTracing()) {
            bar.stopTracing();
            return true;
        }
        boolean wasFiltered = filter.getLength() > 0;
        filter.clear();
        return wasFiltered;
    }

    private Node content() {
        summary.setId("exchanges-summary");
        HBox foot = Labels.row(10, summary, Labels.spring(), diagram.node().tableToggle("exchanges-table"));
        foot.getStyleClass().add("table-foot");
        diagram.node().setMinHeight(140);
        diagram.node().setPrefHeight(200);
        Card card = new Card(bar).with(diagram.node());
        card.getChildren().add(foot);
        return card;
    }

    private Map<ViewState.Reason, StatePane.Offer> offers() {
        return Map.of(
                ViewState.Reason.NONE_EXIST,
                new StatePane.Offer(
                        Glyph.EXCHANGES,
                        t("exchanges.none"),
                        t("exchanges.none.detail"),
                        t("station.connect"),
                        () -> desk.navigator().go(new Place.Connect())),
                ViewState.Reason.NONE_MATCH,
                new StatePane.Offer(Glyph.SEARCH, t("exchanges.unmatched"), "", t("stations.clear"), filter::clear));
    }

    private void maybeSelect(@Nullable String name) {
        if (name != null
                && model.state()
                        .best()
                        .filter(graph -> graph.vhost().equals(name))
                        .isEmpty()) {
            model.select(name);
            desk.navigator().refine(model.place());
        }
    }

    private void onGraph(ExchangeGraph graph) {
        List<String> hosts = Stream.concat(graph.vhosts().stream(), Stream.of(graph.vhost()))
                .distinct()
                .toList();
        if (!vhost.getItems().equals(hosts)) {
            vhost.getItems().setAll(hosts);
        }
        vhost.setValue(graph.vhost());
        vhost.setVisible(hosts.size() > 1);
        if (!graph.exchanges().isEmpty()) {
            bar.offer(
                    graph.exchanges().stream().map(ExchangeInfo::name).sorted().toList(), firstChoice(graph));
        }
        updateRoute(graph);
        show();
    }

    /// The one that the filter names, or else the one at the top.
    private String firstChoice(ExchangeGraph graph) {
        return graph.exchanges().stream()
                .map(ExchangeInfo::name)
                .filter(name -> ExchangeText.name(name).equals(filter.getText()))
                .findFirst()
                .or(() -> new ExchangeLayout(ExchangesModel.usedExchanges(graph), graph.edges(), 0).first())
                .orElse(graph.exchanges().getFirst().name());
    }

    private void onRouteChanged() {
        model.state().best().ifPresent(this::updateRoute);
        show();
        bar.exchange().ifPresent(diagram::reveal);
    }

    private void updateRoute(ExchangeGraph graph) {
        Optional<ExchangeInfo> chosen = bar.exchange().flatMap(graph::exchange);
        Optional<ExchangeMessage> message = chosen.map(exchange -> ExchangeMessage.of(
                graph.vhost(),
                ExchangeText.name(exchange.name()),
                bar.key(),
                bar.headers().values()));
        message.filter(_ -> bar.isTracing() && bar.headers().problem().isEmpty())
                .ifPresentOrElse(model.route()::trace, model.route()::stop);
        send.set(message.map(draft -> sendDialog.action(draft).unless(refusal(chosen.orElseThrow())))
                .orElse(null));
    }

    private static String refusal(ExchangeInfo exchange) {
        if (exchange.type().equals(ExchangeInfo.MISSING)) {
            return t("exchanges.send.missing", exchange.name());
        }
        return exchange.internal() ? t("exchanges.send.internal", exchange.name()) : "";
    }

    private void show() {
        ExchangeGraph graph = model.state().best().orElse(null);
        if (graph == null) {
            return;
        }
        String chosen = bar.exchange().orElse("");
        Optional<ExchangeRoute> route = model.route().current();
        Optional<Set<EdgeId>> taken = route.map(found -> edgeIds(found.graph()));
        if (taken.isPresent() && !edgeIds(graph).containsAll(taken.get())) {
            ExchangeGraph alone = route.orElseThrow().graph();
            diagram.show(alone, alone.exchanges(), chosen, taken);
            summary.setText(t("exchanges.summary.route"));
        } else {
            List<ExchangeInfo> drawn = drawnExchanges(graph, chosen);
            diagram.show(graph, drawn, chosen, taken);
            summary.setText(summary(graph, drawn.size()));
        }
        showResult(graph, chosen);
    }

    private List<ExchangeInfo> drawnExchanges(ExchangeGraph graph, String chosen) {
        Set<ExchangeInfo> used = Set.copyOf(ExchangesModel.usedExchanges(graph));
        return graph.exchanges().stream()
                .filter(one -> used.contains(one)
                        || one.name().equals(chosen)
                        || !filter.getText().isBlank())
                .toList();
    }

    private static Set<EdgeId> edgeIds(ExchangeGraph graph) {
        return graph.edges().stream().map(EdgeId::of).collect(Collectors.toSet());
    }

    private static String summary(ExchangeGraph graph, int exchanges) {
        int queues = graph.queues().size();
        String drawn = t("exchanges.summary", Figures.count(exchanges), exchanges, Figures.count(queues), queues);
        return graph.exchangesOmitted() + graph.queuesOmitted() == 0
                ? drawn
                : t(
                        "exchanges.summary.omitted",
                        Figures.count(exchanges),
                        Figures.count(exchanges + graph.exchangesOmitted()),
                        Figures.count(queues),
                        Figures.count(queues + graph.queuesOmitted()));
    }

    /// Explains the wildcards if a binding with `*` did not match.
    private static String describe(ExchangeRoute route, ExchangeGraph graph, ExchangeInfo exchange) {
        boolean missesWildcard = exchange.type().equals("topic")
                && graph.edges().stream()
                        .filter(edge -> edge.from().equals(exchange.name())
                                && edge.keys().stream().anyMatch(key -> key.contains("*")))
                        .anyMatch(edge -> route.graph().edges().stream()
                                .noneMatch(taken -> taken.from().equals(edge.from())
                                        && taken.to().equals(edge.to())));
        return missesWildcard ? t("exchanges.route.wildcards", ExchangeText.route(route)) : ExchangeText.route(route);
    }

    private void showResult(ExchangeGraph graph, String chosen) {
        ExchangeInfo exchange = graph.exchange(chosen).orElse(null);
        if (exchange == null) {
            bar.showResult("", false);
        } else if (!bar.isTracing()) {
            ExchangeTraffic traffic = exchange.traffic();
            bar.showResult(
                    traffic == null
                            ? t("exchanges.unroutable.hidden")
                            : ExchangeText.unroutable(
                                    traffic, !graph.silentNodes().isEmpty(), clock.millis()),
                    traffic != null && traffic.dropped() > 0);
        } else if (!bar.headers().problem().isEmpty()) {
            bar.showResult(bar.headers().problem(), true);
        } else {
            switch (model.route().state()) {
                case ViewState.Fresh<ExchangeRoute> fresh ->
                    bar.showResult(
                            describe(fresh.value(), graph, exchange),
                            fresh.value().reachesNothing());
                case ViewState.Failed<ExchangeRoute> failed ->
                    bar.showResult(failed.problem().message(), true);
                case ViewState.Stale<ExchangeRoute> stale ->
                    bar.showResult(stale.problem().message(), true);
                default -> bar.showResult(t("exchanges.route.pending"), false);
            }
        }
    }
}
