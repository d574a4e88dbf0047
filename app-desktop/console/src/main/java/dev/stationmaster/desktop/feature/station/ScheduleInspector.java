package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PayloadView;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.TabStrip;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.LinkedSchemas;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.gateway.contract.SchedulesView.Schedule;
import java.util.Base64;
import java.util.Objects;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The payload and headers of the selected schedule.
final class ScheduleInspector {
    private final Desk desk;
    private final SchedulesModel model;
    private final Card card = new Card();
    private final Label title = Labels.text("", "mono-medium");
    private final Label created = Labels.text("", "key-value");
    private final HBox head = Labels.row(10, title, Labels.spring(), created);
    private final Label held = Labels.paragraph("", "tone-text-warn");
    private final StackPane body = new StackPane();
    private final TabStrip tabs = new TabStrip(body);
    private final PayloadView payload;
    private final VBox headers = new VBox();
    private @Nullable MessagePlace selected;

    ScheduleInspector(Desk desk, SchedulesModel model) {
        this.desk = desk;
        this.model = model;
        payload = new PayloadView(desk.runner());
        head.getStyleClass().add("card-head");
        headers.getStyleClass().add("card-body");
        tabs.add("inspect-value", t("messages.value"), payload);
        tabs.add("inspect-headers", t("messages.headers"), new PlainScroll(headers));
        tabs.select(0);
        held.setPadding(new Insets(8, 16, 8, 16));
        held.managedProperty().bind(held.visibleProperty());
        VBox.setVgrow(body, Priority.ALWAYS);
        card.setId("inspector");
        card.setMinWidth(330);
        showNote(t("schedules.choose"));
    }

    Node node() {
        return card;
    }

    void select(@Nullable Schedule row) {
        MessagePlace place = row == null ? null : row.place();
        String reason = row == null ? "" : row.holdReason();
        held.setText(reason.isEmpty() ? "" : t("schedules.held.reason", reason));
        held.setVisible(!reason.isEmpty());
        if (Objects.equals(place, selected)) {
            return;
        }
        selected = place;
        if (place == null) {
            showNote(t("schedules.choose"));
        } else {
            load(place);
        }
    }

    private void load(MessagePlace place) {
        showNote(t("schedules.loading"));
        model.loadMessage(
                place,
                message -> {
                    if (place.equals(selected)) {
                        show(message);
                    }
                },
                failure -> {
                    if (place.equals(selected)) {
                        showNote(
                                t("schedules.load.failed", String.valueOf(failure.getMessage())),
                                Labels.button("act-load-schedule", t("state.retry"), () -> load(place), "link"));
                    }
                });
    }

    private void show(Message message) {
        title.setText(new MessagePlace(message.partition(), message.sequence()).written());
        created.setText(t("schedules.created", Figures.time(message.storedMillis())));
        payload.show(
                Base64.getDecoder().decode(message.payload()),
                message.truncated(),
                message.fields(),
                new LinkedSchemas(desk.session(), model.station()));
        headers.getChildren()
                .setAll(message.headers().stream()
                        .map(header -> MessageInspector.pair(header.name(), header.value()))
                        .toList());
        card.getChildren().setAll(head, held, tabs, body);
    }

    private void showNote(String text, Node... actions) {
        VBox note = new VBox(8, Labels.paragraph(text, "faint"));
        note.getChildren().addAll(actions);
        note.setAlignment(Pos.CENTER);
        note.setPadding(new Insets(16));
        VBox.setVgrow(note, Priority.ALWAYS);
        card.getChildren().setAll(note);
    }
}
