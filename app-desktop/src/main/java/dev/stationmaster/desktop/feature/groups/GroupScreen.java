package dev.stationmaster.desktop.feature.groups;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.LineChart;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.PositionBar;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.TabStrip;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupWords;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.StationHistoryView;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;
import org.jspecify.annotations.Nullable;

/// One consumer group: its lag in messages and in time, its place in each partition, its members, the messages
/// that are out, and the way to put it elsewhere.
public final class GroupScreen implements Screen {
    private static final int TICKS_MAX = 4;
    private static final int BAR_MESSAGES = 60;
    private static final double OLDEST = 86;

    private final Desk desk;
    private final GroupModel model;
    private final Clock clock;
    private final GroupDeeds doing;
    private final PageHead head;
    private final LineChart lag;
    private final LineChart oldest;
    private final Label lagTitle;
    private final TableView<GroupView.Partition> partitions = Tables.table("group-partitions");
    private final TableView<GroupView.Member> members = Tables.table("group-members");
    private final TableView<GroupView.InHand> inHand = Tables.table("group-in-hand");
    private final Label damage = Labels.paragraph("", "strip", "strip-bad");
    private final ResetPane reset;
    private final HBox columns;
    private final VBox root;
    private final ObjectProperty<Deed> pausing = new SimpleObjectProperty<>();
    private final ObjectProperty<Deed> removing = new SimpleObjectProperty<>();
    private final ObjectProperty<Deed> ordering = new SimpleObjectProperty<>();
    private final Button pause;
    private final Button strict;

    public GroupScreen(Desk desk, Lifetime life, GroupModel model, Clock clock) {
        this.desk = desk;
        this.model = model;
        this.clock = clock;
        this.doing = new GroupDeeds(desk, model);
        head = new PageHead(
                model.group(),
                List.of(
                        new PageHead.Crumb(
                                t("nav.groups"), () -> desk.navigator().go(new Place.Groups())),
                        new PageHead.Crumb(
                                model.station(), () -> desk.navigator().go(new Place.Station(model.station()))),
                        new PageHead.Crumb(model.group(), () -> {})));
        // Made once: one of them may have the focus.
        pause = desk.actions().button(life, Action.GROUP_PAUSE, pausing);
        strict = desk.actions().button(life, Action.GROUP_STRICT, ordering, "link");
        head.actions(
                Labels.button(
                        "act-order",
                        t("order.title"),
                        () -> desk.navigator().go(new Place.Order(model.station(), model.group()))),
                pause,
                desk.actions().button(life, Action.GROUP_REMOVE, removing, "danger"),
                desk.actions()
                        .leadingTo(
                                Action.GROUP_RESET,
                                Labels.button("act-reset-open", t("group.reset.open"), this::openReset, "main"),
                                model.station()));
        lag = new LineChart(life, desk.theme());
        oldest = new LineChart(life, desk.theme());
        // Turned over together: they are one picture of two scales.
        oldest.tabularProperty().bindBidirectional(lag.tabularProperty());
        life.follow(lag.tabularProperty(), isTable -> oldest.setMaxHeight(isTable ? Double.MAX_VALUE : OLDEST));
        VBox.setVgrow(oldest, Priority.ALWAYS);
        Card chart = Card.titled("", spans(), lag.tableToggle("act-as-table")).with(new VBox(4, lag, oldest));
        VBox.setVgrow(lag, Priority.ALWAYS);
        lagTitle = (Label) chart.head().getChildren().getFirst();
        tables();
        StackPane body = new StackPane();
        TabStrip tabs = new TabStrip(body);
        tabs.add("tab-members", t("group.members"), members);
        tabs.add("tab-in-hand", t("group.in.hand"), inHand);
        tabs.select(0);
        StackPane.setAlignment(strict, Pos.CENTER_RIGHT);
        StackPane.setMargin(strict, new Insets(0, 12, 0, 0));
        Card readers = new Card(new StackPane(tabs, strict)).with(body);
        Card places = new Card().with(partitions);
        VBox left = new VBox(12, chart, places, readers);
        VBox.setVgrow(chart, Priority.ALWAYS);
        chart.setMinHeight(210);
        places.setMinHeight(90);
        places.setPrefHeight(130);
        readers.setMinHeight(120);
        readers.setPrefHeight(180);
        HBox.setHgrow(left, Priority.ALWAYS);
        reset = new ResetPane(desk, life, model, doing);
        columns = new HBox(12, left);
        StatePane<GroupModel.Seen> states = new StatePane<>(life, columns, model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        damage.setId("group-damage");
        damage.setMaxWidth(Double.MAX_VALUE);
        damage.visibleProperty().bind(damage.textProperty().isNotEmpty());
        damage.managedProperty().bind(damage.visibleProperty());
        root = new VBox(12, head, damage, states);
        root.setId("screen-group");
        life.follow(model.wishProperty(), this::showReset);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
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
    public List<Deed> deeds() {
        return Stream.of(pausing.get(), ordering.get(), removing.get())
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public boolean escape() {
        boolean isOpen = model.wishProperty().get().isPresent();
        model.wishProperty().set(Optional.empty());
        return isOpen;
    }

    private SegmentedButton spans() {
        SegmentedButton segments = new SegmentedButton();
        for (int seconds : GroupModel.SPANS) {
            ToggleButton button = new ToggleButton(t("group.span." + seconds));
            button.setId("span-" + seconds);
            button.setSelected(seconds == model.spanProperty().get());
            button.setOnAction(event -> {
                button.setSelected(true);
                model.spanProperty().set(seconds);
            });
            segments.getButtons().add(button);
        }
        return segments;
    }

    private void openReset() {
        model.state()
                .best()
                .ifPresent(seen -> reset.open(seen.group().partitions().size()));
    }

    private void showReset(Optional<GroupModel.Wish> wish) {
        boolean isThere = columns.getChildren().contains(reset.card());
        if (wish.isPresent() && !isThere) {
            columns.getChildren().add(reset.card());
        } else if (wish.isEmpty() && isThere) {
            columns.getChildren().remove(reset.card());
        }
    }

    private void tables() {
        var bar = Tables.<GroupView.Partition>column(t("group.bar", BAR_MESSAGES), 170, GroupScreen::bar);
        var redelivered = Tables.<GroupView.Partition>text(
                t("group.redelivered"), 80, row -> Figures.count(row.redelivered()), "figure");
        var in = Tables.<GroupView.Partition>text(t("group.in"), 60, row -> Figures.rate(row.inPerSecond()), "figure");
        var client = Tables.<GroupView.Member>text(t("group.client"), 120, GroupView.Member::client, "muted");
        var pulled = Tables.<GroupView.Member>text(t("group.pulled"), 84, row -> ago(row.lastPullMillis()), "figure");
        var delivered = Tables.<GroupView.Member>text(
                t("group.delivered"), 84, row -> Figures.count(row.delivered()), "figure");
        var since = Tables.<GroupView.InHand>text(t("group.since"), 90, row -> ago(row.sinceMillis()), "figure");
        var delivery = Tables.<GroupView.InHand>text(
                t("group.delivery"), 90, row -> Figures.count(row.deliveries()), "figure");
        partitions
                .getColumns()
                .setAll(List.of(
                        Tables.text(t("group.partition"), 64, row -> String.valueOf(row.partition())),
                        Tables.text(t("group.settled"), 84, row -> Figures.count(row.settledTo()), "figure"),
                        bar,
                        Tables.text(t("group.last"), 84, row -> Figures.count(row.lastSequence()), "figure"),
                        Tables.text(t("group.hand"), 64, row -> Figures.count(row.inHand()), "figure"),
                        Tables.text(t("group.new"), 84, row -> Figures.count(row.undelivered()), "figure"),
                        redelivered,
                        in));
        members.getColumns()
                .setAll(List.of(
                        Tables.column(t("group.member"), 150, GroupScreen::member),
                        client,
                        pulled,
                        Tables.text(t("group.acked"), 84, row -> ago(row.lastAckMillis()), "figure"),
                        Tables.text(t("group.hand"), 64, row -> Figures.count(row.inHand()), "figure"),
                        Tables.text(t("group.takes"), 72, GroupScreen::takes, "figure"),
                        delivered));
        inHand.getColumns()
                .setAll(List.of(
                        Tables.text(t("group.partition"), 70, row -> String.valueOf(row.partition())),
                        Tables.text(t("group.sequence"), 100, row -> Figures.count(row.sequence()), "figure"),
                        Tables.text(t("group.member"), 160, GroupScreen::holder),
                        since,
                        delivery));
        // Beside the pane of a reset, a small window has half the room.
        Tables.makeRoom(partitions, List.of(in, redelivered, bar));
        Tables.makeRoom(members, List.of(client, delivered, pulled));
        Tables.makeRoom(inHand, List.of(delivery, since));
        List.of(partitions, members, inHand)
                .forEach(table -> table.getStyleClass().add("tight"));
        members.setPlaceholder(Labels.text(t("group.no.members"), "faint"));
        inHand.setPlaceholder(Labels.text(t("group.none.in.hand"), "faint"));
    }

    private static void bar(TableCell<GroupView.Partition, GroupView.Partition> cell, GroupView.Partition row) {
        PositionBar bar = new PositionBar(row.settledTo(), row.deliveredTo(), row.lastSequence(), BAR_MESSAGES);
        bar.setPrefSize(cell.getTableColumn().getWidth() - 20, Tables.ROW - 6);
        cell.setGraphic(bar);
    }

    private static void member(TableCell<GroupView.Member, GroupView.Member> cell, GroupView.Member row) {
        cell.setText(row.names().isEmpty() ? t("group.nameless") : row.names());
        cell.getStyleClass().remove("faint");
        if (!row.active()) {
            cell.setText(t("group.gone", row.names()));
            cell.getStyleClass().add("faint");
        }
    }

    private static String takes(GroupView.Member row) {
        return row.ackMillis() == null ? Figures.UNKNOWN : Figures.span(Math.round(row.ackMillis()));
    }

    private static String holder(GroupView.InHand row) {
        return row.waits() ? t("group.waits") : row.member().isEmpty() ? Figures.UNKNOWN : row.member();
    }

    private String ago(@Nullable Long millis) {
        return millis == null || millis == 0 ? Figures.UNKNOWN : Figures.span(clock.millis() - millis);
    }

    private void show(GroupModel.Seen seen) {
        GroupView view = seen.group();
        GroupsView.Row row = view.summary();
        boolean isTrouble = row.diagnosis().kind().needsSomebody();
        head.beside(
                Labels.pill(
                        isTrouble ? Glyph.TRIANGLE : Glyph.DOT,
                        GroupWords.diagnosis(row.diagnosis(), clock.millis()),
                        isTrouble ? "warn" : "ok"),
                Labels.pill(t("group.reads", StationName.of(row.station())), "accent"),
                Labels.text(
                        t(
                                "group.settings",
                                row.members(),
                                Figures.span(view.settings().ackWaitMillis()),
                                view.settings().maxDeliver()),
                        "key-value"));
        damage.setText(GroupWords.damage(view.damage()));
        pausing.set(doing.pause(row));
        pause.setText(pausing.get().action().text(".button"));
        ordering.set(doing.order(row, view.settings().isStrict()));
        strict.setText(ordering.get().action().text(".button"));
        removing.set(doing.remove(row, () -> desk.navigator().go(new Place.Groups())));
        Tables.update(partitions, view.partitions(), GroupView.Partition::partition);
        Tables.update(members, view.members(), GroupView.Member::names);
        Tables.update(inHand, view.inHand(), message -> message.partition() + "/" + message.sequence());
        lagTitle.setText(t("group.lag", Figures.count(row.lag()), GroupWords.trend(row)));
        StationHistoryView history = seen.history();
        if (history != null) {
            charts(row, history);
        }
    }

    private void charts(GroupsView.Row row, StationHistoryView history) {
        StationHistoryView.Lag known = history.groups().get(row.group());
        if (known == null) {
            return;
        }
        List<String> names = history.groups().keySet().stream().sorted().toList();
        String colour = Palette.groupToken(names.indexOf(row.group()));
        List<LineChart.Event> ticks = history.events().reversed().stream()
                .filter(event ->
                        event.about().group() == null || event.about().group().equals(row.group()))
                .limit(TICKS_MAX)
                .map(event -> new LineChart.Event(
                        (history.endMillis() - event.atMillis()) / (double) history.stepMillis(), event.text()))
                .toList();
        LineChart.Times times = new LineChart.Times(history.endMillis(), history.stepMillis());
        lag.show(
                List.of(
                        new LineChart.Series(t("group.hand"), colour, known.ackPending(), true),
                        new LineChart.Series(
                                t("groups.lag"), colour, sum(known.undelivered(), known.ackPending()), true)),
                ticks,
                "",
                times);
        oldest.show(
                List.of(new LineChart.Series(t("groups.oldest"), colour, seconds(known.oldestMillis()), false)),
                List.of(),
                " s",
                times);
    }

    private static List<@Nullable Double> sum(List<@Nullable Double> one, List<@Nullable Double> other) {
        List<@Nullable Double> sum = new ArrayList<>();
        for (int i = 0; i < one.size(); i++) {
            Double left = one.get(i);
            Double right = i < other.size() ? other.get(i) : null;
            sum.add(left == null || right == null ? null : (Double) (left + right));
        }
        return sum;
    }

    private static List<@Nullable Double> seconds(List<@Nullable Double> millis) {
        List<@Nullable Double> seconds = new ArrayList<>();
        for (Double value : millis) {
            seconds.add(value == null ? null : (Double) (value / 1000));
        }
        return seconds;
    }
}
