package dev.stationmaster.desktop.feature.drill;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.DiagramView;
import dev.stationmaster.desktop.control.Facts;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.drill.DrillChart;
import dev.stationmaster.desktop.drill.DrillReport;
import dev.stationmaster.desktop.export.Diagram;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.traffic.CheckTally.Numbers;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Insets;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The figures and the strip of one drill; also the picture that is exported.
final class ReportPane extends VBox {
    private final Label headline = Labels.paragraph("", "drill-figure");
    private final Label detail = Labels.paragraph("", "muted");
    private final HBox figures = Labels.row(0);
    private final DiagramView strip;

    ReportPane(Lifetime life, Theme theme) {
        super(12);
        headline.setId("drill-headline");
        VBox words = new VBox(2, headline, detail);
        figures.setMinWidth(USE_PREF_SIZE);
        HBox.setHgrow(words, Priority.ALWAYS);
        strip = new DiagramView(life, theme);
        strip.setId("drill-strip");
        strip.setMinHeight(230);
        HBox summary = Labels.row(12, words, figures, strip.tableToggle("drill-table"));
        summary.setPadding(new Insets(12, 12, 12, 16));
        Card chart = new Card().live().with(strip);
        VBox.setVgrow(chart, Priority.ALWAYS);
        getChildren().addAll(new Card(summary), chart);
    }

    void show(Optional<DrillReport> shown) {
        if (shown.isEmpty()) {
            headline.setText(t("drills.preparing"));
            detail.setText("");
            figures.getChildren().clear();
            strip.setAccessibleText(headline.getText());
            strip.show((_, _) -> new Diagram(), Facts.NONE);
            return;
        }
        DrillReport report = shown.get();
        DrillReport.Outcome outcome = report.outcome();
        headline.setText(outcome == null ? report.summary() : t("drills.paused", Figures.count(report.pauseMillis())));
        detail.setText(
                outcome == null || report.passed()
                        ? t("drills.detail", report.title(), Figures.count(report.acknowledged()), report.retries())
                        : t("drills.failed", outcome.problem(), report.station())
                                .strip());
        figures.getChildren()
                .setAll(
                        figure("lost", outcome == null ? null : outcome.lost(), "bad"),
                        figure("duplicated", outcome == null ? null : outcome.duplicated(), "bad"),
                        figure("reordered", outcome == null ? null : outcome.outOfOrder(), "bad"),
                        figure("redelivered", outcome == null ? null : outcome.redelivered(), "warn"),
                        figure(
                                "recovery",
                                Labels.text(
                                        Figures.span(outcome == null ? null : outcome.recoveryMillis()),
                                        "drill-figure")));
        strip.setAccessibleText(chartSummary(report.samples()));
        strip.show((width, height) -> DrillChart.of(report, width, height), facts(report));
    }

    private static VBox figure(String name, @Nullable Numbers numbers, String tone) {
        Label value = Labels.text(numbers == null ? Figures.UNKNOWN : Figures.count(numbers.count()), "drill-figure");
        if (numbers != null && numbers.count() > 0) {
            value.getStyleClass().add("tone-text-" + tone);
        }
        return figure(name, value);
    }

    private static VBox figure(String name, Label value) {
        VBox box = new VBox(2, value, Labels.text(t("drills." + name), "key-value"));
        box.getStyleClass().add("drill-count");
        box.setMinWidth(USE_PREF_SIZE);
        return box;
    }

    private static String chartSummary(List<DrillReport.Sample> samples) {
        IntSummaryStatistics acks =
                samples.stream().mapToInt(DrillReport.Sample::acksPerSecond).summaryStatistics();
        return samples.isEmpty()
                ? t("drill.phase.baseline")
                : t(
                        "drills.chart",
                        Figures.count(acks.getMin()),
                        Figures.count(acks.getMax()),
                        Figures.count(samples.stream()
                                .mapToInt(DrillReport.Sample::deliveriesPerSecond)
                                .max()
                                .orElseThrow()),
                        Figures.count(samples.stream()
                                .mapToInt(DrillReport.Sample::waiting)
                                .max()
                                .orElseThrow()));
    }

    private static Facts facts(DrillReport report) {
        List<Facts.Column> columns = List.of(
                Facts.Column.figure(t("cluster.column.time"), 130),
                Facts.Column.text(t("drill.lane.leader"), 110),
                Facts.Column.figure(t("drills.column.acks"), 110),
                Facts.Column.figure(t("drills.column.deliveries"), 110),
                Facts.Column.figure(t("drill.lane.waiting"), 110));
        return new Facts(columns, report.samples().size(), row -> {
            DrillReport.Sample sample = report.samples().get(row);
            return List.of(
                    Figures.timeMillis(report.startedAtMillis() + (long) row * DrillReport.SAMPLE_MILLIS),
                    sample.leader() == 0 ? Figures.UNKNOWN : t("cluster.node", sample.leader()),
                    Figures.count(sample.acksPerSecond()),
                    Figures.count(sample.deliveriesPerSecond()),
                    Figures.count(sample.waiting()));
        });
    }
}
