package dev.stationmaster.desktop.feature.topics;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PayloadView;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.TopicText;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.TopicValue;
import java.time.Clock;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The selected topic: its last or retained payload, and its plot.
final class TopicInspector {
    private final TopicModel model;
    private final Clock clock;
    private final Label title = Labels.text("", "mono");
    private final Label facts = Labels.paragraph("", "key-value");
    private final CheckBox showsRetained = new CheckBox(t("topics.show.retained"));
    private final PayloadView payload;
    private final TopicPlot plot;
    private final Card root;
    private @Nullable String shownPayload;

    TopicInspector(Desk desk, Lifetime life, TopicModel model, Clock clock) {
        this.model = model;
        this.clock = clock;
        payload = new PayloadView(desk.runner());
        payload.setId("topic-payload");
        payload.setMinHeight(70);
        payload.setPrefHeight(200);
        VBox.setVgrow(payload, Priority.ALWAYS);
        plot = new TopicPlot(life, desk.theme(), model, clock);
        VBox.setVgrow(plot.node(), Priority.ALWAYS);
        title.setId("topic-title");
        title.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
        facts.setId("topic-facts");
        showsRetained.setId("topic-show-retained");
        showsRetained.managedProperty().bind(showsRetained.visibleProperty());
        VBox about = new VBox(6, facts, showsRetained);
        about.getStyleClass().add("why");
        Button copy = Labels.iconButton(
                "topic-copy", Glyph.COPY, t("topics.copy"), () -> desk.actions().copy(model.topic()));
        copy.visibleProperty().bind(title.textProperty().isNotEmpty());
        HBox head = Labels.row(10, title, Labels.spring(), copy);
        head.getStyleClass().add("card-head");
        StatePane.Offer select =
                new StatePane.Offer(Glyph.TOPICS, t("topics.select"), t("topics.select.detail"), "", () -> {});
        root = new Card(head)
                .with(new StatePane<>(
                        life,
                        new VBox(about, payload, plot.node()),
                        model,
                        Map.of(ViewState.Reason.NONE_EXIST, select)));
        life.follow(model.stateProperty(), _ -> show());
        life.follow(showsRetained.selectedProperty(), _ -> show());
    }

    Node node() {
        return root;
    }

    private void show() {
        title.setText(VisibleText.line(model.topic()));
        TopicModel.Snapshot snapshot = model.snapshot().orElse(null);
        if (snapshot == null) {
            return;
        }
        TopicValue last = snapshot.detail().last();
        TopicValue retained = snapshot.detail().retained();
        showsRetained.setVisible(last != null && retained != null);
        TopicValue value = last == null || (retained != null && showsRetained.isSelected()) ? retained : last;
        plot.show(snapshot);
        if (value == null) {
            return;
        }
        long messages = snapshot.detail().messages();
        boolean isRetained = value.equals(retained);
        facts.setText(t(
                isRetained ? "topics.facts.retained" : "topics.facts",
                TopicText.age(value, clock.millis()),
                Figures.bytes((long) value.payloadBytes()),
                Figures.count(messages),
                messages,
                value.station()));
        if (!value.payload().equals(shownPayload)) {
            shownPayload = value.payload();
            payload.show(value.decodePayload(), value.truncated(), value.fields(), null);
        }
    }
}
