package dev.stationmaster.desktop.feature.groups;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.CellLinks;
import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PageHead;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.PositionBar;
import dev.stationmaster.desktop.control.Severity;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.TabStrip;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.ClientText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.GroupWords;
import dev.stationmaster.desktop.i18n.KeyOrderText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.services.GroupProblems;
import dev.stationmaster.desktop.shell.AttentionModel;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.ProblemScope;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.BlockedKeys;
import dev.stationmaster.gateway.contract.GroupView;
import dev.stationmaster.gateway.contract.GroupsView;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// One consumer group: its lag in messages and in time, its place in each partition, its members, the messages
/// that are out, and the way to put it elsewhere.
public final class GroupScreen implements Screen {
    private static final int MEMBERS_TAB = 1;
    private static final int KEYS_TAB = 3;

    /// The tables show at least this many rows if they have them, even if the page then scrolls.
    private static final int ROWS_SHOWN = 6;

    private final Desk desk;
    private final GroupModel model;
    private final AttentionModel attention;
    private final Clock clock;
    private final GroupDeeds doing;
    private final PageHead head;
    private final GroupSessionLink session;
    private final LagCharts charts;
    private final AdvicePane advice;
    private final BooleanProperty hasAdvice = new SimpleBooleanProperty();
    private final TableView<PartitionRow> partitions = Tables.table("group-partitions");
    private final TableView<GroupView.Member> members = Tables.table("group-members");
    private final TableView<GroupView.InHand> inHand = Tables.table("group-in-hand");
    private final Label damage = Labels.paragraph("", "strip", "strip-bad");
    private final Label filters = Labels.text("", "key-value");
    private final DeliveryBar delivery;
    private final BlockedKeysTable blockedKeys;
    private final StackPane tabBody = new StackPane();
    private final TabStrip tabs;
    private final ResetPane reset;
    private final LedgerPane ledger;
    private final HBox columns;
    private final VBox root;
    private final ObjectProperty<Deed> pausing = new SimpleObjectProperty<>();
    private final ObjectProperty<Deed> removing = new SimpleObjectProperty<>();
    private final ObjectProperty<Deed> ordering = new SimpleObjectProperty<>();
    private final Button pause;
    private final Button strict;
    private final HBox strictLink;
    private final Drawing headDrawing = new Drawing();
    private boolean hasShownKeyBlock;
    private boolean hasShownMembers;

    /// @param verdict creates the banner with the problems of a scope
    public GroupScreen(
            Desk desk,
            Lifetime life,
            GroupModel model,
            AttentionModel attention,
            Function<ObservableValue<ProblemScope>, Node> verdict,
            Clock clock) {
        this.attention = attention;
        this.desk = desk;
        this.model = model;
        this.clock = clock;
        this.doing = new GroupDeeds(desk, model);
        String label = GroupLabel.of(model.station(), model.group());
        head = new PageHead(
                label,
                List.of(
                        new PageHead.Crumb(
                                t("nav.groups"), () -> desk.navigator().go(new Place.Groups())),
                        new PageHead.Crumb(
                                StationName.of(model.station()),
                                () -> desk.navigator().go(new Place.Station(model.station()))),
                        new PageHead.Crumb(label, () -> {})));
        // Made once: one of them may have the focus.
        pause = desk.actions().button(life, Action.GROUP_PAUSE, pausing);
        strict = desk.actions().button(life, Action.GROUP_STRICT, ordering, "link");
        session = new GroupSessionLink(desk, model.group());
        head.actions(
                session.button(),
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
        charts = new LagCharts(desk, life, model.station(), model.group(), clock);
        Card chart = charts.card();
        advice = new AdvicePane(desk, true);
        // The reset pane and the banner for a silent partition need its space.
        advice.visibleProperty().bind(hasAdvice.and(model.wishProperty().isEqualTo(Optional.empty())));
        advice.managedProperty().bind(advice.visibleProperty());
        tables();
        tabs = new TabStrip(tabBody);
        blockedKeys = new BlockedKeysTable(desk, model.station(), clock);
        strictLink = new HBox(strict);
        strictLink.setMinWidth(Region.USE_PREF_SIZE);
        delivery = new DeliveryBar(desk, life, model, strictLink);
        tabs.add("tab-group-partitions", t("group.partitions"), partitions);
        tabs.add("tab-members", t("group.members"), members);
        tabs.add("tab-in-hand", t("group.in.hand"), inHand);
        tabs.add("tab-blocked-keys", t("keys.title"), blockedKeys.node());
        tabs.setShown(KEYS_TAB, false);
        tabs.select(0);
        tabBody.setMinHeight(Region.USE_PREF_SIZE);
        VBox left = new VBox(12, chart, new Card(tabs).with(tabBody));
        VBox.setVgrow(chart, Priority.ALWAYS);
        // Below a long warning, chart and tables scroll.
        PlainScroll main = new PlainScroll(left);
        main.setFitToHeight(true);
        tabs.addEventHandler(ActionEvent.ACTION, _ -> main.setVvalue(main.getVmax()));
        HBox.setHgrow(main, Priority.ALWAYS);
        reset = new ResetPane(desk, life, model, doing);
        ledger = new LedgerPane(desk, life, model.station(), model.group());
        columns = new HBox(12, main, ledger.card());
        StatePane<GroupView> states = new StatePane<>(life, columns, model, Map.of());
        VBox.setVgrow(states, Priority.ALWAYS);
        damage.setId("group-damage");
        damage.setMaxWidth(Double.MAX_VALUE);
        damage.visibleProperty().bind(damage.textProperty().isNotEmpty());
        damage.managedProperty().bind(damage.visibleProperty());
        filters.setId("group-filters");
        filters.visibleProperty().bind(filters.textProperty().isNotEmpty());
        filters.managedProperty().bind(filters.visibleProperty());
        Node banner = verdict.apply(model.stateProperty().map(state -> scope(state.best())));
        root = new VBox(12, head, banner, damage, advice, delivery, filters, states);
        root.setId("screen-group");
        life.follow(model.wishProperty(), this::showReset);
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
        life.follow(attention.stateProperty(), _ -> model.state().best().ifPresent(this::show));
    }

    private ProblemScope scope(Optional<GroupView> loaded) {
        return loaded.map(view -> ProblemScope.details(
                        item -> GroupProblems.concerns(item, view.summary()),
                        t("service.clear", GroupLabel.of(model.station(), model.group()))))
                .orElse(ProblemScope.details(_ -> false, ""));
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model, attention);
    }

    @Override
    public List<Deed> deeds() {
        return Stream.of(pausing.get(), ordering.get(), delivery.deed(), removing.get())
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public boolean escape() {
        boolean isOpen = model.wishProperty().get().isPresent();
        model.wishProperty().set(Optional.empty());
        return isOpen;
    }

    private void openReset() {
        model.state().best().ifPresent(view -> reset.open(PartitionRow.of(view).size()));
    }

    private void showReset(Optional<GroupModel.Wish> wish) {
        Card side = wish.isPresent() ? reset.card() : ledger.card();
        if (!columns.getChildren().contains(side)) {
            columns.getChildren().set(1, side);
        }
    }

    private void tables() {
        var bar = Tables.<PartitionRow>column(t("group.bar"), 170, GroupScreen::bar);
        var last = count(t("group.last"), 84, GroupView.Partition::lastSequence);
        var redelivered = count(t("group.redelivered"), 80, GroupView.Partition::redelivered);
        var in = figure(t("group.in"), 60, partition -> Figures.rate(partition.inPerSecond()));
        var client = Tables.<GroupView.Member>text(t("group.client"), 120, row -> ClientText.of(row.client()), "muted");
        var pulled = Tables.<GroupView.Member>text(t("group.pulled"), 84, row -> ago(row.lastPullMillis()), "figure");
        var delivered = Tables.<GroupView.Member>text(
                t("group.delivered"), 84, row -> Figures.count(row.delivered()), "figure");
        var failures =
                Tables.<GroupView.Member>text(t("group.failures"), 150, row -> GroupWords.failures(row.counts()));
        var since = Tables.<GroupView.InHand>text(t("group.since"), 90, row -> ago(row.sinceMillis()), "figure");
        var delivery = Tables.<GroupView.InHand>text(
                t("group.delivery"), 90, row -> Figures.count(row.deliveries()), "figure");
        partitions
                .getColumns()
                .setAll(List.of(
                        Tables.text(t("group.partition"), 64, row -> String.valueOf(row.number())),
                        count(t("group.settled"), 84, GroupView.Partition::settledTo),
                        bar,
                        last,
                        count(t("group.hand"), 64, GroupView.Partition::inHand),
                        count(t("group.new"), 84, GroupView.Partition::undelivered),
                        redelivered,
                        in));
        members.getColumns()
                .setAll(List.of(
                        Tables.column(t("group.member"), 150, this::member),
                        client,
                        pulled,
                        Tables.text(t("group.acked"), 84, row -> ago(row.lastAckMillis()), "figure"),
                        Tables.text(t("group.hand"), 64, row -> Figures.count(row.inHand()), "figure"),
                        Tables.text(t("group.takes"), 72, GroupScreen::takes, "figure"),
                        delivered,
                        failures));
        inHand.getColumns()
                .setAll(List.of(
                        Tables.text(t("group.partition"), 70, row -> String.valueOf(row.partition())),
                        Tables.text(t("group.sequence"), 100, row -> Figures.count(row.sequence()), "figure"),
                        Tables.text(t("group.member"), 160, GroupScreen::holder),
                        since,
                        delivery));
        // Beside the pane of a reset, a small window has half the room.
        Tables.makeRoom(partitions, List.of(in, redelivered, bar, last));
        Tables.makeRoom(members, List.of(client, delivered, pulled, failures));
        Tables.makeRoom(inHand, List.of(delivery, since));
        List.of(partitions, members, inHand)
                .forEach(table -> table.getStyleClass().add("tight"));
        CellLinks.onEnter(members, this::openConnection);
        members.setPlaceholder(Labels.text(t("group.no.members"), "faint"));
        inHand.setPlaceholder(Labels.text(t("group.none.in.hand"), "faint"));
    }

    private static TableColumn<PartitionRow, PartitionRow> count(
            String title, double width, ToLongFunction<GroupView.Partition> value) {
        return figure(title, width, partition -> Figures.count(value.applyAsLong(partition)));
    }

    private static TableColumn<PartitionRow, PartitionRow> figure(
            String title, double width, Function<GroupView.Partition, String> text) {
        return Tables.text(
                title, width, row -> row.figures() == null ? Figures.UNKNOWN : text.apply(row.figures()), "figure");
    }

    private static void bar(TableCell<PartitionRow, PartitionRow> cell, PartitionRow row) {
        GroupView.Partition figures = row.figures();
        if (figures == null) {
            cell.setGraphic(Labels.text(t("group.partition.silent"), "tone-text-warn"));
            cell.setAccessibleText(t("group.partition.silent"));
            cell.setTooltip(null);
            return;
        }
        PositionBar bar = new PositionBar(0, figures.inHand(), figures.undelivered(), row.scale());
        bar.prefWidthProperty().bind(cell.widthProperty().subtract(20));
        bar.setPrefHeight(Tables.ROW - 6);
        cell.setGraphic(bar);
        cell.setAccessibleText(
                t("group.bar.counts", Figures.count(figures.inHand()), Figures.count(figures.undelivered())));
        if (cell.getTooltip() == null) {
            cell.setTooltip(new Tooltip());
        }
        cell.getTooltip().setText(cell.getAccessibleText());
    }

    private void member(TableCell<GroupView.Member, GroupView.Member> cell, GroupView.Member row) {
        cell.setText(row.names().isEmpty() ? t("group.nameless") : StationName.inText(row.names()));
        cell.getStyleClass().remove("faint");
        if (!row.active()) {
            cell.setText(t("group.gone", StationName.inText(row.names())));
            cell.getStyleClass().add("faint");
        }
        CellLinks.set(cell, hasConnection(row), this::openConnection);
    }

    private boolean hasConnection(GroupView.Member row) {
        return row.active() && desk.session().rights().manages();
    }

    private void openConnection(GroupView.Member row) {
        if (hasConnection(row)) {
            desk.navigator().go(Place.Connections.ofMember(model.station(), model.group(), row.names()));
        }
    }

    private static String takes(GroupView.Member row) {
        return row.ackMillis() == null ? Figures.UNKNOWN : Figures.span(Math.round(row.ackMillis()));
    }

    private static String holder(GroupView.InHand row) {
        return row.waits()
                ? t("group.waits")
                : row.member().isEmpty() ? Figures.UNKNOWN : GroupLabel.ofProducer(row.member());
    }

    private String ago(@Nullable Long millis) {
        return millis == null || millis == 0 ? Figures.UNKNOWN : Figures.span(clock.millis() - millis);
    }

    private void show(GroupView view) {
        GroupsView.Row row = view.summary();
        session.update(head, row.station());
        List<Item> problems = new GroupProblems(attention.all()).of(row);
        boolean isNormal = !row.diagnosis().kind().needsSomebody();
        String diagnosis = problems.isEmpty()
                ? GroupWords.status(view, clock.millis())
                : GroupWords.status(row, problems.getFirst(), clock.millis());
        boolean isFine = isNormal
                && view.causes().isEmpty()
                && attention.all().unchecked().isEmpty();
        String tone = problems.isEmpty()
                ? isFine ? "ok" : "plain"
                : Severity.tone(problems.getFirst().severity());

        String settings = t(
                GroupLabel.isOfQueue(row.station(), row.group()) ? "group.settings.queue" : "group.settings",
                row.members(),
                Figures.span(view.settings().ackWaitMillis()),
                view.settings().maxDeliver() < 0
                        ? t("group.unlimited")
                        : view.settings().maxDeliver());
        headDrawing.of(
                List.of(tone, diagnosis, settings),
                () -> head.beside(
                        Labels.pill(problems.isEmpty() ? Glyph.DOT : Glyph.TRIANGLE, diagnosis, tone),
                        Labels.text(settings, "key-value")));
        ledger.show(view.ledger());
        damage.setText(GroupWords.damage(view.damage()));
        filters.setText(
                view.settings().filterCount() == 0 ? "" : t("group.filters", GroupWords.filters(view.settings())));
        pausing.set(doing.pause(row));
        pause.setText(pausing.get().action().text(".button"));
        ordering.set(doing.order(row, view.settings().isStrict()));
        strict.setText(ordering.get().action().text(".button"));
        removing.set(doing.remove(row, () -> desk.navigator().go(new Place.Groups())));
        Tables.update(partitions, PartitionRow.of(view), PartitionRow::number);
        Tables.update(members, view.members(), GroupView.Member::names);
        Tables.update(inHand, view.inHand(), message -> message.partition() + "/" + message.sequence());
        int rows = Math.max(
                partitions.getItems().size(),
                view.blockedKeys() == null ? view.members().size() : ROWS_SHOWN);
        tabBody.setPrefHeight(Tables.ROW * (1 + Math.clamp(rows, 3, ROWS_SHOWN)));
        hasAdvice.set(
                !isNormal && !AdvicePane.isExplained(problems) && view.missing().isEmpty());
        advice.show(row, KeyOrderText.culprit(view), problems, clock.millis());
        if (AdvicePane.isExplained(problems) && !hasShownMembers) {
            hasShownMembers = true;
            tabs.select(MEMBERS_TAB);
        }
        charts.refresh(row);
        delivery.show(view);
        showBlockedKeys(view);
    }

    /// Their tab takes the place of the link to strict order, and is selected once when a key is the cause of the lag.
    private void showBlockedKeys(GroupView view) {
        BlockedKeys keys = view.blockedKeys();
        tabs.setShown(KEYS_TAB, keys != null);
        strictLink.setVisible(keys == null);
        blockedKeys.show(keys == null ? List.of() : keys.blocked());
        if (keys != null && view.summary().diagnosis().keyBlock() != null && !hasShownKeyBlock) {
            hasShownKeyBlock = true;
            tabs.select(KEYS_TAB);
        }
    }
}
