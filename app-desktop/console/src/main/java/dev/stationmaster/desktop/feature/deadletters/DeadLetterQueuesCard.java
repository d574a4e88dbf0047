package dev.stationmaster.desktop.feature.deadletters;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.replay.ReplayDialog;
import dev.stationmaster.desktop.replay.ReplayInput;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.DeadLetterQueuesView;
import dev.stationmaster.gateway.contract.DeadLetterQueuesView.Cause;
import java.time.Clock;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The messages in AMQP dead-letter queues by cause, each with a way back. Hidden while there are none.
final class DeadLetterQueuesCard {
    private static final double ROW_HEIGHT = 40;
    private static final int ROWS_VISIBLE_MAX = 4;

    private final Desk desk;
    private final LiveModel<DeadLetterQueuesView> model;
    private final VBox rows = new VBox();
    private final ScrollPane scroll = new ScrollPane(rows);
    private final VBox card = new VBox();
    private final Card content = Card.titled(t("dead.queues")).with(scroll);
    private DeadLetterQueuesView shown = DeadLetterQueuesView.NONE;

    /// @param station `""` for all
    DeadLetterQueuesCard(Desk desk, Lifetime life, String station) {
        this.desk = desk;
        this.model = new LiveModel<>(desk.runner(), Clock.systemUTC()) {
            @Override
            protected BackgroundTask.Work<DeadLetterQueuesView> request() {
                ConsoleLink cluster = desk.session().link();
                return _ -> {
                    DeadLetterQueuesView all = cluster.replays().deadLetterQueues("");
                    return station.isEmpty() ? all : all.of(station);
                };
            }
        };
        scroll.setFitToWidth(true);
        scroll.setFocusTraversable(false);
        card.setId("dead-letter-queues");
        card.setMinHeight(Region.USE_PREF_SIZE);
        card.setVisible(false);
        card.managedProperty().bind(card.visibleProperty());
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    Region node() {
        return card;
    }

    LiveModel<DeadLetterQueuesView> model() {
        return model;
    }

    private void show(DeadLetterQueuesView view) {
        if (view.equals(shown)) {
            return;
        }
        shown = view;
        rows.getChildren().setAll(view.causes().stream().map(this::row).toList());
        view.unreadable()
                .forEach(station -> rows.getChildren()
                        .add(sized(Labels.row(
                                12,
                                Labels.text(
                                        t("dead.queues.unreadable", StationName.queueLabel(station)),
                                        "tone-text-warn")))));
        scroll.setPrefViewportHeight(
                ROW_HEIGHT * Math.min(ROWS_VISIBLE_MAX, rows.getChildren().size()));
        card.setVisible(!rows.getChildren().isEmpty());
        card.getChildren().setAll(card.isVisible() ? List.of(content) : List.of());
    }

    private HBox row(Cause cause) {
        String count = cause.isPartial()
                ? t("dead.queues.partial", Figures.count(cause.count()))
                : Figures.count(cause.count());
        String text = VisibleText.line(t("dead.queues.cause", cause.failedQueue(), cause.reason(), cause.queue()));
        Label number = Labels.text(count, "strong");
        number.setMinWidth(Region.USE_PREF_SIZE);
        Button open = Labels.button(
                "act-open-queue",
                t("dead.queues.open"),
                () -> desk.navigator().go(Place.Messages.newest(cause.station())),
                "link");
        ReplayInput input = new ReplayInput(cause.station(), cause.moveBack().source(), text);
        Button back = desk.actions()
                .button(Deed.of(
                        Action.LETTERS_MOVE_BACK,
                        List.of(cause.station(), "--failed-queue=" + cause.failedQueue(), "--reason=" + cause.reason()),
                        () -> new ReplayDialog(desk, input).show()));
        return sized(Labels.row(12, number, Labels.text(text), Labels.spring(), open, back));
    }

    private static HBox sized(HBox row) {
        row.setMinHeight(ROW_HEIGHT);
        row.setPadding(new javafx.geometry.Insets(0, 16, 0, 16));
        return row;
    }
}
