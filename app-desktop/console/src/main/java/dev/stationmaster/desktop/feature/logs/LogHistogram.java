package dev.stationmaster.desktop.feature.logs;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.logs.LogLevel;
import dev.stationmaster.desktop.logs.LogRecord;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The number of records over time. A bar has the color of its most severe record.
final class LogHistogram extends VBox {
    private static final int BARS = 90;
    private static final double HEIGHT = 22;

    private final HBox bars = new HBox(2);
    private final Label first = Labels.text("", "mono", "muted");
    private final Label last = Labels.text("", "mono", "muted");

    LogHistogram() {
        getStyleClass().add("log-histogram");
        bars.setAlignment(Pos.BOTTOM_LEFT);
        bars.setMinHeight(HEIGHT);
        bars.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        for (int i = 0; i < BARS; i++) {
            Region bar = new Region();
            HBox.setHgrow(bar, Priority.ALWAYS);
            bars.getChildren().add(bar);
        }
        bars.setSnapToPixel(false);
        getChildren().addAll(bars, Labels.row(10, first, Labels.spring(), last));
    }

    /// @param records oldest first
    void show(List<LogRecord> records) {
        List<LogRecord> timed =
                records.stream().filter(record -> record.atMillis() > 0).toList();
        long from = timed.isEmpty() ? 0 : timed.getFirst().atMillis();
        long to = timed.isEmpty() ? 0 : timed.getLast().atMillis();
        int[] counts = new int[BARS];
        LogLevel[] levels = new LogLevel[BARS];
        Arrays.fill(levels, LogLevel.DEBUG);
        for (LogRecord record : timed) {
            int bar = Math.clamp((record.atMillis() - from) * BARS / (to - from + 1), 0, BARS - 1);
            counts[bar]++;
            levels[bar] = Collections.max(List.of(levels[bar], record.level()));
        }
        int most = Math.max(1, Arrays.stream(counts).max().orElse(1));
        for (int i = 0; i < BARS; i++) {
            Region bar = (Region) bars.getChildren().get(i);
            bar.setMaxHeight(counts[i] == 0 ? 1 : Math.max(4, HEIGHT * counts[i] / most));
            bar.getStyleClass().setAll("log-bar", "log-" + levels[i].id());
        }
        first.setText(Figures.time(from));
        last.setText(Figures.time(to));
        bars.setAccessibleText(t("logs.histogram", timed.size(), first.getText(), last.getText()));
    }
}
