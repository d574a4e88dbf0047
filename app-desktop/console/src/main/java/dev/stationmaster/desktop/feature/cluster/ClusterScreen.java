package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.SummaryBanner;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.control.WrappedColumn;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.NodeClientsText;
import dev.stationmaster.desktop.i18n.StandardPortsText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink.NodeAction;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.AttentionModel;
import dev.stationmaster.desktop.shell.ClusterPageExtension;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.desktop.shell.ShellModel;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.StandardPorts;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The cluster: a sentence on how it stands, its nodes and services, the copies of every partition, what happened.
public final class ClusterScreen implements Screen {
    /// What helps a newcomer.
    ///
    /// @param sendFirst sends a message and shows it
    public record Beginning(FirstStepsModel steps, SampleModel sample, Runnable sendFirst) {}

    private static final int ASKING_BEATS = 5;
    private static final double SERVICES_ROOM = 240;
    private static final double TIME_WIDTH = 86;

    private final Desk desk;
    private final ClusterModel model;
    private final Clock clock;
    private final PageHead head;
    private final Label facts = Labels.text("", "key-value");
    private final AttentionModel attention;
    private final SummaryBanner summary = new SummaryBanner("cluster-summary");
    private final UpgradeModel upgrade;
    private final ClusterToolbar toolbar;
    private final List<ClusterPageExtension> extensions;
    private final Beginning beginning;
    private final FirstSteps steps;
    private final NodeLine line;
    private final Label standardPorts = Labels.paragraph("", "key-value");
    private final FlowPane services = new FlowPane(24, 7);
    private final BorderPane nodesBody = new BorderPane();
    private final PartitionGrid grid;

    private final Drawing servicesDrawing = new Drawing();
    private final TableView<EventView> events = Tables.table("cluster-events");
    private final PlainScroll page;
    private final VBox root;

    private int beats;

    public ClusterScreen(
            Desk desk,
            Lifetime life,
            ClusterModel model,
            AttentionModel attention,
            UpgradeModel upgrade,
            Beginning beginning,
            Clock clock,
            Runnable stopCluster,
            Runnable newStation,
            List<ClusterPageExtension> extensions) {
        this.desk = desk;
        this.model = model;
        this.attention = attention;
        this.upgrade = upgrade;
        this.beginning = beginning;
        this.clock = clock;
        line = new NodeLine(this::act, desk.actions().isOpen(Action.NODE_STOP), new LogLinks(desk));
        head = new PageHead(t("cluster.title"), List.of(new PageHead.Crumb(t("nav.cluster"), () -> {})));
        this.extensions = extensions;
        toolbar = new ClusterToolbar(desk, upgrade, beginning.sample(), stopCluster, newStation, extensions);
        head.actions(toolbar.buttons());
        head.beside(facts);
        steps = FirstSteps.create(desk, life, beginning, this::killOne);
        grid = new PartitionGrid(life, station -> desk.navigator().go(new Place.Station(station)));
        VBox content = new VBox(12, summary, nodes(), lower());
        if (desk.session().local() && desk.actions().isOpen(Action.SAMPLE_START)) {
            content.getChildren().add(2, steps.node());
        }
        extensions.forEach(extension -> content.getChildren().addAll(2, extension.cards()));
        VBox.setVgrow(content.getChildren().getLast(), Priority.ALWAYS);
        page = new PlainScroll(content);
        page.setFitToHeight(true);
        StatePane<ClusterView> states = new StatePane<>(life, page, model.live(), Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        root = new VBox(12, head, toolbar.upgradeStrip(life));
        extensions.forEach(extension -> root.getChildren().addAll(extension.strips()));
        root.getChildren().add(states);
        root.setId("screen-cluster");
        life.follow(nodesBody.widthProperty(), width -> placeServices());
        life.follow(model.live().stateProperty(), state -> state.best().ifPresent(this::show));
        life.onChange(
                attention.stateProperty(), () -> model.live().state().best().ifPresent(this::showSummary));
        life.onChange(model.busy(), () -> model.live().state().best().ifPresent(this::show));
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public List<Deed> deeds() {
        Stream<Deed> ofNodes = model.live().state().best().stream()
                .flatMap(view -> view.nodes().stream()
                        .flatMap(node -> NodeCard.actions(node, view.nodes().size()).stream()
                                .map(action -> deed(node.id(), action))));
        return Stream.concat(toolbar.commands().stream(), ofNodes).toList();
    }

    @Override
    public void find() {
        page.setVvalue(page.getVmax());
        grid.focusFilter();
    }

    private void showAffectedPartitions() {
        page.setVvalue(page.getVmax());
        grid.showProblems();
    }

    /// The picture of the cluster comes without asking.
    @Override
    public List<LiveModel<?>> live() {
        List<LiveModel<?>> models = new ArrayList<>();
        extensions.forEach(extension -> models.addAll(extension.live()));
        if (beats++ % ASKING_BEATS == 0) {
            models.add(upgrade);
            if (beginning.steps().hasToAsk()) {
                models.add(beginning.steps());
            }
        }
        return models;
    }

    /// One that serves.
    private void killOne() {
        model.live().state().best().stream()
                .flatMap(view -> view.nodes().stream())
                .filter(NodeCard::serves)
                .reduce((former, latter) -> latter)
                .ifPresent(node -> act(node.id(), NodeAction.KILL));
    }

    private Region nodes() {
        services.getStyleClass().add("services");
        services.setMinWidth(150);
        line.setPrefWidth(0);
        standardPorts.setId("cluster-standard-ports");
        standardPorts.visibleProperty().bind(standardPorts.textProperty().isNotEmpty());
        standardPorts.managedProperty().bind(standardPorts.visibleProperty());
        standardPorts.setPrefWidth(0);
        standardPorts.setMaxWidth(Double.MAX_VALUE);
        nodesBody.setCenter(new VBox(8, line, standardPorts));
        nodesBody.setMinWidth(0);
        nodesBody.getStyleClass().add("nodes-body");
        return new Card(nodesBody);
    }

    /// Beside the nodes where there is room, else below them.
    private void placeServices() {
        boolean isBeside = nodesBody.getWidth() >= line.leastWidth() + SERVICES_ROOM;
        if ((isBeside ? nodesBody.getRight() : nodesBody.getBottom()) == null) {
            nodesBody.getChildren().remove(services);
            (isBeside ? nodesBody.rightProperty() : nodesBody.bottomProperty()).set(services);
            BorderPane.setMargin(services, isBeside ? new Insets(0, 0, 0, 24) : new Insets(12, 0, 0, 0));
            services.setPrefWrapLength(isBeside ? 150 : 600);
            services.setHgap(isBeside ? 150 : 24);
        }
    }

    private Region lower() {
        TableColumn<EventView, EventView> time = Tables.text(
                t("cluster.column.time"), TIME_WIDTH, event -> Figures.time(event.atMillis()), "mono", "faint");
        events.getColumns().add(time);
        WrappedColumn.addTo(events, t("cluster.column.event"), 300, StationName::textOf, ClusterScreen::mark);
        events.getStyleClass().add("headless");
        events.setPlaceholder(Labels.text(t("cluster.no.events"), "faint"));
        events.setItems(model.events().filtered(event -> event.about().station() == null));
        Card eventCard = Card.titled(t("cluster.events"), new LogLinks(desk).ofEvents(events))
                .with(events);
        HBox row = new HBox(12, grid.card(), eventCard);
        HBox.setHgrow(grid.card(), Priority.ALWAYS);
        grid.card().setPrefWidth(554);
        eventCard.setPrefWidth(480);
        eventCard.setMinWidth(264);
        grid.card().setMinWidth(436);
        row.setMinHeight(240);
        return row;
    }

    private void show(ClusterView view) {

        int all = view.nodes().size();
        head.title().setText(desk.session().local() ? t("cluster.title") : t("cluster.title.named", view.name()));
        facts.setText(VisibleText.line(facts(view)));
        String state = ShellModel.health(model.live().state());

        boolean current = ShellModel.isCurrent(model.live().state());
        grid.show(view, state.equals("unknown"));
        showSummary(view);
        steps.show(all);
        line.show(view.nodes(), current, model.busy(), clock.millis());
        StandardPorts ports = view.standardPorts();
        List<String> states = view.nodes().stream().map(ClusterView.Node::state).toList();
        standardPorts.setText(current && ports != null && all > 1 ? StandardPortsText.brief(ports, states) : "");
        placeServices();

        servicesDrawing.of(List.of(view.services(), current), () -> services(view, current));
    }

    private static @Nullable Icon mark(EventView event) {
        return switch (event.kind()) {
            case NODE_DOWN, MESSAGES_LOST, QUORUM_LOST -> new Icon(Glyph.CROSS, 11, "tone-bad");
            case NODE_DEGRADED, UNREAD_EXPIRING, UNREAD_REMOVED -> new Icon(Glyph.TRIANGLE, 11, "tone-warn");
            default -> null;
        };
    }

    /// Omits what no node has reported.
    private static String facts(ClusterView view) {
        return Stream.of(
                        t("sync." + view.sync()),
                        view.uptimeMillis() == 0 ? "" : t("cluster.uptime", Figures.span(view.uptimeMillis())),
                        t("cluster.version", view.version()))
                .filter(fact -> !fact.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    private void showSummary(ClusterView view) {
        RecoveryButtons remedies = RecoveryButtons.of(view);
        SummaryBanner.Sentence sentence =
                ClusterModel.sentence(model.live().state(), attention.current().orElse(AttentionView.UNKNOWN));
        summary.show(sentence, List.of(remedies, grid.hasProblems()), () -> {
            if (sentence.tone().equals("plain")) {
                return List.of();
            }
            List<Button> links = new ArrayList<>(remedies.create(desk, this::act));
            if (grid.hasProblems()) {
                links.add(Labels.button(
                        "banner-partitions", t("cluster.filter.show"), this::showAffectedPartitions, "link"));
            }
            return links;
        });
    }

    private void services(ClusterView view, boolean current) {

        services.getChildren().setAll(Labels.text(t("cluster.services"), "caption"));
        for (ClusterView.Service service : view.services()) {
            service(service.name(), current ? service.state() : "unknown");
        }
        services.getChildren()
                .add(Labels.button(
                        "act-connect",
                        t("cluster.ports"),
                        () -> desk.navigator().go(new Place.Connect()),
                        "link"));
    }

    private void service(String name, String state) {
        String tone = state.equals("healthy") ? "ok" : state.equals("down") ? "bad" : "warn";
        Icon icon = new Icon(tone.equals("ok") ? Glyph.DOT : Glyph.TRIANGLE, 12, "tone-" + tone);
        HBox row = Labels.row(8, icon, Labels.text(name, "strong"));
        row.setAccessibleText(name + ", " + state);
        services.getChildren().add(row);
    }

    private void act(int node, NodeAction action) {
        desk.actions().run(deed(node, action));
    }

    private Deed deed(int node, NodeAction action) {

        Action known = switch (action) {
            case START -> Action.NODE_START;
            case STOP -> Action.NODE_STOP;
            case KILL -> Action.NODE_KILL;
            case REPLACE -> Action.NODE_REPLACE;
            case RESTART -> Action.NODE_RESTART;
            case STEP_DOWN -> Action.NODE_STEP_DOWN;
        };
        Deed deed = Deed.of(known, List.of(String.valueOf(node)), () -> model.act(node, action));
        ViewState<ClusterView> state = model.live().state();
        return switch (action) {
            case START, STEP_DOWN -> deed;
            case STOP, KILL, RESTART -> {
                Deed explained =
                        deed.saying(state.best()
                                        .map(view -> NodeClientsText.of(view, node) + "\n\n")
                                        .orElse("") + NodeOutage.describe(state, node) + "\n\n" + known.text(".text"));
                boolean hasStandardPorts = state.best()
                        .filter(view -> NodeClientsText.keepsStandardPortsOpen(view, node))
                        .isPresent();
                // All clients of node 1 use the standard ports.
                yield node == 1 && hasStandardPorts
                        ? explained
                        : explained.previewing(
                                link -> List.of(NodeOutage.strandedClients(link, node, hasStandardPorts)));
            }
            case REPLACE -> deed.saying(known.text(".text")).previewing(link -> List.of(link.previewReplacement(node)));
        };
    }
}
