package dev.stationmaster.desktop.feature.services;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.CellLinks;
import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.WrappedColumn;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupWords;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.services.Service;
import dev.stationmaster.desktop.services.Service.Link;
import dev.stationmaster.desktop.services.ServiceDirectory;
import dev.stationmaster.desktop.services.ServiceReport;
import dev.stationmaster.desktop.services.ServiceReport.Failure;
import dev.stationmaster.desktop.services.ServiceReport.Instance;
import dev.stationmaster.desktop.services.ServiceText;
import dev.stationmaster.desktop.shell.AttentionModel;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.desktop.shell.ProblemScope;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// One service: its problems with their remedies, and then its instances, inputs, outputs and failures.
public final class ServiceScreen extends ModelScreen<ServiceModel> {
    /// A title, the column headings and two rows.
    private static final double CARD_HEIGHT_MIN = 140;

    private final Desk desk;
    private final AttentionModel attention;
    private final PageHead head;
    private final Drawing headDrawing = new Drawing();
    private final Button onMap = Labels.button("service-on-map", t("service.on-map"), () -> {});
    private final TableView<Instance> instances = Tables.table("service-instances");
    private final TableView<Link> inputs = Tables.table("service-inputs");
    private final TableView<Link> outputs = Tables.table("service-outputs");
    private final TableView<Failure> failures = Tables.table("service-failures");
    private final Label instancesNote = Labels.text("", "key-value");
    private final Label failuresNote = Labels.text("", "key-value");

    /// @param verdict creates the banner with the problems of a scope
    public ServiceScreen(
            Desk desk,
            Lifetime life,
            String name,
            ServiceModel model,
            AttentionModel attention,
            Function<ObservableValue<ProblemScope>, Node> verdict) {
        super("service", model);
        this.desk = desk;
        this.attention = attention;
        head = new PageHead(
                name,
                List.of(
                        new PageHead.Crumb(
                                t("nav.services"), () -> desk.navigator().go(new Place.Services())),
                        new PageHead.Crumb(name, () -> {})));
        onMap.setVisible(false);
        head.actions(onMap);
        addColumns();
        VBox cards = new VBox(
                12,
                pair(card(instances, instancesNote), card(inputs)),
                pair(card(outputs), card(failures, failuresNote)));
        StatePane<ServiceModel.Snapshot> states = new StatePane<>(life, cards, model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        Node banner = verdict.apply(model.stateProperty().map(state -> scope(name, state.best())));
        root.getChildren().addAll(head, banner, states);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    /// The problems that name the service are shown even if the map cannot be read.
    private static ProblemScope scope(String name, Optional<ServiceModel.Snapshot> loaded) {
        ServiceDirectory directory =
                loaded.map(ServiceModel.Snapshot::directory).orElse(ServiceDirectory.EMPTY);
        Service service = loaded.map(snapshot -> snapshot.report().service())
                .orElseGet(() -> directory.find(name, AttentionView.UNKNOWN));
        return ProblemScope.details(
                item -> directory.concerns(item, service),
                loaded.isPresent() ? t("service.clear", service.name()) : "");
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model, attention);
    }

    private static Card card(TableView<?> table, Node... notes) {
        table.getStyleClass().add("tight");
        table.setPlaceholder(Labels.paragraph("", "faint"));
        Card card = Card.titled(t("table." + table.getId()), notes).with(table);
        card.setMinSize(0, CARD_HEIGHT_MIN);
        card.setPrefSize(0, CARD_HEIGHT_MIN);
        HBox.setHgrow(card, Priority.ALWAYS);
        return card;
    }

    private static HBox pair(Card left, Card right) {
        HBox pair = new HBox(12, left, right);
        VBox.setVgrow(pair, Priority.ALWAYS);
        return pair;
    }

    private void addColumns() {
        var client = Tables.<Instance>text(
                t("group.client"), 100, row -> row.connection().sdk(), "muted");
        var since = Tables.<Instance>text(
                t("connections.column.since"),
                80,
                row -> Figures.time(row.connection().sinceMillis()),
                "figure");
        var held = Tables.<Instance>text(t("group.hand"), 64, row -> Figures.count(row.unacknowledged()), "figure");
        instances
                .getColumns()
                .setAll(List.of(
                        link(instances, t("connections.column.name"), ServiceText::name, ServiceScreen::place),
                        client,
                        since,
                        held,
                        Tables.text(t("group.takes"), 72, ServiceText::ackTime, "figure")));
        Tables.makeRoom(instances, List.of(client, since, held));

        var trend = Tables.<Link>text(
                t("groups.trend"), 90, row -> row.group() == null ? "" : GroupWords.trend(row.group()));
        var consumed = Tables.text(t("system.column.rate"), 70, ServiceText::rate, "figure");
        inputs.getColumns()
                .setAll(List.of(
                        link(inputs, t("system.column.from"), row -> row.peer().label(), ServiceScreen::place),
                        Tables.text(t("system.column.group"), 110, ServiceText::group, "muted"),
                        consumed,
                        Tables.text(t("groups.lag"), 70, ServiceText::lag, "figure", "strong"),
                        trend));
        Tables.makeRoom(inputs, List.of(trend, consumed));

        outputs.getColumns()
                .setAll(List.of(
                        link(outputs, t("system.column.to"), row -> row.peer().label(), ServiceScreen::place),
                        Tables.text(t("system.column.rate"), 70, ServiceText::rate, "figure")));

        WrappedColumn.addTo(failures, t("service.failure"), 300, Failure::text, _ -> null);
        CellLinks.onEnter(failures, row -> desk.navigator().go(place(row)));
        failures.setOnMouseClicked(event -> {
            Failure row = failures.getSelectionModel().getSelectedItem();
            if (row != null && event.getButton() == MouseButton.PRIMARY && event.getClickCount() == 2) {
                desk.navigator().go(place(row));
            }
        });
    }

    /// A column of links, which Enter follows too.
    private <T> TableColumn<T, T> link(
            TableView<T> table, String title, Function<T, String> text, Function<T, Place> place) {
        CellLinks.onEnter(table, row -> desk.navigator().go(place.apply(row)));
        return Tables.column(
                title,
                150,
                (cell, row) -> {
                    cell.setText(text.apply(row));
                    CellLinks.set(cell, true, clicked -> desk.navigator().go(place.apply(clicked)));
                },
                Tables.NAME);
    }

    private static Place place(Instance row) {
        return new Place.Connections(row.connection().address());
    }

    private static Place place(Link row) {
        Vertex peer = row.peer();
        if (peer.kind().equals(SystemMapView.EXCHANGE)) {
            return new Place.Exchanges(peer.vhost(), peer.name());
        }
        String group = row.flow().group();
        return group.isEmpty() ? new Place.Station(peer.name()) : new Place.Group(peer.name(), group);
    }

    private static Place place(Failure row) {
        return switch (row.source()) {
            case DEAD_LETTERS -> new Place.DeadLetters(row.station());
            case GROUP -> new Place.Group(row.station(), row.group());
            case REFUSED -> new Place.RefusedConnections();
            case CLOSED -> new Place.ClosedConnections();
        };
    }

    private void show(ServiceModel.Snapshot snapshot) {
        ServiceReport report = snapshot.report();
        Service service = report.service();
        Vertex vertex = service.vertex();
        head.rename(service.name());
        String facts = ServiceText.facts(report);
        headDrawing.of(facts, () -> head.beside(Labels.text(facts, "key-value")));
        onMap.setVisible(vertex != null);
        onMap.setOnAction(_ -> desk.navigator().go(new Place.Overview(vertex == null ? "" : vertex.id())));

        Tables.update(
                instances,
                report.instances(),
                row -> List.of(row.connection().node(), row.connection().id()));
        Tables.update(
                inputs,
                service.inputs(),
                row -> List.of(row.peer().id(), row.flow().group()));
        Tables.update(outputs, service.outputs(), row -> row.peer().id());
        Tables.update(failures, report.failures(), row -> List.of(row.source(), row.station(), row.group()));
        boolean isAdministrator = desk.session().rights().manages();
        instancesNote.setText(report.hasAllInstances() || !isAdministrator ? "" : t("service.incomplete"));
        failuresNote.setText(report.hasAllFailures() ? "" : t("service.incomplete"));
        setPlaceholder(instances, isAdministrator ? "service.instances.none" : "connections.forbidden");
        setPlaceholder(inputs, "service.inputs.none");
        setPlaceholder(outputs, "service.outputs.none");
        boolean hasProblem = attention.all().items().stream()
                .anyMatch(item -> snapshot.directory().concerns(item, service));
        setPlaceholder(failures, hasProblem ? "service.failures.only" : "service.failures.none");
    }

    private static void setPlaceholder(TableView<?> table, String key) {
        ((Label) table.getPlaceholder()).setText(t(key));
    }
}
