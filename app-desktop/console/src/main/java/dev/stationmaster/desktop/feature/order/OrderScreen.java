package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.ordering.Verdict;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.TabScreen;
import dev.stationmaster.desktop.traffic.OrderCheck;
import dev.stationmaster.gateway.contract.OrderView;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// What the order of a consumer group can be relied on for, and the deliveries that say so.
final class OrderScreen implements TabScreen {
    private static final int CHECK_MESSAGES = 10_000;
    private static final double SIDE_WIDTH = 290;

    /// On a narrower page, the cards are above the lanes instead of beside them.
    private static final double WIDE = 1000;

    private final Desk desk;
    private final OrderModel model;
    private final Function<String, Place> placeOf;
    private final Clock clock;
    private final Label badge = Labels.pill("", "plain");
    private final Label found = Labels.text("", "muted");
    private final Label claim = Labels.paragraph("");
    private final Label evidence = Labels.paragraph("", "faint");

    private final Label across = Labels.pill("", "accent");
    private final Label acrossText = Labels.paragraph("", "muted");
    private final DeliveriesCard deliveries;
    private final OrderByKeyCard orderByKey;
    private final ComboBox<String> groups = new ComboBox<>();
    private final Deed check;
    private final HBox tools;
    private final FindingsCard findings;
    private final StatePane<OrderModel.Snapshot> root;

    /// @param placeOf the place of this screen for another group
    /// @param nodes the size of the cluster
    OrderScreen(
            Desk desk,
            Lifetime life,
            OrderModel model,
            Function<String, Place> placeOf,
            IntSupplier nodes,
            Clock clock) {
        this.desk = desk;
        this.model = model;
        this.placeOf = placeOf;
        this.clock = clock;
        findings = new FindingsCard(desk, life, model.station());
        orderByKey = new OrderByKeyCard(desk, life, model, this::showLanesByKey);
        deliveries = new DeliveriesCard(desk, life, model, this::showOrder);
        check = Deed.of(Action.ORDER_CHECK, List.of(), () -> new CheckDialog(desk, nodes.getAsInt(), shape()).show());
        groups.setId("order-group");
        groups.setAccessibleText(t("order.group"));
        groups.setConverter(Labels.choices(name -> t("order.group.name", VisibleText.line(GroupLabel.of(name)))));
        groups.setMaxWidth(380);
        groups.setVisible(false);
        Button run = desk.actions().button(check);
        run.setMinWidth(Region.USE_PREF_SIZE);
        tools = Labels.row(10, groups, run);
        Card list = findings.node();

        list.setMinHeight(140);
        list.setPrefHeight(170);
        StatePane.Offer noGroup = new StatePane.Offer(
                Glyph.GROUPS,
                t("order.no.group"),
                t("order.no.group.detail"),
                t("station.connect"),
                () -> desk.navigator().go(new Place.Connect()));
        root = new StatePane<>(life, page(life, list), model, Map.of(ViewState.Reason.NONE_EXIST, noGroup));
        life.follow(
                model.stateProperty(),
                state -> state.best().map(OrderModel.Snapshot::view).ifPresent(this::show));
        life.follow(groups.valueProperty(), this::onGroupSelected);
    }

    private void showLanesByKey() {
        deliveries.showByKey();
    }

    private void onGroupSelected(@Nullable String name) {
        if (name != null && !name.equals(model.group())) {
            deliveries.reset();
            model.selectGroup(name);
            desk.navigator().refine(placeOf.apply(name));
        }
    }

    /// A check that resembles this group.
    private OrderCheck.Shape shape() {
        OrderView view = model.state().best().map(OrderModel.Snapshot::view).orElse(null);
        OrderCheck.Shape shape = new OrderCheck.Shape(
                CHECK_MESSAGES,
                view == null ? 1 : Math.clamp(view.lanes().size(), 1, OrderCheck.Shape.PARTITIONS_MAX),
                0,
                view == null ? 1 : Math.clamp(view.members(), 1, OrderCheck.Shape.MEMBERS_MAX),
                view != null && view.maxAckPending() == 1,
                false);
        return view != null && view.keyGuarantee() != null ? shape.withOrderByKey() : shape;
    }

    @Override
    public Node tools() {
        return tools;
    }

    @Override
    public List<Deed> deeds() {
        return Stream.concat(Stream.of(check), Stream.ofNullable(orderByKey.deed()))
                .toList();
    }

    @Override
    public boolean escape() {
        return deliveries.escape();
    }

    @Override
    public Region node() {
        return root;
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model);
    }

    private VBox page(Lifetime life, Card list) {
        badge.setId("order-badge");
        across.setId("order-across");
        List<Card> cards = List.of(
                card(350, Labels.row(10, badge, found), claim, evidence),
                card(400, orderByKey.lines()),
                card(280, across, acrossText));
        HBox above = new HBox(12);
        above.setMinHeight(Region.USE_PREF_SIZE);
        VBox beside = new VBox(12);
        beside.setMinWidth(SIDE_WIDTH);
        beside.setPrefWidth(SIDE_WIDTH);
        HBox lanes = new HBox(12, deliveries.node(), beside);
        deliveries.node().setMinWidth(0);
        HBox.setHgrow(deliveries.node(), Priority.ALWAYS);
        VBox.setVgrow(lanes, Priority.ALWAYS);
        VBox page = new VBox(12, above, lanes, list);
        life.follow(page.widthProperty().map(width -> width.doubleValue() >= WIDE), isWide -> {
            (isWide ? beside : above).getChildren().setAll(cards);
            beside.setManaged(isWide);
            above.setManaged(!isWide);
        });
        return page;
    }

    private static Card card(double width, Node... lines) {
        VBox body = new VBox(6, lines);
        body.getStyleClass().add("card-body");
        Card card = new Card(body);
        card.setPrefWidth(width);
        card.setMinWidth(180);
        HBox.setHgrow(card, Priority.ALWAYS);
        VBox.setVgrow(card, Priority.ALWAYS);
        return card;
    }

    private void showOrder(OrderView view, Optional<LaneKeyOrder> byKey) {
        Verdict verdict = byKey.filter(_ -> view.recording() != OrderView.Recording.OFF)
                .map(LaneKeyOrder::verdict)
                .orElseGet(() -> Verdict.of(view, clock.millis()));
        badge.setText(verdict.badge());
        Labels.setPillTone(badge, verdict.tone());
        found.setText(verdict.findings() == 0 ? "" : t("order.found", verdict.findings()));
        claim.setText(verdict.claim());
        evidence.setText(verdict.evidence());
        findings.show(byKey.map(LaneKeyOrder::findings).orElse(view.findings()));
        orderByKey.show(view, byKey.isPresent());
    }

    private void showScope(OrderView view) {
        int spreadKeys = view.keys() == null ? 0 : view.keys().inSeveralPartitions();
        Labels.setPillTone(across, spreadKeys > 0 ? "warn" : "accent");
        if (spreadKeys > 0) {
            across.setText(t("order.across.keys"));
            acrossText.setText(t("order.across.keys.text", spreadKeys));
            return;
        }
        boolean isShared = !view.otherGroups().isEmpty();
        boolean isSpread = view.lanes().size() > 1;
        across.setText(
                t(isShared ? "order.across.groups" : isSpread ? "order.across.partitions" : "order.across.none"));
        acrossText.setText(
                isShared
                        ? t("order.across.groups.text", GroupLabel.ofAll(view.otherGroups()))
                        : t(isSpread ? "order.across.partitions.text" : "order.across.none.text"));
    }

    private void show(OrderView view) {
        showScope(view);
        List<String> names = Stream.concat(Stream.of(model.group()), view.otherGroups().stream())
                .sorted()
                .toList();
        if (!groups.getItems().equals(names)) {
            groups.getItems().setAll(names);
        }
        groups.setValue(model.group());
        groups.setVisible(true);
    }
}
