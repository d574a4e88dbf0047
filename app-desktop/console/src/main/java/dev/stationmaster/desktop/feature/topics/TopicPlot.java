package dev.stationmaster.desktop.feature.topics;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Crosshair;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.LineChart;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.gateway.contract.TopicSeries;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The history of one numeric field of the selected topic. Hidden while the topic has none.
final class TopicPlot {
    private final TopicModel model;
    private final Clock clock;
    private final ComboBox<String> field = new ComboBox<>();
    private final ComboBox<Duration> range = new ComboBox<>();
    private final Label note = Labels.paragraph("", "chart-problem", "key-value");
    private final LineChart chart;
    private final VBox root;
    private boolean isUpdating;

    TopicPlot(Lifetime life, Theme theme, TopicModel model, Clock clock) {
        this.model = model;
        this.clock = clock;
        chart = new LineChart(life, theme, new Crosshair(), true);
        chart.setId("topic-chart");
        chart.setMinHeight(80);
        chart.setPrefHeight(170);
        VBox.setVgrow(chart, Priority.ALWAYS);
        field.setId("topic-field");
        field.setAccessibleText(t("topics.plot.field"));
        field.setConverter(Labels.choices(TopicPlot::fieldName));
        field.setMaxWidth(Double.MAX_VALUE);
        field.setPrefWidth(100);
        HBox.setHgrow(field, Priority.ALWAYS);
        range.setId("topic-range");
        range.setAccessibleText(t("topics.plot.range"));
        range.setConverter(Labels.choices(choice -> t("chart.range." + choice.toSeconds())));
        range.getItems().setAll(TopicModel.RANGES);
        range.setValue(model.range());
        range.setMinWidth(Region.USE_PREF_SIZE);
        note.setId("topic-plot-note");
        note.managedProperty().bind(note.textProperty().isNotEmpty());
        HBox head = Labels.row(8, field, range, chart.tableToggle("topic-chart-table"));
        head.getStyleClass().addAll("table-foot", "topic-plot-head");
        root = new VBox(head, note, chart);
        root.managedProperty().bind(root.visibleProperty());
        root.setVisible(false);
        life.follow(field.valueProperty(), _ -> onChoice());
        life.follow(range.valueProperty(), _ -> onChoice());
    }

    Node node() {
        return root;
    }

    private void onChoice() {
        if (!isUpdating && field.getValue() != null) {
            model.plot(field.getValue(), range.getValue());
        }
    }

    void show(TopicModel.Snapshot snapshot) {
        root.setVisible(!snapshot.fields().isEmpty() && snapshot.detail().messages() > 0);
        if (!root.isVisible()) {
            return;
        }
        if (!field.getItems().equals(snapshot.fields())) {
            isUpdating = true;
            field.getItems().setAll(snapshot.fields());
            field.setValue(snapshot.field());
            isUpdating = false;
        }
        List<TopicSeries.Point> points = snapshot.series().points();
        if (snapshot.series().truncated()) {
            note.setText(t("topics.plot.truncated", Figures.count(points.size())));
        } else {
            note.setText(points.isEmpty() ? t("topics.plot.none") : "");
        }
        chart.show(TopicSamples.chart(fieldName(snapshot.field()), points, clock.millis()));
    }

    private static String fieldName(String path) {
        return path.isEmpty() ? t("topics.plot.payload") : VisibleText.line(path);
    }
}
