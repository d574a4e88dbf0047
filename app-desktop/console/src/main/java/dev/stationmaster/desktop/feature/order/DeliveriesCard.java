package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.LanesChart;
import dev.stationmaster.desktop.control.LanesChart.Axis;
import dev.stationmaster.desktop.control.LanesChart.Lane;
import dev.stationmaster.desktop.control.LanesChart.Mark;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.gateway.contract.Guarantee;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.OrderView;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;

/// The lanes of a consumer group with their controls and legend.
final class DeliveriesCard {
    enum Grouping {
        PARTITION,
        MEMBER,
        KEY
    }

    private static final double KEY_FIELD_WIDTH = 130;

    private final OrderModel model;
    private final BiConsumer<OrderView, Optional<LaneKeyOrder>> onShown;
    private final LanesChart chart;
    private final MessagePreviews previews;
    private final ComboBox<Grouping> grouping = choice("order-grouping", "order.grouping", Grouping.values());
    private final ComboBox<Axis> axis = choice("order-axis", "order.axis", Axis.values());
    private final ComboBox<String> keyField = new ComboBox<>();
    private final Label title = Labels.text("", "card-title");
    private final Card card;
    private boolean isUpdatingKeys;

    /// @param onShown gets each view that is drawn, with the order within its keys if the lanes are by a key that
    ///     the group is not ordered by
    DeliveriesCard(Desk desk, Lifetime life, OrderModel model, BiConsumer<OrderView, Optional<LaneKeyOrder>> onShown) {
        this.model = model;
        this.onShown = onShown;
        chart = new LanesChart(life, desk.theme());
        previews = new MessagePreviews(model.station(), desk.session()::link, desk.runner(), chart::refreshCard);
        chart.setHandlers(
                this::describe,
                mark -> {
                    MessagePlace place = OrderLanes.place(mark);
                    desk.navigator().go(new Place.Journey(model.station(), place.partition(), place.sequence()));
                },
                this::onViewChanged);
        keyField.setId("order-key-field");
        keyField.setAccessibleText(t("order.key.field"));

        keyField.setConverter(Labels.choices(VisibleText::line));
        keyField.setTooltip(new Tooltip(t("order.key.field")));
        keyField.setPrefWidth(KEY_FIELD_WIDTH);
        keyField.visibleProperty().bind(grouping.valueProperty().isEqualTo(Grouping.KEY));
        keyField.managedProperty().bind(keyField.visibleProperty());
        card = Card.titled("", grouping, keyField, axis, navigation(), chart.tableToggle("act-as-table"))
                .with(chart);
        title.setId("order-lanes-title");
        title.setMinWidth(Region.USE_PREF_SIZE);
        card.head().getChildren().set(0, title);
        card.head().setSpacing(6);
        card.getChildren().add(chart.legend());
        life.follow(model.stateProperty(), _ -> show());
        life.follow(axis.valueProperty(), _ -> show());
        life.follow(grouping.valueProperty(), chosen -> {
            model.setNeedsKeys(chosen == Grouping.KEY);
            show();
        });
        life.follow(keyField.valueProperty(), field -> {
            if (!isUpdatingKeys && field != null && !field.equals(model.keyField())) {
                model.selectKeyField(field);
            }
        });
    }

    Card node() {
        return card;
    }

    void showByKey() {
        grouping.setValue(Grouping.KEY);
        keyField.requestFocus();
    }

    boolean escape() {
        return chart.clearInspection();
    }

    void reset() {
        chart.showNewest();
    }

    private static <T extends Enum<T>> ComboBox<T> choice(String id, String key, T[] values) {
        ComboBox<T> box = new ComboBox<>();
        box.setId(id);
        box.setAccessibleText(t(key));
        box.getItems().setAll(values);
        box.setConverter(Labels.choices(value -> t(key + "." + value.name().toLowerCase(Locale.ROOT))));
        box.setValue(values[0]);
        box.setMinWidth(Region.USE_PREF_SIZE);
        return box;
    }

    private HBox navigation() {
        HBox row = Labels.row(
                3,
                button("earlier", Glyph.CHEVRON_LEFT, () -> chart.scrollPages(1)),
                button("later", Glyph.CHEVRON_RIGHT, () -> chart.scrollPages(-1)),
                button("newest", Glyph.TO_END, () -> {
                    chart.showNewest();
                    model.showNewest();
                }),
                button("zoom-out", Glyph.MINUS, () -> chart.zoom(-1)),
                button("zoom-in", Glyph.PLUS, () -> chart.zoom(1)));
        row.getStyleClass().add("lanes-buttons");
        row.disableProperty().bind(chart.tabularProperty());
        return row;
    }

    private static Button button(String name, Glyph glyph, Runnable action) {
        Button button = Labels.iconButton("act-lanes-" + name, glyph, t("lanes." + name), action);
        button.setTooltip(new Tooltip(t("lanes." + name)));
        return button;
    }

    private void onViewChanged() {
        updatePause();
        if (chart.isNearOldest()) {
            model.maybeLoadEarlier();
        }
    }

    private void updatePause() {
        if (chart.isFollowing()) {
            model.setUntil(0);
        } else if (model.untilMillis() == 0) {
            model.setUntil(chart.newestMillis());
        }
        title.setText(
                model.untilMillis() == 0
                        ? t("order.deliveries")
                        : t("order.deliveries.until", Figures.clock(model.untilMillis())));
    }

    private String describe(Mark mark) {
        MessagePlace place = OrderLanes.place(mark);
        return t(
                "order.mark",
                place.partition(),
                Figures.count(place.sequence()),
                mark.note().isEmpty() ? mark.stop().word() : mark.stop().word() + " (" + mark.note() + ")",
                mark.deliveries(),
                mark.member().isEmpty() ? t("journey.member.unknown") : GroupLabel.ofProducer(mark.member()),
                Figures.timeMillis(mark.atMillis()),
                previews.of(place));
    }

    private void show() {
        OrderModel.Snapshot snapshot = model.state().best().orElse(null);
        OrderView view = snapshot == null ? null : snapshot.view();
        if (snapshot == null || view == null) {
            return;
        }
        if (!keyField.getItems().equals(model.keyFields()) || !model.keyField().equals(keyField.getValue())) {
            isUpdatingKeys = true;
            keyField.getItems().setAll(model.keyFields());
            keyField.setValue(model.keyField());
            isUpdatingKeys = false;
        }
        Map<MessagePlace, String> keys = MessageKeys.of(view);
        Optional<LaneKeyOrder> byKey = grouping.getValue() == Grouping.KEY && !isCheckedByGateway(view)
                ? Optional.of(LaneKeyOrder.of(view, keys, model.untilMillis()))
                : Optional.empty();
        OrderLanes arranged =
                new OrderLanes(view, byKey.map(LaneKeyOrder::findings).orElse(view.findings()), model.untilMillis());
        List<Lane> lanes = switch (grouping.getValue()) {
            case PARTITION -> arranged.byPartition();
            case MEMBER -> arranged.byMember();
            case KEY -> arranged.byKey(keys);
        };
        int colorIndex = (int) view.otherGroups().stream()
                .filter(other -> other.compareTo(snapshot.group()) < 0)
                .count();
        chart.show(
                lanes,
                arranged.events(),
                axis.getValue(),
                Palette.groupToken(colorIndex),
                view.guarantee() == Guarantee.BROKEN);
        updatePause();
        onShown.accept(view, byKey);
    }

    private static boolean isCheckedByGateway(OrderView view) {
        return view.keyGuarantee() != null
                && view.keys() != null
                && view.keyGuarantee().orderBy().equals(view.keys().source());
    }
}
