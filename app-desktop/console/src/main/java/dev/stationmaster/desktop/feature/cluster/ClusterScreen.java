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
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.control.WrappedColumn;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink.NodeAction;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.ClusterPageExtension;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.desktop.shell.ShellModel;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.EventView;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.geometry.Insets;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;
import org.jspecify.annotations.Nullable;

/// The cluster: a sentence on how it stands, its nodes and services, the copies of every partition, what happened.
public final class ClusterScreen implements Screen {
    /// What helps a newcomer.
    ///
    /// @param sendFirst sends a message and shows it
    public record Beginning(FirstStepsModel steps, SampleModel sample, Runnable sendFirst) {}

    private record Banner(ClusterModel.Sentence sentence, RecoveryButtons remedies, boolean affectsPartitions) {}

    private static final int ASKING_BEATS = 5;
    private static final double SERVICES_ROOM = 240;
    private static final double TIME_WIDTH = 86;

    private final Desk desk;
    private final ClusterModel model;
    private final Clock clock;
    private final PageHead head;
    private final Label facts = Labels.text("", "key-value");
    private final VBox banner = new VBox();
    private final UpgradeModel upgrade;
    private final ClusterToolbar toolbar;
    private final List<ClusterPageExtension> extensions;
    private final Beginning beginning;
    private final FirstSteps steps;
    private final NodeLine line;
    private final FlowPane services = new FlowPane(24, 7);
    private final BorderPane nodesBody = new BorderPane();
    private final PartitionGrid grid;
    private final Drawing headDrawing = new Drawing();
    private final Drawing servicesDrawing = new Drawing();
    private final TableView<EventView> events = Tables.table("cluster-events");
    private final PlainScroll page;
    private final VBox root;
    private @Nullable Banner shown;
    private int beats;

    public ClusterScreen(
            Desk desk,
            Lifetime life,
            ClusterModel model,
            UpgradeModel upgrade,
            Beginning beginning,
            Clock clock,
            Runnable stopCluster,
            Runnable newStation,
            List<ClusterPageExtension> extensions) {
        this.desk = desk;
        this.model = model;
        this.upgrade = upgrade;
        this.beginning = beginning;
        this.clock = clock;
        line = new NodeLine(this::act, desk.actions().isOpen(Action.NODE_STOP), new LogLinks(desk));
        head = new PageHead(t("cluster.title"), List.of(new PageHead.Crumb(t("nav.cluster"), () -> {})));
        this.extensions = extensions;
        toolbar = new ClusterToolbar(desk, upgrade, beginning.sample(), stopCluster, newStation, extensions);
        head.actions(toolbar.buttons());
        steps = FirstSteps.create(desk, life, beginning, this::killOne);
        grid = new PartitionGrid(life, station -> desk.navigator().go(new Place.Station(station)));
        VBox content = new VBox(12, banner, nodes(), lower());
        if (desk.session().local() && desk.actions().isOpen(Action.SAMPLE_START)) {
            content.getChildren().add(1, steps.node());
        }
        extensions.forEach(extension -> content.getChildren().addAll(1, extension.cards()));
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
        nodesBody.setCenter(line);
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
        String trouble = ShellModel.trouble(model.live().state());
        int all = view.nodes().size();
        head.title().setText(desk.session().local() ? t("cluster.title") : t("cluster.title.named", view.name()));
        facts.setText(VisibleText.line(facts(view)));
        String state = ShellModel.health(model.live().state());
        headDrawing.of(List.of(trouble, all, state), () -> head.beside(healthPill(state, trouble, all), facts));
        boolean current = ShellModel.isCurrent(model.live().state());
        grid.show(view, state.equals("unknown"));
        banner(view);
        steps.show(all);
        line.show(view.nodes(), current, model.busy(), clock.millis());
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

    private static Label healthPill(String state, String trouble, int all) {
        return state.equals("healthy")
                ? Labels.pill(Glyph.DOT, t("cluster.whole", all), "ok")
                : Labels.pill(Glyph.TRIANGLE, trouble, "warn");
    }

    private void banner(ClusterView view) {
        ClusterModel.Sentence sentence = ClusterModel.sentence(view);
        Banner next = new Banner(sentence, RecoveryButtons.of(view), grid.hasProblems());
        if (next.equals(shown)) {
            // One of its buttons may have the focus.
            return;
        }
        shown = next;
        banner.setVisible(!sentence.isEmpty());
        banner.setManaged(!sentence.isEmpty());
        if (sentence.isEmpty()) {
            return;
        }
        banner.setId("quorum-sentence");
        banner.getStyleClass().setAll("banner", "banner-" + sentence.tone());
        Text lead = new Text(sentence.lead() + "  ");
        lead.getStyleClass().add("banner-lead");
        Text rest = new Text(sentence.rest());
        rest.getStyleClass().add("banner-rest");
        HBox actions = Labels.row(12, Labels.spring());
        actions.getChildren().addAll(next.remedies().create(desk, this::act));
        if (next.affectsPartitions()) {
            actions.getChildren()
                    .add(Labels.button(
                            "banner-partitions", t("cluster.filter.show"), this::showAffectedPartitions, "link"));
        }
        TextFlow flow = new TextFlow(lead, rest);
        banner.setAccessibleText(view.sentence());
        banner.getChildren().setAll(flow);
        if (actions.getChildren().size() > 1) {
            banner.getChildren().add(actions);
        }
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
        String connections = model.live().state().best().stream()
                .flatMap(view -> view.nodes().stream())
                .filter(found -> found.id() == node)
                .map(found -> found.connections() == null ? Figures.UNKNOWN : String.valueOf(found.connections()))
                .findFirst()
                .orElse(Figures.UNKNOWN);
        Action known = switch (action) {
            case START -> Action.NODE_START;
            case STOP -> Action.NODE_STOP;
            case KILL -> Action.NODE_KILL;
            case REPLACE -> Action.NODE_REPLACE;
            case RESTART -> Action.NODE_RESTART;
            case STEP_DOWN -> Action.NODE_STEP_DOWN;
        };
        String consequence = switch (action) {
            case START, STEP_DOWN -> "";
            case STOP, KILL, RESTART ->
                NodeOutage.describe(model.live().state(), node) + "\n\n" + known.text(".text", connections);
            case REPLACE -> known.text(".text", connections);
        };
        Deed deed = Deed.of(known, List.of(String.valueOf(node)), () -> model.act(node, action))
                .saying(consequence);
        return action == NodeAction.REPLACE ? deed.previewing(link -> List.of(link.previewReplacement(node))) : deed;
    }
}
