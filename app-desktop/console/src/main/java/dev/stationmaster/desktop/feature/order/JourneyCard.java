package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.JourneyChart;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.PlainScroll;
import dev.stationmaster.desktop.control.StatePane;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.ordering.JourneyStory;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.Screen;
import dev.stationmaster.gateway.contract.JourneyView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The delivery timeline of one message with its summary, in the trace and in Follow.
public final class JourneyCard {
    private final JourneyChart chart;
    private final Label known = Labels.paragraph("", "muted");
    private final Label summary = Labels.paragraph("", "strong");
    private final Label scale = Labels.text("", "key-value");
    private final Card card;

    /// The group that the summary is about, `""` for none.
    private String group = "";

    private record Embedded(Region node, List<LiveModel<?>> live) implements Screen {}

    JourneyCard(Desk desk, Lifetime life, String station, String title) {
        chart = new JourneyChart(life, desk.theme());
        Button ordering = Labels.button(
                "act-order",
                t("journey.ordering"),
                () -> desk.navigator().go(new Place.Ordering(station, group)),
                "link");
        ordering.setMinWidth(Region.USE_PREF_SIZE);
        summary.setId("journey-summary");
        summary.visibleProperty().bind(summary.textProperty().isNotEmpty());
        summary.managedProperty().bind(summary.visibleProperty());
        known.setId("journey-coverage");
        HBox foot = new HBox(new VBox(2, summary, known), Labels.spring(), ordering);
        foot.setMinHeight(Region.USE_PREF_SIZE);
        foot.getStyleClass().add("card-foot");
        // A station can have more groups than the window has room for.
        ScrollPane lines = new PlainScroll(chart);
        lines.setFitToHeight(true);
        card = Card.titled(title, scale, chart.tableToggle("act-as-table")).with(lines);
        card.getChildren().add(foot);
    }

    /// The card alone, for a part of another screen.
    ///
    /// @param producer shown if the message names none; `""` if unknown
    public static Screen embedded(Desk desk, Lifetime life, JourneyModel model, String producer, List<Node> actions) {
        String station = StationName.of(model.station());
        JourneyCard journey = new JourneyCard(
                desk,
                life,
                model.station(),
                t("journey.title.in", Figures.count(model.sequence()), VisibleText.line(station)));
        journey.card.head().getChildren().addAll(actions);
        life.follow(
                model.stateProperty(),
                state -> state.best()
                        .ifPresent(view -> journey.show(view, new JourneyStory(model.station(), view, producer))));
        return new Embedded(new StatePane<>(life, journey.card, model, Map.of()), List.of(model));
    }

    Card node() {
        return card;
    }

    void show(JourneyView view, JourneyStory story) {
        Optional<JourneyStory.Summary> trouble = story.summary();
        group = trouble.map(JourneyStory.Summary::group).orElse("");
        summary.setText(VisibleText.line(trouble.map(JourneyStory.Summary::text).orElse("")));
        known.setText(story.coverage());
        boolean isStored = story.isStoredTimeKnown();
        scale.setText(t(isStored ? "journey.scale" : "journey.scale.delivered"));
        chart.show(
                story.producer(),
                isStored ? Figures.timeMillis(view.message().storedMillis()) : t("journey.not.recorded"),
                t("messages.stored"),
                JourneyLines.of(story));
    }
}
