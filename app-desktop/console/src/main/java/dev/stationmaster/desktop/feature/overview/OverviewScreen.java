package dev.stationmaster.desktop.feature.overview;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.BoxDiagram;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.map.Fold;
import dev.stationmaster.desktop.map.LayoutMemory;
import dev.stationmaster.desktop.map.MapDiagram;
import dev.stationmaster.desktop.map.MapSelection;
import dev.stationmaster.desktop.map.SystemMapModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.AttentionModel;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The home screen: the whole system as a map, or the part of it around one service, prefix or filter.
public final class OverviewScreen extends ModelScreen<SystemMapModel> {
    private static final int NAMES_MAX = 8;

    /// What other features contribute.
    ///
    /// @param banner the problems that need attention
    /// @param empty shown in place of an empty map
    /// @param actions for the keyboard and the palette
    public record Parts(
            Node banner, AttentionModel attention, List<Node> buttons, Node empty, Supplier<List<Deed>> actions) {}

    private final Desk desk;
    private final String focus;
    private final Parts parts;
    private final LayoutMemory unfilteredLayout;
    private final MapDiagram diagram;
    private final PageHead head;
    private final Card card;
    private final TextField filter = Labels.filterField("system-filter", t("system.filter"), 220);
    private final Label summary = Labels.text("", "key-value");
    private final Label gaps = Labels.paragraph("", "strip", "strip-warn", "strip-text");
    private final Label neighbors = Labels.paragraph("", "card-body");
    private final Button connections =
            Labels.button("system-connections", t("system.connections"), this::openConnections);

    private final Button forget = Labels.button("act-map-forget", t("system.forget"), this::forget, "link", "quiet");

    private LayoutMemory filteredLayout = new LayoutMemory();

    /// @param wholeLayout of the map without a focus
    public OverviewScreen(
            Desk desk, Lifetime life, Place.Overview place, Clock clock, LayoutMemory wholeLayout, Parts parts) {
        super("overview", new SystemMapModel(desk.session()::link, desk.runner(), clock));
        this.desk = desk;
        this.focus = place.focus();
        this.parts = parts;
        unfilteredLayout = focus.isEmpty() ? wholeLayout : new LayoutMemory();
        diagram = new MapDiagram(desk, life);
        head = head();
        card = card();
        gaps.setId("system-gaps");
        gaps.setMaxWidth(Double.MAX_VALUE);

        Stream.of(gaps, forget, neighbors, connections, parts.empty()).forEach(node -> setShown(node, false));
        VBox.setVgrow(card, Priority.ALWAYS);
        VBox.setVgrow(parts.empty(), Priority.ALWAYS);
        StatePane<SystemMapView> states =
                new StatePane<>(life, new VBox(12, gaps, card, parts.empty()), model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        root.getChildren().addAll(head, parts.banner(), states);
        life.follow(filter.textProperty(), _ -> {
            filteredLayout = new LayoutMemory();
            model.state().best().ifPresent(this::show);
        });
        life.follow(
                parts.attention().stateProperty(),
                state -> diagram.setCulprit(state.best()
                        .flatMap(view -> view.items().stream().findFirst())
                        .map(worst -> worst.details().service())
                        .map(AttentionView.Service::name)
                        .orElse("")));
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model, parts.attention());
    }

    @Override
    public List<Deed> deeds() {
        return parts.actions().get();
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }

    private PageHead head() {
        Runnable showAll = () -> desk.navigator().go(Place.Overview.ALL);
        List<PageHead.Crumb> crumbs = new ArrayList<>(List.of(new PageHead.Crumb(t("nav.overview"), showAll)));
        List<Node> actions = new ArrayList<>(List.of(filter));
        if (focus.isEmpty()) {
            actions.addAll(parts.buttons());
        } else {
            crumbs.add(new PageHead.Crumb(Fold.parse(focus).map(Fold::label).orElse(t("system.selection")), () -> {}));
            actions.addAll(List.of(connections, Labels.button("system-all", t("system.all"), showAll)));
        }
        PageHead created = new PageHead(crumbs.getLast().text(), crumbs);
        created.actions(actions.toArray(Node[]::new));
        return created;
    }

    private Card card() {
        BoxDiagram view = diagram.node();
        view.setMinHeight(140);
        view.setPrefHeight(200);
        summary.setId("system-summary");
        neighbors.setId("system-neighbors");
        Button rearrange =
                Labels.button("system-rearrange", t("system.rearrange"), diagram::rearrange, "link", "quiet");
        ToggleButton table = view.tableToggle("system-table");
        table.setContentDisplay(ContentDisplay.LEFT);
        Stream.of(forget, rearrange, table).forEach(control -> control.setMinWidth(Region.USE_PREF_SIZE));
        HBox foot = Labels.row(14, summary, Labels.spring(), forget, rearrange, table);
        foot.getStyleClass().add("table-foot");
        Card created = new Card(neighbors).with(view).live();
        created.getChildren().add(foot);
        return created;
    }

    private void show(SystemMapView map) {
        boolean isEmpty = map.vertices().isEmpty() && map.gaps().isEmpty();
        setShown(parts.empty(), isEmpty);
        setShown(card, !isEmpty);
        filter.setVisible(!isEmpty);
        setText(gaps, String.join(" ", map.gaps()));

        boolean isFiltered = !filter.getText().isBlank();
        MapSelection selection = MapSelection.of(map, focus, filter.getText());
        diagram.show(selection, isFiltered ? filteredLayout : unfilteredLayout);
        boolean hasDashes = selection.flows().stream()
                .anyMatch(flow -> flow.goneSinceMillis() > 0 || flow.kind().equals(SystemMapView.DEAD_LETTER));
        String legend = selection.isMapComplete() ? t("system.legend") : t("system.legend.incomplete");
        summary.setText(summary(selection) + (hasDashes ? " · " + legend : ""));

        Optional<Vertex> focused = focusedVertex();
        focused.ifPresent(vertex -> head.rename(vertex.label()));

        setShown(
                forget,
                desk.session().rights().manages() && map.flows().stream().anyMatch(flow -> flow.goneSinceMillis() > 0));
        setShown(
                connections,
                desk.session().rights().manages()
                        && focused.filter(vertex -> vertex.instances() > 0).isPresent());
        if (selection.vertices().isEmpty() && !map.vertices().isEmpty()) {
            setText(
                    neighbors,
                    isFiltered ? t("system.unmatched", filter.getText().strip()) : t("system.focus.gone"));
        } else {
            setText(
                    neighbors,
                    focused.isEmpty() || isFiltered
                            ? ""
                            : (names("system.senders", selection.senders()) + " "
                                            + names("system.receivers", selection.receivers()))
                                    .strip());
        }
    }

    private void forget() {
        model.forgetGone(() -> desk.notices().done(t("system.forgotten")), desk.notices()::failed);
    }

    private Optional<Vertex> focusedVertex() {
        return model.state().best().stream()
                .flatMap(map -> map.vertices().stream())
                .filter(vertex -> vertex.id().equals(focus))
                .findFirst();
    }

    private void openConnections() {
        focusedVertex().ifPresent(vertex -> desk.navigator().go(new Place.Connections(vertex.name())));
    }

    private static String summary(MapSelection selection) {
        Map<String, Long> counts =
                selection.vertices().stream().collect(Collectors.groupingBy(Vertex::kind, Collectors.counting()));
        return Stream.of(SystemMapView.SERVICE, SystemMapView.EXCHANGE, SystemMapView.STATION)
                .filter(counts::containsKey)
                .map(kind -> t("system.count." + kind, Figures.count(counts.get(kind)), counts.getOrDefault(kind, 0L)))
                .collect(Collectors.joining(" · "));
    }

    private static String names(String key, List<String> names) {
        String first = names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "));
        return names.isEmpty()
                ? ""
                : t(key, names.size() > NAMES_MAX ? t("state.partial.more", first, names.size() - NAMES_MAX) : first);
    }

    private static void setText(Label label, String text) {
        label.setText(VisibleText.line(text));
        setShown(label, !text.isEmpty());
    }

    private static void setShown(Node node, boolean isShown) {
        node.setVisible(isShown);
        node.setManaged(isShown);
    }
}
