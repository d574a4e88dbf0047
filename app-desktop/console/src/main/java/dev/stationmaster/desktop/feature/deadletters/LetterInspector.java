package dev.stationmaster.desktop.feature.deadletters;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.HeaderRow;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PayloadView;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.TabStrip;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.control.WrappingRow;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.ResendText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.replay.MendModel;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.LinkedSchemas;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.DeadLettersView.DeadLetter;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.ResendAttemptsView;
import java.util.Base64;
import java.util.List;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// One dead letter: its value, why it died, its headers.
final class LetterInspector {
    private final Card card = new Card();
    private final Label title = Labels.text("", "mono-medium");
    private final WrappingRow head = new WrappingRow(10);
    private final Label awaitingAck = Labels.paragraph("", "tone-text-accent");
    private final Label lastAttempt = Labels.paragraph("", "tone-text-bad");
    private final PayloadView payload;
    private final VBox reason = new VBox();
    private final VBox headers = new VBox();
    private final StackPane body = new StackPane();
    private final TabStrip tabs = new TabStrip(body);
    private final PayloadView queuedPayload;
    private final Desk desk;
    private DeadLettersView.@Nullable Whole shown;

    private final ComparePane compare;

    /// @param compare the letter beside a good one
    LetterInspector(Desk desk, ComparePane compare) {
        this.desk = desk;
        this.compare = compare;
        payload = new PayloadView(desk.runner());
        queuedPayload = new PayloadView(desk.runner());
        VBox.setVgrow(queuedPayload, Priority.ALWAYS);
        head.getStyleClass().addAll("card-head", "chart-head");
        tabs.add("inspect-value", t("messages.value"), payload);
        tabs.add("inspect-reason", t("dead.reason"), new PlainScroll(reason));
        tabs.add("inspect-headers", t("messages.headers"), new PlainScroll(headers));
        tabs.add("inspect-compare", t("dead.compare"), compare);
        tabs.select(0);
        reason.getStyleClass().add("card-body");
        headers.getStyleClass().add("card-body");
        VBox.setVgrow(body, Priority.ALWAYS);

        awaitingAck.setId("dead-awaiting-ack");
        awaitingAck.setPadding(new Insets(8, 16, 8, 16));
        lastAttempt.setId("dead-last-attempt");
        lastAttempt.setPadding(awaitingAck.getPadding());

        card.setId("inspector");
    }

    Card node() {
        return card;
    }

    /// Shows the newest message of a cause in an AMQP dead-letter queue.
    void showQueued(QueuedLettersModel.Newest newest) {
        shown = null;
        String station = newest.cause().station();
        title.setText(VisibleText.line(newest.cause().failedQueue()));
        head.getChildren().setAll(title, Labels.pill(newest.cause().reason(), "bad"));
        card.getChildren().setAll(head);
        if (!station.isEmpty()) {
            head.addTrailing(Labels.button(
                    "act-open-queue",
                    t("dead.queues.open"),
                    () -> desk.navigator().go(Place.Messages.newest(station)),
                    "link"));
        }
        newest.message().ifPresent(message -> {
            Label about =
                    Labels.paragraph(t("dead.queues.newest", at(message.storedMillis())), "key-value", "compare-about");
            card.getChildren().addAll(about, queuedPayload);
            queuedPayload.show(
                    Base64.getDecoder().decode(message.payload()),
                    message.truncated(),
                    message.fields(),
                    new LinkedSchemas(desk.session(), station));
        });
    }

    void show(DeadLettersView.@Nullable Whole whole) {
        if (whole == null) {
            VBox nothing = new VBox(Labels.text(t("dead.choose"), "faint"));
            nothing.setAlignment(Pos.CENTER);
            VBox.setVgrow(nothing, Priority.ALWAYS);
            card.getChildren().setAll(nothing);
            return;
        }
        if (whole.equals(shown)) {
            return;
        }
        shown = whole;
        DeadLetter now = whole.letter();
        card.getChildren().setAll(head, tabs, body);
        title.setText(MendModel.name(now));
        head.getChildren().setAll(title, Labels.pill(kind(now), "bad"));
        if (now.sequence() > 0) {
            head.addTrailing(Labels.button(
                    "act-letter-journey",
                    t("dead.journey"),
                    () -> desk.navigator().go(new Place.Journey(now.station(), now.partition(), now.sequence())),
                    "link"));
        }
        compare.show(now.id());
        payload.show(
                Base64.getDecoder().decode(now.payload()),
                false,
                whole.fields(),
                new LinkedSchemas(desk.session(), now.station()));
        reason.getChildren()
                .setAll(
                        pair(t("dead.why"), why(now)),
                        pair(
                                t("dead.groups"),
                                now.groups().isEmpty() ? t("dead.before") : GroupLabel.ofAllConsumers(now.groups())),
                        pair(
                                t("dead.deliveries"),
                                now.deliveries() == null ? Figures.UNKNOWN : String.valueOf(now.deliveries())),
                        pair(t("dead.producer"), GroupLabel.ofProducer(now.producer())),
                        pair(t("dead.size"), Figures.bytes(now.size())),
                        pair(
                                t("dead.partition"),
                                Boolean.FALSE.equals(now.partitionKnown())
                                        ? t("dead.partition.unknown")
                                        : String.valueOf(now.partition())),
                        pair(t("dead.first"), at(now.firstMillis())),
                        pair(t("dead.last"), at(now.lastMillis())),
                        pair(t("dead.expires"), Figures.day(now.expiresMillis())));
        whole.deliveries()
                .forEach(delivery -> reason.getChildren()
                        .add(pair(
                                at(delivery.atMillis()),
                                t(
                                        "dead.trail",
                                        GroupLabel.ofConsumers(delivery.group()),
                                        delivery.client().isEmpty()
                                                ? Figures.UNKNOWN
                                                : StationName.inText(delivery.client()),
                                        t("dead.outcome." + delivery.outcome().replace(' ', '_'))))));
        Long resent = now.resentMillis();
        if (resent != null) {
            awaitingAck.setText(t("dead.resent.since", now.resent(), at(resent)));
            card.getChildren().add(1, awaitingAck);
        }
        if (now.lives() > 1) {
            reason.getChildren()
                    .add(pair(
                            t("dead.lives.label"),
                            t(
                                    "dead.lives.from",
                                    now.lives(),
                                    now.headers().getOrDefault("dead-letter-from", Figures.UNKNOWN))));
        }
        headers.getChildren().clear();
        if (whole.headers().isEmpty()) {
            headers.getChildren().add(Labels.text(t("messages.no.headers"), "faint"));
        }
        MessagesView.headerRows(whole.headers(), now.amqp())
                .forEach(header -> headers.getChildren().add(new HeaderRow(header)));
        loadAttempts(whole);
    }

    private void loadAttempts(DeadLettersView.Whole whole) {
        if (whole.letter().groups().isEmpty()) {
            return;
        }
        VBox rows = new VBox();
        rows.setId("dead-attempts");
        reason.getChildren().add(rows);
        ConsoleLink cluster = desk.session().link();
        desk.runner()
                .run(BackgroundTask.quiet(
                                "resends of a dead letter",
                                _ -> cluster.resendAttempts(whole.letter().id()))
                        .onSuccess(view -> {
                            if (reason.getChildren().contains(rows)
                                    && card.getChildren().contains(head)) {
                                showAttempts(view.attempts(), rows);
                            }
                        })
                        .onFailure(
                                _ -> rows.getChildren().add(pair(t("dead.attempts"), t("dead.attempts.unavailable")))));
    }

    private void showAttempts(List<ResendAttemptsView.Attempt> attempts, VBox rows) {
        attempts.forEach(attempt -> rows.getChildren()
                .add(pair(at(attempt.atMillis()), t("dead.attempt.row", ResendText.attempt(attempt)))));
        if (!attempts.isEmpty() && attempts.getLast().result().equals(ResendAttemptsView.FAILED)) {
            ResendAttemptsView.Attempt last = attempts.getLast();
            lastAttempt.setText(t("dead.attempt", at(last.atMillis()), ResendText.attempt(last)));
            card.getChildren().add(1, lastAttempt);
        }
    }

    private static String at(long millis) {
        return Figures.time(millis);
    }

    static String kind(DeadLetter letter) {
        if (letter.kind().equals("schema")) {
            return t("dead.kind.schema");
        }
        return letter.reason().isEmpty() ? t("dead.kind.poison") : t("dead.kind.given");
    }

    static String why(DeadLetter letter) {
        return letter.reason().isEmpty() ? t("dead.kind.poison") : letter.reason();
    }

    private static Node pair(String key, String value) {
        Label name = Labels.text(key, "key-value");
        name.setMinWidth(130);
        HBox row = Labels.row(10, name, Labels.paragraph(value));
        row.getStyleClass().add("pair-row");
        return row;
    }
}
