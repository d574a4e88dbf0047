package dev.stationmaster.desktop.feature.groups;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.LagLine;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.Sparkline;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.GroupWords;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.i18n.UnreadText;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ModelScreen;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.GroupsView.Row;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.ObservableList;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// All consumer groups, the worst first, each as a line that ends now; below them the chosen one in a sentence,
/// and what moved lag.
public final class GroupsScreen extends ModelScreen<GroupsModel> {
    private static final List<Long> SCALE = List.of(86_400_000L, 60_000L, 0L);
    private static final int EVENTS_SHOWN = 20;
    private static final double CELL_PADDING = 16;

    private final Desk desk;
    private final Clock clock;
    private final ObservableList<EventView> events;
    private final GroupDeeds doing;
    private final PageHead head;
    private final TableView<Row> table = Tables.table("groups-table");
    private final TextField filter = Labels.filterField("groups-filter", t("groups.filter"), 280);
    private final Label sum = Labels.paragraph("", "key-value");
    private final AdvicePane advice;
    private final ObjectProperty<Deed> pausing = new SimpleObjectProperty<>();
    private final ObjectProperty<Deed> removing = new SimpleObjectProperty<>();
    private final Button pause;
    private final VBox chosen = new VBox(10);
    private final VBox moved = new VBox();
    private final Card chosenCard = Card.titled("").with(chosen);
    private final Drawing headDrawing = new Drawing();
    private GroupsView seen = new GroupsView(List.of(), 0, 0, 0, 0, 0, List.of());

    /// @deprecated offers no *Keep longer*; use the constructor with `keepLonger`
    @Deprecated
    public GroupsScreen(Desk desk, Lifetime life, GroupsModel model, ObservableList<EventView> events, Clock clock) {
        this(desk, life, model, events, null, clock);
    }

    /// @param events what happens in the cluster, the newest first
    /// @param keepLonger raises the retention of a station; null if that is not offered
    public GroupsScreen(
            Desk desk,
            Lifetime life,
            GroupsModel model,
            ObservableList<EventView> events,
            @Nullable Function<String, Deed> keepLonger,
            Clock clock) {
        super("groups", model);
        this.desk = desk;
        this.clock = clock;
        this.events = events;
        this.doing = new GroupDeeds(desk, model);
        head = new PageHead(t("groups.title"), List.of(new PageHead.Crumb(t("nav.groups"), () -> {})));
        filter.textProperty().bindBidirectional(model.filterProperty());
        head.actions(filter);
        pause = desk.actions().button(life, Action.GROUP_PAUSE, pausing);
        // Made once: one of them may have the focus.
        HBox buttons = Labels.row(
                10,
                Labels.button("act-open-group", t("groups.open"), this::open, "main"),
                pause,
                desk.actions().button(life, Action.GROUP_REMOVE, removing, "danger"));
        advice = new AdvicePane(desk, keepLonger, false);
        chosen.getChildren().setAll(new PlainScroll(advice), buttons);
        columns();
        desk.actions().menu(table, this::deeds);
        HBox foot = new HBox(sum);
        foot.getStyleClass().add("card-foot");
        Card list = new Card().with(table);
        list.getChildren().add(foot);
        VBox.setVgrow(list, Priority.ALWAYS);
        VBox content = new VBox(12, list, lower());
        StatePane<GroupsView> states = new StatePane<>(life, content, model, offers());
        VBox.setVgrow(states, Priority.ALWAYS);
        root.getChildren().addAll(head, states);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
        life.follow(table.getSelectionModel().selectedItemProperty(), row -> showChosen());
        life.onChange(events, this::showMoved);
        showMoved();
    }

    @Override
    public List<Deed> deeds() {
        return Stream.of(pausing.get(), removing.get()).filter(Objects::nonNull).toList();
    }

    @Override
    public Optional<TextInputControl> filterField() {
        return Optional.of(filter);
    }

    private Map<ViewState.Reason, StatePane.Offer> offers() {
        return Map.of(
                ViewState.Reason.NONE_EXIST,
                new StatePane.Offer(
                        Glyph.GROUPS,
                        t("groups.none"),
                        t("groups.none.detail"),
                        t("station.connect"),
                        () -> desk.navigator().go(new Place.Connect())),
                ViewState.Reason.NONE_MATCH,
                new StatePane.Offer(
                        Glyph.SEARCH,
                        t("groups.nomatch"),
                        t("groups.nomatch.detail"),
                        t("stations.clear"),
                        filter::clear));
    }

    private void columns() {
        TableColumn<Row, Row> line = Tables.column("", 130, this::line, "lag-line");
        line.setGraphic(LagLine.scale(SCALE, List.of("1 d", "1 min", t("groups.now"))));
        line.getGraphic().getStyleClass().add("scale");
        ((Region) line.getGraphic())
                .prefWidthProperty()
                .bind(line.widthProperty().subtract(CELL_PADDING));
        TableColumn<Row, Row> members = Tables.column(t("groups.members"), 66, GroupsScreen::members, "figure");
        TableColumn<Row, Row> oldest = Tables.text(t("groups.oldest"), 66, this::oldest, "figure");
        TableColumn<Row, Row> recent = Tables.column(t("groups.recent"), 84, this::recent);
        TableColumn<Row, Row> trend = Tables.column(t("groups.trend"), 120, GroupsScreen::trend);
        table.getColumns()
                .setAll(List.of(
                        Tables.column(t("groups.group"), 170, this::name, Tables.NAME),
                        members,
                        Tables.text(t("groups.lag"), 76, GroupWords::lag, "figure", "strong"),
                        oldest,
                        line,
                        recent,
                        trend,
                        Tables.text(t("groups.catch-up"), 130, GroupWords::catchUp),
                        Tables.column(t("groups.diagnosis"), 230, this::diagnosis)));
        Tables.makeRoom(table, List.of(line, recent, members, oldest, trend));
        table.getStyleClass().add("tight");
        table.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && event.getClickCount() == 2) {
                open();
            }
        });
        table.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                open();
            }
        });
    }

    private void open() {
        Row row = table.getSelectionModel().getSelectedItem();
        if (row != null) {
            desk.navigator().go(new Place.Group(row.station(), row.group()));
        }
    }

    private void name(TableCell<Row, Row> cell, Row row) {
        cell.setGraphic(Labels.row(
                9,
                GroupMarks.colour(GroupsModel.colour(seen, row)),
                Labels.text(GroupLabel.of(row.group()), "strong"),
                Labels.text(StationName.of(row.station()), "muted")));
    }

    private static void members(TableCell<Row, Row> cell, Row row) {
        cell.setText(String.valueOf(row.members()));
    }

    private String oldest(Row row) {
        return row.oldestMillis() == null ? Figures.UNKNOWN : Figures.span(clock.millis() - row.oldestMillis());
    }

    private void line(TableCell<Row, Row> cell, Row row) {
        Long age = row.oldestMillis() == null ? null : Long.valueOf(clock.millis() - row.oldestMillis());
        boolean isRead = row.diagnosis().kind() != Diagnosis.Kind.NO_MEMBER
                && !row.diagnosis().awaitsSession();
        fill(cell, new LagLine(age, isRead, GroupsModel.colour(seen, row)));
    }

    private void recent(TableCell<Row, Row> cell, Row row) {
        fill(cell, new Sparkline(row.recent(), GroupsModel.colour(seen, row)));
    }

    private static void fill(TableCell<Row, Row> cell, Pane picture) {
        picture.prefWidthProperty().bind(cell.widthProperty().subtract(CELL_PADDING));
        picture.setPrefHeight(Tables.ROW - 4);
        cell.setGraphic(picture);
    }

    private static void trend(TableCell<Row, Row> cell, Row row) {
        int direction = GroupWords.direction(row);
        Glyph glyph = direction > 0 ? Glyph.UP_RIGHT : direction < 0 ? Glyph.DOWN_RIGHT : Glyph.RIGHT;
        String tone = direction > 0 ? "warn" : direction < 0 ? "ok" : "faint";
        cell.setGraphic(new Icon(glyph, 11, "tone-" + tone));
        cell.setText(GroupWords.trend(row));
    }

    private void diagnosis(TableCell<Row, Row> cell, Row row) {
        String unread = UnreadText.mark(row.diagnosis(), clock.millis());
        Label words = Labels.text(unread.isEmpty() ? GroupWords.diagnosis(row.diagnosis(), clock.millis()) : unread);
        boolean isWarning = row.diagnosis().kind().needsSomebody();
        if (isWarning) {
            words.getStyleClass().addAll(unread.isEmpty() ? "tone-text-warn" : "tone-text-bad", "medium");
        }
        HBox box = Labels.row(0, words);
        // A warning needs the whole column.
        if (!isWarning && row.deadLetters() != null && row.deadLetters() > 0) {
            box.getChildren().add(Labels.text(t("groups.dead", row.deadLetters()), "tone-text-bad"));
        }
        cell.setGraphic(box);
    }

    private Region lower() {
        Card movedCard = Card.titled(t("groups.moved")).with(new PlainScroll(moved));
        HBox row = new HBox(12, chosenCard, movedCard);
        HBox.setHgrow(chosenCard, Priority.ALWAYS);
        chosenCard.setPrefWidth(590);
        movedCard.setPrefWidth(440);
        movedCard.setMinWidth(260);
        row.setMinHeight(250);
        row.setPrefHeight(270);
        chosen.getStyleClass().add("card-body");
        return row;
    }

    private void show(GroupsView view) {
        seen = view;
        List<Row> rows = model.rows(view);
        Tables.update(table, rows, row -> row.station() + "/" + row.group());
        if (table.getSelectionModel().getSelectedItem() == null && !rows.isEmpty()) {
            table.getSelectionModel().clearAndSelect(0);
        }
        long trouble = view.groups().stream()
                .filter(row -> row.diagnosis().kind().needsSomebody())
                .count();
        boolean isFine = trouble == 0 && view.missing().isEmpty();
        String health = trouble > 0
                ? t("groups.trouble", trouble, view.total())
                : isFine ? t("groups.fine", view.total()) : t("groups.incomplete");
        headDrawing.of(
                health,
                () -> head.beside(Labels.pill(isFine ? Glyph.DOT : Glyph.TRIANGLE, health, isFine ? "ok" : "warn")));
        String lag = (view.missing().isEmpty() ? "" : "≥ ") + Figures.count(view.lag());
        sum.setText(
                view.notRead() == 0
                        ? t("groups.sum", lag)
                        : t("groups.sum.unread", lag, Figures.count(view.unread()), view.notRead()));
        showChosen();
    }

    private void showChosen() {
        Row row = table.getSelectionModel().getSelectedItem();
        Label title = (Label) chosenCard.head().getChildren().getFirst();
        chosen.setVisible(row != null);
        if (row == null) {
            title.setText("");
            pausing.set(null);
            removing.set(null);
            return;
        }
        Long deadLetters = row.deadLetters();
        title.setText(t("groups.reads", GroupLabel.of(row.group()), StationName.of(row.station()), row.members())
                + (deadLetters != null && deadLetters > 0 ? t("groups.dead", deadLetters) : ""));
        advice.show(row, clock.millis());
        pausing.set(doing.pause(row));
        pause.setText(pausing.get().action().text(".button"));
        removing.set(doing.remove(row, () -> {}));
    }

    private void showMoved() {
        Set<EventKind> kinds = GroupMarks.MOVERS;
        moved.getChildren()
                .setAll(events.stream()
                        .filter(event -> event.about().group() != null || kinds.contains(event.kind()))
                        .limit(EVENTS_SHOWN)
                        .map(event -> {
                            Label time = Labels.text(Figures.time(event.atMillis()), "mono", "faint");
                            time.setMinWidth(Region.USE_PREF_SIZE);
                            HBox row = Labels.row(14, time, Labels.paragraph(StationName.textOf(event)));
                            row.getStyleClass().add("event-line");
                            return row;
                        })
                        .toList());
        if (moved.getChildren().isEmpty()) {
            HBox none = Labels.row(0, Labels.text(t("groups.moved.none"), "faint"));
            none.getStyleClass().add("cause-row");
            moved.getChildren().add(none);
        }
    }
}
