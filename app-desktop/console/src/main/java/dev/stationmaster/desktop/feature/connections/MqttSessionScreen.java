package dev.stationmaster.desktop.feature.connections;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.MqttSessionText;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.engine.contract.MqttSessionDetails;
import dev.stationmaster.engine.contract.MqttSessionDetails.Filter;
import dev.stationmaster.engine.contract.MqttSessionInfo;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// One MQTT session: its state, backlog, will and topic filters.
public final class MqttSessionScreen extends ModelScreen<MqttSessionModel> {
    private final Desk desk;
    private final Clock clock;
    private final PageHead head;
    private final MqttSessionSummary summary;
    private final TableView<Filter> table = Tables.table("session-filters");
    private final TextField filter = Labels.filterField("session-filter", t("sessions.filters.find"), 190);
    private final Label placeholder = Labels.text("", "faint");
    private final PageBar pages;
    private final Button connection;
    private final ObjectProperty<@Nullable Deed> delete = new SimpleObjectProperty<>();
    private final Drawing headDrawing = new Drawing();

    public MqttSessionScreen(Desk desk, Lifetime life, MqttSessionModel model, Clock clock) {
        super("mqtt-session", model);
        this.desk = desk;
        this.clock = clock;
        summary = new MqttSessionSummary(desk.navigator());
        pages = new PageBar(table, model::turnTo);
        head = new PageHead(
                VisibleText.line(model.clientId()),
                List.of(
                        new PageHead.Crumb(
                                t("nav.connections"), () -> desk.navigator().go(new Place.Connections())),
                        new PageHead.Crumb(t("connections.tab.sessions"), this::openList),
                        new PageHead.Crumb(model.clientId(), () -> {})));
        connection = Labels.button(
                "act-session-connection",
                t("sessions.connection"),
                () -> desk.navigator().go(new Place.Connections(model.clientId())));
        connection.managedProperty().bind(connection.visibleProperty());
        connection.setVisible(false);
        head.actions(filter, connection, desk.actions().button(life, Action.SESSION_REMOVE, delete, "danger"));
        addColumns();
        Card card = new Card().with(table);
        card.getChildren().add(pages);
        card.setMinHeight(120);
        card.setPrefHeight(200);
        VBox.setVgrow(card, Priority.ALWAYS);
        StatePane<MqttSessionModel.Page> states =
                new StatePane<>(life, new VBox(12, summary.node(), card), model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        root.getChildren().addAll(head, states);
        life.onChange(filter.textProperty(), () -> model.select(filter.getText()));
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    @Override
    public List<Deed> deeds() {
        return Stream.ofNullable(delete.get()).toList();
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }

    private void openList() {
        desk.navigator().go(new Place.MqttSessions(""));
    }

    private void addColumns() {
        table.getColumns()
                .setAll(List.of(
                        Tables.text(
                                t("sessions.column.filter"),
                                320,
                                row -> VisibleText.line(row.filter()),
                                "mono",
                                Tables.NAME),
                        Tables.text(t("sessions.column.qos"), 50, row -> Integer.toString(row.qos()), "figure"),
                        Tables.text(t("sessions.column.options"), 170, MqttSessionText::options, "muted"),
                        Tables.text(
                                t("sessions.column.since"),
                                140,
                                row -> Figures.time(row.sinceMillis()),
                                "figure",
                                "muted")));
        table.getStyleClass().add("tight");
        table.setPlaceholder(placeholder);
    }

    private void show(MqttSessionModel.Page page) {
        MqttSessionDetails details = page.details();
        MqttSessionInfo session = details.session();
        if (delete.get() == null) {
            delete.set(MqttSessionActions.delete(desk, model, model.clientId(), this::openList));
        }
        String state = MqttSessionText.state(session, clock.millis());
        headDrawing.of(
                state,
                () -> head.beside(Labels.pill(
                        session.online() ? Glyph.DOT : Glyph.RING, state, session.online() ? "ok" : "plain")));
        connection.setVisible(session.online());
        summary.show(details, clock.millis());
        Tables.update(table, details.filters(), Filter::filter);
        String none = session.expirySeconds() == 0 ? "sessions.filters.clean" : "sessions.filters.none";
        placeholder.setText(t(details.filterCount() == 0 ? none : "sessions.filters.unmatched"));
        pages.show(
                session.expirySeconds() == 0
                        ? ""
                        : t("sessions.filters.summary", details.filterCount(), Figures.count(details.filterCount())),
                page.offset(),
                details.matchingFilters(),
                details.filterCount());
    }
}
