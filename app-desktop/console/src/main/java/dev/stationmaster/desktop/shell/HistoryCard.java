package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Crosshair;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.LineChart;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.ViewState;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.controlsfx.control.SegmentedButton;

/// A card for time charts of a station's history. They share a crosshair, a range, an export menu and a table toggle.
public final class HistoryCard {
    private final Desk desk;
    private final Lifetime life;
    private final HistoryModel history;
    private final Crosshair crosshair = new Crosshair();
    private final List<LineChart> charts = new ArrayList<>();
    private final Label problem = Labels.paragraph("", "chart-problem", "tone-text-warn");

    public HistoryCard(Desk desk, Lifetime life, String station, Clock clock) {
        this.desk = desk;
        this.life = life;
        this.history = new HistoryModel(station, desk.session()::link, desk.runner(), clock);
        problem.visibleProperty().bind(problem.textProperty().isNotEmpty());
        problem.managedProperty().bind(problem.visibleProperty());
        life.follow(
                history.stateProperty(),
                state -> problem.setText(
                        state instanceof ViewState.Failed<HistoryModel.Snapshot> failed
                                ? t("chart.failed", failed.problem().message())
                                : ""));
    }

    /// Adds a chart, which the caller places in the body.
    ///
    /// @param hasTimeLabels false if the chart below it has them
    public LineChart addChart(boolean hasTimeLabels) {
        LineChart chart = new LineChart(life, desk.theme(), crosshair, hasTimeLabels);
        if (!charts.isEmpty()) {
            chart.tabularProperty().bindBidirectional(charts.getFirst().tabularProperty());
        }
        charts.add(chart);
        return chart;
    }

    /// Call once, after [#addChart].
    ///
    /// @param fileName suggested for an export, without an extension
    /// @param toggleId of the button that shows the charts as tables
    public Card build(Node title, Node body, String fileName, String toggleId) {
        HBox controls = Labels.row(
                8, ranges(), exportMenu(body, fileName), charts.getFirst().tableToggle(toggleId));
        controls.setMinWidth(Region.USE_PREF_SIZE);
        HBox head = Labels.row(10, title, Labels.spring(), controls);
        head.getStyleClass().addAll("card-head", "chart-head");
        return new Card(head, problem).with(body);
    }

    /// Calls `show` with each new history.
    public void onHistory(Consumer<HistoryModel.Snapshot> show) {
        life.follow(history.stateProperty(), state -> state.best().ifPresent(show));
    }

    /// Call whenever the screen's own data is refreshed.
    public void refresh() {
        if (desk.session().connected()) {
            history.maybeRefresh();
        }
    }

    private SegmentedButton ranges() {
        SegmentedButton segments = new SegmentedButton();
        for (Duration range : HistoryModel.RANGES) {
            ToggleButton button = new ToggleButton(t("chart.range." + range.toSeconds()));
            button.setId("span-" + range.toSeconds());
            button.setSelected(segments.getButtons().isEmpty());
            button.setOnAction(_ -> button.setSelected(true));
            segments.getButtons().add(button);
            // Arrow keys select a button of a toggle group without firing it.
            life.onChange(button.selectedProperty(), () -> {
                if (button.isSelected()) {
                    crosshair.hide();
                    history.selectRange(range);
                }
            });
        }
        return segments;
    }

    private MenuButton exportMenu(Node body, String fileName) {
        ChartExport export = new ChartExport(desk);
        MenuItem png = new MenuItem(t("chart.export.png"));
        png.disableProperty().bind(charts.getFirst().tabularProperty());
        png.setOnAction(
                _ -> ChartExport.showSaveDialog(body, fileName, "png").ifPresent(file -> export.savePng(body, file)));
        MenuItem csv = new MenuItem(t("chart.export.csv"));
        csv.setOnAction(_ -> ChartExport.showSaveDialog(body, fileName, "csv")
                .ifPresent(file ->
                        export.saveCsv(charts.stream().map(LineChart::data).toList(), file)));
        MenuButton menu = new MenuButton(t("chart.export"), null, png, csv);
        menu.setId("chart-export");
        menu.getStyleClass().add("chart-menu");
        return menu;
    }
}
