package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Meter;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.ClusterView;
import java.util.List;
import javafx.collections.ListChangeListener;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/// The foot of the window: whole or not, rates, lag, dead letters, running tasks. Its figures are links, which
/// stay the same while their numbers change: one of them may have the focus.
final class StatusBar extends HBox {
    private final Desk desk;
    private final HBox none = Labels.row(5);
    private final Button nodes = link("status-nodes", new Place.Cluster());
    private final Button in = link("status-in", new Place.Stations());
    private final Button out = link("status-out", new Place.Stations());
    private final Button lag = link("status-lag", new Place.Stations());
    private final Button dead = link("status-dead", new Place.DeadLetters(""));
    private final Drawing nodesDrawing = new Drawing();
    private final Label inFigure = Labels.text("", "status-figure");
    private final Label outFigure = Labels.text("", "status-figure");
    private final Label lagFigure = Labels.text("", "status-figure");
    private final Label deadFigure = Labels.text("", "tone-text-bad");
    private final HBox figures = Labels.row(18, nodes, in, out, lag, dead);
    private final HBox tasks = Labels.row(18);

    StatusBar(Desk desk, ShellModel model, Runnable openTasks) {
        this.desk = desk;

        getStyleClass().add("status-bar");
        in.setGraphic(figure("status.in", inFigure, "/s"));
        out.setGraphic(figure("status.out", outFigure, "/s"));
        lag.setGraphic(figure("status.lag", lagFigure, ""));
        dead.setGraphic(deadFigure);
        getChildren().addAll(none, figures, tasks);
        model.stateProperty().subscribe(this::show);
        model.letters().subscribe(letters -> {
            see(dead, letters.map(count -> count > 0).orElse(true));
            deadFigure.setText(t("status.dead", Figures.count(letters.orElse(null))));
        });
        desk.session().linkProperty().subscribe(link -> show(model.state()));
        desk.session().discoveryProperty().subscribe(discovery -> show(model.state()));
        tasks.setOnMouseClicked(event -> openTasks.run());
        desk.runner().shown().addListener((ListChangeListener<BackgroundTask<?>>) change -> showTasks());
    }

    private void show(ViewState<ClusterView> state) {
        boolean isKnown = desk.session().connected() && state.best().isPresent();
        see(none, !isKnown);
        see(figures, isKnown);
        if (!isKnown) {
            none.getChildren().setAll(mark(Glyph.RING, "faint", withoutFigures(state)));

            return;
        }
        state.best().ifPresent(view -> figures(view, ShellModel.health(state), ShellModel.trouble(state)));

        figures.setOpacity(ShellModel.isCurrent(state) ? 1 : 0.55);
    }

    private String withoutFigures(ViewState<ClusterView> state) {
        if (desk.session().connected()) {
            return ShellModel.isCurrent(state) ? t("shell.connecting") : t("status.unknown");
        }
        return switch (desk.session().discoveryProperty().get()) {
            case SEARCHING -> t("shell.connecting");
            case FAILED -> t("status.unknown");
            case DONE -> t("status.none");
        };
    }

    private void figures(ClusterView view, String health, String trouble) {
        int all = view.nodes().size();
        nodesDrawing.of(
                List.of(all, health, trouble),
                () -> nodes.setGraphic(
                        health.equals("healthy")
                                ? mark(Glyph.DOT, "ok", t("status.all", all))
                                : mark(Glyph.TRIANGLE, "warn", trouble)));
        ClusterView.Totals totals = view.totals();
        // Of a station that did not answer nothing is known, not even its lag.
        String floor = totals.lag() == null && totals.inPerSecond() != null ? "≥ " : "";
        inFigure.setText(floor + Figures.rate(totals.inPerSecond()));
        outFigure.setText(floor + Figures.rate(totals.outPerSecond()));
        lagFigure.setText(Figures.count(totals.lag()));
    }

    private static void see(Node node, boolean isSeen) {
        node.setVisible(isSeen);
        node.setManaged(isSeen);
    }

    private static Node figure(String key, Label value, String unit) {
        return Labels.row(0, Labels.text(t(key) + " "), value, Labels.text(unit));
    }

    private static Node mark(Glyph glyph, String tone, String text) {
        return Labels.row(5, new Icon(glyph, 11, "tone-" + tone), Labels.text(text));
    }

    private Button link(String id, Place place) {
        Button button = new Button();
        button.setId(id);
        button.getStyleClass().setAll("status-link");
        button.setAccessibleText(place.entry().label());
        button.setOnAction(event -> desk.navigator().go(place));
        return button;
    }

    private void showTasks() {
        tasks.getChildren().clear();
        if (desk.runner().shown().isEmpty()) {
            return;
        }
        BackgroundTask<?> task = desk.runner().shown().getFirst();
        Label name = Labels.text(t("status.task", task.name()));
        task.detailProperty()
                .subscribe(detail ->
                        name.setText(t("status.task", detail.isEmpty() ? task.name() : task.name() + " " + detail)));
        Meter meter = new Meter();
        meter.getStyleClass().add("status-meter");
        task.fractionProperty().subscribe(done -> meter.set(done.doubleValue()));
        tasks.getChildren().addAll(name, meter);
    }
}
