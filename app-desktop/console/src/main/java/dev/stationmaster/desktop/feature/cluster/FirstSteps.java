package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.feature.cluster.FirstStepsModel.Step;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The steps of a newcomer as stops on a line, each with what helps to take it.
final class FirstSteps {
    /// Nodes of which one can be killed without a loss.
    private static final int NODES_MIN = 3;
    private static final List<Step> STEPS = List.of(Step.values());

    private final FirstStepsModel model;
    private final Map<Step, Runnable> helps;
    private final HBox line = new HBox();
    private final Drawing drawing = new Drawing();
    private final Card card;
    private int nodes;

    /// @param helps what the button of each step does
    private FirstSteps(Lifetime life, FirstStepsModel model, Map<Step, Runnable> helps) {
        this.model = model;
        this.helps = helps;
        card = Card.titled(
                t("steps.title"), Labels.button("steps-hide", t("steps.hide"), model::hide, "link", "quiet"));
        card.setId("first-steps");
        line.getStyleClass().add("card-body");
        card.getChildren().add(line);
        card.visibleProperty().bind(model.hiddenProperty().not());
        card.managedProperty().bind(card.visibleProperty());
        life.onChange(model.done(), this::draw);
    }

    static FirstSteps create(Desk desk, Lifetime life, ClusterScreen.Beginning beginning, Runnable killNode) {
        return new FirstSteps(
                life,
                beginning.steps(),
                Map.of(
                        Step.SEND,
                        beginning.sendFirst(),
                        Step.RECEIVE,
                        () -> desk.navigator().go(new Place.Connect()),
                        Step.FAIL,
                        beginning.sample()::start,
                        Step.KILL,
                        killNode));
    }

    Region node() {
        return card;
    }

    /// @param count of the cluster's nodes
    void show(int count) {
        nodes = count;
        draw();
    }

    private void draw() {
        Set<Step> done = Set.copyOf(model.done());
        drawing.of(
                List.of(done, nodes),
                () -> line.getChildren()
                        .setAll(IntStream.range(0, STEPS.size())
                                .mapToObj(place -> stop(place, done))
                                .toList()));
    }

    private Node stop(int place, Set<Step> done) {
        Step step = STEPS.get(place);
        boolean isDone = done.contains(step);
        boolean isFirst = place == 0;
        boolean isLast = place == STEPS.size() - 1;
        Icon mark = new Icon(isDone ? Glyph.CHECK : Glyph.RING, 15, isDone ? "tone-ok" : "tone-accent");
        HBox track = new HBox(
                8,
                track(!isFirst, isDone && !isFirst && done.contains(STEPS.get(place - 1))),
                mark,
                track(!isLast, isDone && !isLast && done.contains(STEPS.get(place + 1))));
        track.setAlignment(Pos.CENTER);
        VBox stop = new VBox(4, track, Labels.text(t("steps." + step), "strong"), help(step, isDone));
        stop.setAlignment(Pos.TOP_CENTER);
        stop.setId("step-" + step.name().toLowerCase(Locale.ROOT));
        stop.setAccessibleText(t("steps." + step) + ", " + t(isDone ? "steps.done" : "steps.open"));
        stop.setPrefWidth(1);
        HBox.setHgrow(stop, Priority.ALWAYS);
        return stop;
    }

    private Node help(Step step, boolean isDone) {
        if (isDone) {
            return Labels.text(t("steps." + step + ".done"), "key-value");
        }
        if (step == Step.KILL && nodes < NODES_MIN) {
            return Labels.text(t("steps.KILL.few"), "key-value");
        }
        return Labels.button(
                "act-step-" + step.name().toLowerCase(Locale.ROOT),
                t("steps." + step + ".help"),
                Objects.requireNonNull(helps.get(step)),
                "link");
    }

    private static Region track(boolean isThere, boolean isDone) {
        Region track = new Region();
        if (isThere) {
            track.getStyleClass().add(isDone ? "track-done" : "track");
        }
        HBox.setHgrow(track, Priority.ALWAYS);
        return track;
    }
}
