package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.StationsView;
import dev.stationmaster.gateway.contract.StationsView.Row;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// All stations in one live table, filtered while typing.
public final class StationsScreen implements Screen {
    private final Desk desk;
    private final StationsModel model;
    private final StationDeeds doing;
    private final IntSupplier nodes;
    private final TableView<Row> table = Tables.table("stations-table");
    private final TextField filter = new TextField();
    private final Label found = Labels.text("", "key-value");
    private final VBox root;

    public StationsScreen(Desk desk, Lifetime life, StationsModel model, StationDeeds doing, IntSupplier nodes) {
        this.desk = desk;
        this.model = model;
        this.doing = doing;
        this.nodes = nodes;
        PageHead head = new PageHead(t("nav.stations"), List.of(new PageHead.Crumb(t("nav.stations"), () -> {})));
        ObservableValue<Row> selected = table.getSelectionModel().selectedItemProperty();
        head.actions(
                desk.actions().button(life, Action.STATION_EDIT, selected.map(row -> doing.edit(row.name()))),
                desk.actions().button(life, Action.STATION_PURGE, selected.map(doing::purge), "danger"),
                desk.actions().button(life, Action.STATION_REMOVE, selected.map(doing::remove), "danger"),
                desk.actions().button(creation(), "main"));
        desk.actions().menu(table, this::deeds);
        filter.setId("stations-filter");
        filter.setPromptText(t("stations.filter"));
        filter.setAccessibleText(t("stations.filter"));
        filter.setPrefWidth(360);
        filter.textProperty().bindBidirectional(model.filterProperty());
        Label wrong = Labels.text("", "tone-text-bad", "key-value");
        wrong.setId("stations-filter-problem");
        life.follow(
                model.filterProperty(),
                typed -> wrong.setText(StationFilter.of(typed).problem()));
        table();
        Card card = new Card().with(table);
        StatePane<StationsView> states = new StatePane<>(life, card, model, offers());
        VBox.setVgrow(states, Priority.ALWAYS);
        root = new VBox(12, head, Labels.row(12, filter, found, wrong), states);
        root.setId("screen-stations");
        life.follow(model.stateProperty(), state -> state.best().ifPresent(view -> show(view, state)));
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model);
    }

    @Override
    public void find() {
        filter.requestFocus();
    }

    @Override
    public boolean escape() {
        boolean filtered = !filter.getText().isEmpty();
        filter.clear();
        return filtered;
    }

    private void table() {
        List<TableColumn<Row, Row>> columns = StationColumns.all();
        table.getColumns().setAll(columns);
        Tables.makeRoom(table, StationColumns.leaving(columns));
        table.setSortPolicy(sorted -> {
            model.sortBy(StationColumns.order(sorted));
            return true;
        });
        table.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && event.getClickCount() == 2) {
                openSelected();
            }
        });
        table.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                openSelected();
            }
        });
    }

    private Map<ViewState.Reason, StatePane.Offer> offers() {
        return Map.of(
                ViewState.Reason.NONE_EXIST,
                new StatePane.Offer(
                        Glyph.STATIONS,
                        t("stations.none"),
                        t("stations.none.detail"),
                        desk.actions().isOpen(Action.STATION_CREATE) ? t("stations.create") : "",
                        this::create),
                ViewState.Reason.NONE_MATCH,
                new StatePane.Offer(
                        Glyph.SEARCH,
                        t("stations.nomatch"),
                        t("stations.nomatch.detail"),
                        t("stations.clear"),
                        filter::clear));
    }

    private void show(StationsView view, ViewState<StationsView> state) {
        List<Row> rows = model.rows(view);
        Tables.update(table, rows, Row::name);
        String floor = state instanceof ViewState.Partial ? "≥ " : "";
        found.setText(
                rows.size() == view.stations().size()
                        ? t("stations.count", floor + Figures.count(rows.size()))
                        : t(
                                "stations.found",
                                Figures.count(rows.size()),
                                Figures.count(view.stations().size())));
    }

    private void openSelected() {
        Row row = table.getSelectionModel().getSelectedItem();
        if (row != null) {
            desk.navigator().go(new Place.Station(row.name()));
        }
    }

    /// Opens the dialog that creates a station.
    public void create() {
        CreateStation.open(desk, model, nodes.getAsInt(), name -> {
            desk.notices().done(t("stations.created", name));
            desk.navigator().go(new Place.Station(name));
        });
    }

    @Override
    public List<Deed> deeds() {
        Row row = table.getSelectionModel().getSelectedItem();
        return row == null
                ? List.of(creation())
                : List.of(doing.edit(row.name()), doing.purge(row), doing.remove(row), creation());
    }

    private Deed creation() {
        return Deed.of(Action.STATION_CREATE, List.of("new-station"), this::create);
    }
}
