package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Inspected;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.TabScreen;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.SchedulesView;
import dev.stationmaster.gateway.contract.SchedulesView.Schedule;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The Scheduled tab of a station: its pending schedules, with an inspector beside them.
final class SchedulesScreen implements TabScreen {
    private final Desk desk;
    private final SchedulesModel model;
    private final boolean isStream;
    private final TableView<Schedule> table = Tables.table("schedules");
    private final Label summary = Labels.text("", "key-value");
    private final Label placeholder = Labels.text("", "faint");
    private final Button previous;
    private final Button next;
    private final ScheduleInspector inspector;
    private final ObservableValue<@Nullable Deed> cancel;
    private final ObservableValue<@Nullable Deed> send;
    private final Region root;
    private final TableColumn<Schedule, Schedule> topic =
            Tables.text(t("messages.topic"), 130, row -> VisibleText.line(row.topic()), "mono");
    private boolean isUpdating;

    /// @param compose opens the send dialog
    SchedulesScreen(Desk desk, Lifetime life, SchedulesModel model, Runnable compose) {
        this.desk = desk;
        this.model = model;
        isStream = StationName.isStream(model.station());
        inspector = new ScheduleInspector(desk, model);
        cancel = table.getSelectionModel().selectedItemProperty().map(this::cancelAction);
        send = table.getSelectionModel().selectedItemProperty().map(this::sendAction);
        previous = Labels.button("act-previous-page", t("schedules.previous"), () -> turn(-1), "link");
        next = Labels.button("act-next-page", t("schedules.next"), () -> turn(1), "link");
        addColumns();
        desk.actions().menu(table, this::deeds);
        root = new StatePane<>(
                life,
                new Inspected(card(life), inspector.node(), 0.61),
                model,
                Map.of(ViewState.Reason.NONE_EXIST, emptyOffer(compose)));
        life.onChange(table.getSelectionModel().selectedItemProperty(), this::inspect);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public Node tools() {
        return new Region();
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model);
    }

    @Override
    public List<Deed> deeds() {
        return Stream.of(send.getValue(), cancel.getValue())
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public boolean escape() {
        boolean wasSelected = !table.getSelectionModel().isEmpty();
        table.getSelectionModel().clearSelection();
        return wasSelected;
    }

    private void addColumns() {
        var size = Tables.<Schedule>text(
                t("schedules.column.size"), 70, row -> Figures.bytes(row.payloadBytes()), "figure");
        table.getColumns()
                .setAll(List.of(
                        Tables.text(
                                t("schedules.column.id"), 90, row -> row.place().written(), "mono"),
                        Tables.text(t("schedules.column.next"), 150, SchedulesScreen::nextTime, "figure"),
                        Tables.text(t("schedules.column.schedule"), 150, SchedulesScreen::rule, "mono"),
                        Tables.text(t("schedules.column.payload"), 220, SchedulesScreen::preview, "mono", "muted"),
                        size));
        if (isStream) {
            table.getColumns().add(3, Tables.text(t("schedules.column.target"), 140, Schedule::target, "mono"));
        }
        Tables.makeRoom(table, List.of(size));
        table.getStyleClass().add("tight");
        table.setPlaceholder(placeholder);
    }

    private Card card(Lifetime life) {
        summary.setId("schedules-summary");
        Button cancelButton = desk.actions().button(life, Action.SCHEDULE_CANCEL, cancel, "link");
        Button sendButton = desk.actions().button(life, Action.SCHEDULE_SEND, send, "link");
        List.of(sendButton, cancelButton, previous, next).forEach(button -> button.setMinWidth(Region.USE_PREF_SIZE));
        List.of(previous, next).forEach(button -> button.managedProperty().bind(button.visibleProperty()));
        HBox foot = Labels.row(
                12,
                summary,
                previous,
                next,
                Labels.spring(),
                desk.actions().leadingTo(Action.SCHEDULE_SEND, sendButton, model.station()),
                desk.actions().leadingTo(Action.SCHEDULE_CANCEL, cancelButton, model.station()));
        foot.getStyleClass().add("table-foot");
        VBox.setVgrow(table, Priority.ALWAYS);
        return new Card(table, foot);
    }

    private StatePane.Offer emptyOffer(Runnable compose) {
        boolean canSchedule = !isStream && desk.actions().isOpen(Action.MESSAGE_SEND, model.station());
        return new StatePane.Offer(
                Glyph.RING,
                t("schedules.none"),
                t(isStream ? "schedules.none.stream" : "schedules.none.detail"),
                canSchedule ? t("schedules.create") : "",
                compose);
    }

    private Deed sendAction(Schedule row) {
        String id = row.place().written();
        Consumer<SchedulesView.Sent> onSent = sent -> {
            table.requestFocus();
            desk.notices().done(t("schedules.sent", id, new MessagePlace(sent.partition(), sent.sequence()).written()));
        };
        return Deed.of(
                        Action.SCHEDULE_SEND,
                        List.of(model.station(), id),
                        () -> model.send(row.place(), onSent, desk.notices()::failed))
                .saying(
                        row.publishesOnce()
                                ? Action.SCHEDULE_SEND.text(".text", nextTime(row))
                                : t("schedules.send.repeating", nextTime(row)))
                .unless(row.holdReason().isEmpty() ? "" : t("schedules.held.reason", row.holdReason()));
    }

    private Deed cancelAction(Schedule row) {
        String id = row.place().written();
        Runnable onDone = () -> {
            // The button is disabled when its row goes, and would lose the focus.
            table.requestFocus();
            desk.notices().done(t("schedules.canceled", id));
        };
        return Deed.of(
                        Action.SCHEDULE_CANCEL,
                        List.of(model.station(), id),
                        () -> model.cancel(row.place(), onDone, desk.notices()::failed))
                .saying(Action.SCHEDULE_CANCEL.text(".text", rule(row), nextTime(row)));
    }

    private void turn(int pages) {
        table.requestFocus();
        table.scrollTo(0);
        model.turn(pages);
    }

    private void show(SchedulesModel.Page page) {
        if (!table.getColumns().contains(topic)
                && page.view().schedules().stream().anyMatch(row -> !row.topic().isEmpty())) {
            table.getColumns().add(3, topic);
        }
        // Replacing the rows clears the selection for a moment, which would load the message again.
        isUpdating = true;
        Tables.update(table, page.view().schedules(), Schedule::place);
        isUpdating = false;
        inspect();
        placeholder.setText(page.view().missing().isEmpty() ? "" : t("schedules.unknown"));
        summary.setText(summary(page));
        boolean isPaged = page.offset() > 0 || page.hasNext();
        previous.setVisible(isPaged);
        previous.setDisable(page.offset() == 0);
        next.setVisible(isPaged);
        next.setDisable(!page.hasNext());
    }

    private void inspect() {
        if (!isUpdating) {
            inspector.select(table.getSelectionModel().getSelectedItem());
        }
    }

    private static String summary(SchedulesModel.Page page) {
        SchedulesView view = page.view();
        if (view.schedules().isEmpty()) {
            return "";
        }
        String total = (view.missing().isEmpty() ? "" : "≥ ") + Figures.count(view.total());
        int last = page.offset() + view.schedules().size();
        if (page.offset() == 0 && last >= view.total()) {
            return t("schedules.summary", total, view.total());
        }
        return t(
                page.hasNext() || last >= view.total() ? "schedules.summary.page" : "schedules.summary.limit",
                Figures.count(page.offset() + 1L),
                Figures.count(last),
                total);
    }

    private static String preview(Schedule row) {
        return row.preview()
                .map(text -> VisibleText.line(text.replaceAll("\\s+", " ")))
                .orElse(Figures.UNKNOWN);
    }

    private static String rule(Schedule row) {
        return row.schedule().isEmpty() ? Figures.UNKNOWN : row.describe();
    }

    private static String nextTime(Schedule row) {
        if (!row.holdReason().isEmpty()) {
            return t("schedules.held");
        }
        Long millis = row.nextMillis();
        return millis == null ? Figures.UNKNOWN : Figures.time(millis);
    }
}
