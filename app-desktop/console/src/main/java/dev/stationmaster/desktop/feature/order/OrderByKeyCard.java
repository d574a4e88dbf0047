package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.GroupChange;
import dev.stationmaster.gateway.contract.KeyGuarantee;
import dev.stationmaster.gateway.contract.KeySample;
import dev.stationmaster.gateway.contract.OrderView;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/// Offers to order the group by the key of the lanes, with the parallelism that the loaded messages would allow.
final class OrderByKeyCard {
    private final Desk desk;
    private final OrderModel model;
    private final Label text = Labels.paragraph("", "muted");
    private final ObjectProperty<@Nullable Deed> ordering = new SimpleObjectProperty<>();
    private final Button choose;
    private final HBox apply;
    private final HBox head;

    /// @param showLanesByKey lets the user choose a key
    OrderByKeyCard(Desk desk, Lifetime life, OrderModel model, Runnable showLanesByKey) {
        this.desk = desk;
        this.model = model;
        text.setId("order-by-key-text");
        choose = Labels.button("act-choose-key", t("order.by-key.choose"), showLanesByKey, "link");
        choose.setVisible(false);
        choose.managedProperty().bind(choose.visibleProperty());
        apply = new HBox(desk.actions().button(life, Action.GROUP_ORDER_BY, ordering, "main"));
        apply.visibleProperty().bind(ordering.isNotNull());
        apply.managedProperty().bind(apply.visibleProperty());
        Label title = Labels.text(t("order.by-key.title"), "strong");
        title.visibleProperty().bind(ordering.isNull());
        title.managedProperty().bind(title.visibleProperty());
        Button openGroup = Labels.button(
                "act-open-group",
                t("order.open.group"),
                () -> desk.navigator().go(new Place.Group(model.station(), model.group())),
                "link");
        openGroup.managedProperty().bind(choose.visibleProperty().not());
        openGroup.visibleProperty().bind(openGroup.managedProperty());
        head = Labels.row(10, title, apply, Labels.spring(), choose, openGroup);
    }

    Node[] lines() {
        return new Node[] {head, text};
    }

    /// Null unless the lanes are by a key that the group can be ordered by.
    @Nullable
    Deed deed() {
        return ordering.get();
    }

    /// @param isOtherKey whether the lanes are by a key that the group is not ordered by
    void show(OrderView view, boolean isOtherKey) {
        KeySample sample = view.keys();
        KeyGuarantee ordered = view.keyGuarantee();
        boolean isStrict = view.maxAckPending() == 1;
        choose.setVisible(!isOtherKey
                && ordered == null
                && !isStrict
                && desk.actions().isOpen(Action.GROUP_ORDER_BY, model.station()));
        boolean isOffered = isOtherKey
                && sample != null
                && !sample.decoded()
                && sample.source().equals(model.keyField());
        ordering.set(sample != null && isOffered ? orderBy(sample.source()) : null);
        String sentence;
        if (isOtherKey) {
            sentence = sample == null ? t("delivery.unsupported") : parallelism(sample);
        } else if (ordered != null) {
            sentence = t("order.by-key.is", ordered.orderBy())
                    + (sample == null || sample.messages() == 0 ? "" : " " + parallelism(sample));
        } else {
            sentence = t(isStrict ? "order.strict.is" : "order.by-key.advice");
        }
        text.setText(VisibleText.line(sentence));
    }

    private static String parallelism(KeySample sample) {
        if (sample.decoded()) {
            return t("order.by-key.decoded");
        }
        if (sample.messages() == 0) {
            return t("order.by-key.no-sample");
        }
        String estimate = t("order.by-key.parallelism", sample.distinct(), sample.parallelism());
        return sample.withoutKey() == 0
                ? estimate
                : estimate + " " + t("order.by-key.missing", sample.withoutKey(), sample.messages());
    }

    private Deed orderBy(String key) {
        String station = model.station();
        String group = model.group();
        return Deed.of(Action.GROUP_ORDER_BY, List.of(station, group, "--order-by=" + key), () -> {
            ConsoleLink link = desk.session().link();
            model.once(
                    Action.GROUP_ORDER_BY.id(),
                    _ -> {
                        link.changeGroup(
                                station,
                                group,
                                GroupChange.builder().orderBy(key).build());
                        return t("order.by-key.done", GroupLabel.of(group), key);
                    },
                    desk.notices()::done,
                    desk.notices()::failed);
        });
    }
}
