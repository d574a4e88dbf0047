package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.DeliveryMarks;
import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.HeaderRow;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PayloadSchemas;
import dev.stationmaster.desktop.control.PayloadView;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.TabStrip;
import dev.stationmaster.desktop.i18n.DispositionText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.shell.FollowLinks;
import dev.stationmaster.desktop.task.TaskRunner;
import dev.stationmaster.engine.contract.AmqpProperties;
import dev.stationmaster.engine.contract.filter.MessageFilter;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.MessagesView.Delivery;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// One message in full: its value, its headers, and where each group stands with it.
final class MessageInspector {
    private static final int VALUE_MAX = 60;

    static final KeyCombination COMPARE = new KeyCodeCombination(KeyCode.D, KeyCombination.SHORTCUT_DOWN);

    private final BiConsumer<Message, Message> compareBoth;
    private final Card card = new Card();
    private final Label title = Labels.text("", "mono-medium");
    private final PayloadView payload;
    private final Supplier<PayloadSchemas> schemas;
    private final VBox headers = new VBox();
    private final VBox delivery = new VBox();
    private final VBox why = new VBox(3);
    private final Label timing = Labels.paragraph("", "key-value", "why");
    private final Drawing explained = new Drawing();
    private final StackPane body = new StackPane();
    private final HBox head;
    private final TabStrip tabs;
    private final Button whole;
    private final Button journey;
    private final Button again;
    private final boolean canSend;
    private final Button compare;
    private final HBox foot;
    private final FollowLinks followLinks;
    private @Nullable Message shown;
    /// The message that was looked at before this one.
    private @Nullable Message previous;

    /// @param openJourney shows what became of a message
    /// @param compareBoth shows what is different between the message looked at before and this one
    /// @param sendAgain empty where messages are not sent from here
    MessageInspector(
            TaskRunner runner,
            Supplier<PayloadSchemas> schemas,
            Consumer<Message> loadWhole,
            Consumer<Message> openJourney,
            FollowLinks followLinks,
            BiConsumer<Message, Message> compareBoth,
            Optional<Consumer<Message>> sendAgain) {
        this.compareBoth = compareBoth;
        this.schemas = schemas;
        this.followLinks = followLinks;
        followLinks.node().getStyleClass().add("table-foot");
        payload = new PayloadView(runner);
        journey = Labels.button(
                "act-journey",
                t("journey.open"),
                () -> {
                    if (shown != null) {
                        openJourney.accept(shown);
                    }
                },
                "link");
        whole = Labels.button(
                "act-load-whole",
                t("messages.whole"),
                () -> {
                    if (shown != null) {
                        loadWhole.accept(shown);
                    }
                },
                "link");
        whole.managedProperty().bind(whole.visibleProperty());
        again = Labels.button(
                "act-send-again",
                t("messages.again"),
                () -> {
                    if (shown != null) {
                        sendAgain.ifPresent(send -> send.accept(shown));
                    }
                },
                "link");
        again.managedProperty().bind(again.visibleProperty());
        canSend = sendAgain.isPresent();
        head = Labels.row(10, title, Labels.spring(), whole, again, journey);
        head.getStyleClass().add("card-head");
        head.setMinWidth(330);
        tabs = new TabStrip(body);
        tabs.add("inspect-value", t("messages.value"), payload);
        tabs.add("inspect-headers", t("messages.headers"), new PlainScroll(headers));
        tabs.add("inspect-delivery", t("messages.delivery.tab"), new PlainScroll(delivery));
        VBox.setVgrow(body, Priority.ALWAYS);
        timing.setId("inspect-timing");
        timing.setMaxWidth(Double.MAX_VALUE);
        timing.visibleProperty().bind(timing.textProperty().isNotEmpty());
        timing.managedProperty().bind(timing.visibleProperty());
        why.setId("inspect-why");
        why.getStyleClass().add("why");
        why.managedProperty().bind(why.visibleProperty());
        why.setVisible(false);
        compare = Labels.button("act-compare", "", this::compare, "link");
        compare.setTooltip(new Tooltip(t("messages.compare.why")));
        foot = Labels.row(10, compare);
        foot.getStyleClass().add("table-foot");
        foot.managedProperty().bind(foot.visibleProperty());
        card.getChildren().addAll(head, timing, why, tabs, body, followLinks.node(), foot);
        card.setId("inspector");
        tabs.select(0);
    }

    Card node() {
        return card;
    }

    boolean shows(Message message) {
        return shown != null && MessagesModel.isSame(shown, message);
    }

    /// Shows a message, or what to do when none is chosen.
    void show(@Nullable Message message) {
        if (message == null) {
            previous = shown == null ? previous : shown;
            shown = null;
            card.getChildren().setAll(nothing());
            return;
        }
        if (card.getChildren().size() < 4) {
            card.getChildren().setAll(head, timing, why, tabs, body, followLinks.node(), foot);
        }
        if (message.equals(shown)) {
            return;
        }
        Message before = shows(message) ? shown : null;
        if (before != null && message.truncated() && !before.truncated()) {
            // All of it was loaded already.
            delivery(message);
            return;
        }
        if (before == null && shown != null) {
            previous = shown;
        }
        Message other = previous;
        foot.setVisible(other != null && !MessagesModel.isSame(other, message));
        if (other != null) {
            compare.setText(t(
                    "messages.compare", COMPARE.getDisplayText(), other.partition(), Figures.count(other.sequence())));
        }
        boolean sameBytes = before != null
                && before.payload().equals(message.payload())
                && Objects.equals(before.fields(), message.fields());
        shown = message;
        title.setText(t("messages.at", message.partition(), Figures.count(message.sequence())));
        timing.setText(TimingMarks.describe(message));
        followLinks.show(message);
        whole.setVisible(message.truncated());
        byte[] bytes = Base64.getDecoder().decode(message.payload());
        again.setVisible(canSend);
        if (!sameBytes) {
            payload.show(bytes, message.truncated(), message.fields(), schemas.get());
        }
        headers(MessagesView.headerRows(message.headers(), message.amqp()));
        delivery(message);
    }

    /// Compares with the message that was looked at before, where there was one.
    void compare() {
        if (shown != null && previous != null && foot.isVisible()) {
            compareBoth.accept(previous, shown);
        }
    }

    /// Says of each comparison whether the message holds it, and what it has there.
    void explain(Optional<MessageFilter> filter) {
        Message message = shown;
        List<Object> facts = message == null
                ? List.of()
                : List.of(
                        MessagesModel.Key.of(message),
                        message.storedMillis(),
                        message.truncated(),
                        filter.map(MessageFilter::toString));
        explained.of(facts, () -> explain(message, filter));
    }

    private void explain(@Nullable Message message, Optional<MessageFilter> filter) {
        why.getChildren().clear();
        why.setVisible(filter.isPresent() && message != null);
        if (filter.isEmpty() || message == null) {
            return;
        }
        if (message.truncated() && filter.get().readsPayload()) {
            why.getChildren().add(Labels.text(t("search.why.head"), "faint", "small"));
            return;
        }
        for (MessageFilter.Verdict verdict : filter.get().explain(new ViewedMessage(message))) {
            why.getChildren().add(verdict(verdict));
        }
    }

    private static Node verdict(MessageFilter.Verdict verdict) {
        String values = String.join(", ", verdict.values());
        String seen = verdict.values().isEmpty()
                ? t("search.why.absent")
                : t("search.why.value", values.length() > VALUE_MAX ? values.substring(0, VALUE_MAX) + "…" : values);
        Icon mark = new Icon(verdict.holds() ? Glyph.CHECK : Glyph.CROSS, 11, verdict.holds() ? "tone-ok" : "tone-bad");
        HBox row = Labels.row(
                8, mark, Labels.text(verdict.text(), "mono"), Labels.text(verdict.holds() ? "" : seen, "key-value"));
        row.setAccessibleText(t(verdict.holds() ? "search.why.holds" : "search.why.not", verdict.text(), seen));
        return row;
    }

    private void headers(List<AmqpProperties.Row> stored) {
        headers.getChildren().clear();
        headers.getStyleClass().add("card-body");
        if (stored.isEmpty()) {
            headers.getChildren().add(Labels.text(t("messages.no.headers"), "faint"));
        }
        stored.forEach(header -> headers.getChildren().add(new HeaderRow(header)));
    }

    private void delivery(Message message) {
        delivery.getChildren().clear();
        delivery.getStyleClass().add("card-body");
        delivery.getChildren()
                .add(step(
                        Glyph.RING,
                        "accent",
                        t("messages.stored"),
                        Figures.dayMillis(message.storedMillis()) + " · " + GroupLabel.ofProducer(message.producer())
                                + message.subject()
                                + " · "
                                + Figures.bytes(message.size())));
        for (Delivery group : message.delivery()) {
            delivery.getChildren()
                    .add(step(
                            DeliveryMarks.glyph(group.dispositionOrState()),
                            DeliveryMarks.tone(group.dispositionOrState()),
                            GroupLabel.ofConsumers(group.group()),
                            DispositionText.of(group.dispositionOrState())));
        }
        if (message.delivery().isEmpty()) {
            delivery.getChildren().add(Labels.text(t("map.no.groups"), "faint"));
        }
    }

    static Node pair(String key, String value) {
        Label name = Labels.text(key, "mono", "muted");
        name.setMinWidth(130);
        HBox row = Labels.row(10, name, Labels.text(value, "mono"));
        row.getStyleClass().add("pair-row");
        return row;
    }

    private static Node step(Glyph glyph, String tone, String title, String line) {
        VBox words = new VBox(1, Labels.text(title, "strong"), Labels.text(line, "key-value"));
        HBox row = Labels.row(12, new Icon(glyph, 16, "tone-" + tone), words);
        row.getStyleClass().add("step-row");
        return row;
    }

    private static Node nothing() {
        VBox box = new VBox(Labels.text(t("messages.choose"), "faint"));
        box.setAlignment(javafx.geometry.Pos.CENTER);
        VBox.setVgrow(box, Priority.ALWAYS);
        return box;
    }
}
