package dev.stationmaster.desktop.feature.connections;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.CellLinks;
import dev.stationmaster.desktop.control.DataTable;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.MqttSessionText;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.gateway.contract.MqttSessionsView;
import dev.stationmaster.gateway.contract.MqttSessionsView.Order;
import dev.stationmaster.gateway.contract.MqttSessionsView.Row;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The stored MQTT sessions, online or not.
public final class MqttSessionsScreen extends ModelScreen<MqttSessionsModel> {
    private final Desk desk;
    private final Clock clock;
    private final TableView<Row> table = Tables.table("mqtt-sessions");
    private final TextField filter = Labels.filterField("sessions-filter", t("sessions.filter"), 250);
    private final ComboBox<Order> order = new ComboBox<>();
    private final PageBar pages;
    private final ObservableValue<@Nullable Deed> delete;
    private long shownAtMillis;

    public MqttSessionsScreen(Desk desk, Lifetime life, MqttSessionsModel model, Clock clock) {
        super("mqtt-sessions", model);
        this.desk = desk;
        this.clock = clock;
        pages = new PageBar(table, model::turnTo);
        delete = table.getSelectionModel()
                .selectedItemProperty()
                .map(row -> MqttSessionActions.delete(desk, model, row.session().clientId(), table::requestFocus));
        filter.setText(model.filter());
        order.setId("sessions-order");
        order.setAccessibleText(t("sessions.order"));
        order.setConverter(Labels.choices(choice -> t("sessions.order." + choice.id())));
        order.getItems().setAll(Order.values());
        order.setValue(Order.ID);
        PageHead head = new PageHead(t("nav.connections"), List.of(new PageHead.Crumb(t("nav.connections"), () -> {})));
        if (model.isPermitted()) {
            head.actions(filter, order, desk.actions().button(life, Action.SESSION_REMOVE, delete, "danger"));
        }
        addColumns();
        desk.actions().menu(table, this::deeds);
        CellLinks.onEnter(table, this::open);
        Card card = new Card().with(table);
        card.getChildren().add(pages);
        StatePane<MqttSessionsModel.Page> states = new StatePane<>(life, card, model, offers());
        VBox.setVgrow(states, Priority.ALWAYS);
        root.getChildren().addAll(head, new ConnectionTabs(desk.navigator(), "sessions"), states);
        Runnable select = () -> model.select(filter.getText(), order.getValue());
        life.onChange(filter.textProperty(), () -> {
            desk.navigator().refine(new Place.MqttSessions(filter.getText()));
            select.run();
        });
        life.onChange(order.valueProperty(), select);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    @Override
    public List<Deed> deeds() {
        return Stream.ofNullable(delete.getValue()).toList();
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }

    private void addColumns() {
        var will = Tables.<Row>text(
                t("sessions.column.will"), 50, row -> row.session().hasWill() ? t("sessions.has-will") : "", "muted");
        table.getColumns()
                .setAll(List.of(
                        Tables.column(t("sessions.column.id"), 220, this::drawClientId, Tables.NAME),
                        Tables.text(
                                t("connections.column.user"),
                                110,
                                row -> row.session().user(),
                                Tables.NAME),
                        Tables.column(t("sessions.column.state"), 150, this::drawState),
                        Tables.text(
                                t("sessions.column.expiry"),
                                150,
                                row -> MqttSessionText.expiry(row.session(), clock.millis()),
                                "muted"),
                        will,
                        Tables.text(t("sessions.column.backlog"), 80, row -> Figures.count(row.backlog()), "figure")));
        Tables.makeRoom(table, List.of(will));
        table.getStyleClass().add("tight");
        table.setPlaceholder(Labels.text(""));
    }

    private void drawClientId(TableCell<Row, Row> cell, Row row) {
        cell.setText(VisibleText.line(row.session().clientId()));
        CellLinks.set(cell, true, this::open);
    }

    private void drawState(TableCell<Row, Row> cell, Row row) {
        boolean isOnline = row.session().online();
        cell.setGraphic(new Icon(isOnline ? Glyph.DOT : Glyph.RING, 11, isOnline ? "tone-ok" : "tone-faint"));
        cell.setText(MqttSessionText.state(row.session(), clock.millis()));
    }

    private void open(Row row) {
        desk.navigator().go(new Place.MqttSession(row.session().clientId()));
    }

    private Map<ViewState.Reason, StatePane.Offer> offers() {
        StatePane.Offer none = model.isPermitted()
                ? new StatePane.Offer(Glyph.CONNECTIONS, t("sessions.none"), t("sessions.none.detail"), "", () -> {})
                : new StatePane.Offer(Glyph.CONNECTIONS, t("connections.forbidden"), "", "", () -> {});
        StatePane.Offer unmatched =
                new StatePane.Offer(Glyph.SEARCH, t("sessions.unmatched"), "", t("stations.clear"), filter::clear);
        return Map.of(ViewState.Reason.NONE_EXIST, none, ViewState.Reason.NONE_MATCH, unmatched);
    }

    private static List<String> ages(Row row, long nowMillis) {
        return List.of(
                MqttSessionText.state(row.session(), nowMillis), MqttSessionText.expiry(row.session(), nowMillis));
    }

    private void show(MqttSessionsModel.Page page) {
        MqttSessionsView view = page.view();
        Tables.update(table, view.sessions(), row -> row.session().clientId());
        // Rows that are unchanged still show ages.
        long before = shownAtMillis;
        shownAtMillis = clock.millis();
        ((DataTable<Row>) table).redraw(row -> !ages(row, before).equals(ages(row, shownAtMillis)));
        pages.show(
                t("sessions.summary", view.total(), Figures.count(view.total()), Figures.count(view.online())),
                page.offset(),
                view.matching(),
                view.total());
    }
}
