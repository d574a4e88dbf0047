package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.control.CanvasText;
import dev.stationmaster.desktop.control.LineChart;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shots.Camera;
import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.canvas.Canvas;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class HistoryCardTest extends WindowTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Start
    void start(Stage stage) {
        open(stage);
    }

    /// One visit for all checks: opening the window costs more than any of them.
    @Test
    void theLagChartsCanBeReadExploredAndExported(FxRobot robot, @TempDir Path directory) throws Exception {
        go(robot, new Place.Group("orders", "billing"));
        filled(robot, "#group-partitions");
        List<LineChart> charts = List.copyOf(robot.lookup(".line-chart").queryAllAs(LineChart.class));
        LineChart lag = charts.getFirst();
        await().atMost(TIMEOUT).until(() -> !charts.getLast().data().series().isEmpty());
        robot.interact(this::layOut);

        assertThat(texts(robot, lag))
                .contains("Lag of billing", "0")
                .anyMatch(text -> text.matches("lag \\d+"))
                .anyMatch(text -> text.matches("unacknowledged \\d+"))
                .anyMatch(text -> text.endsWith("had no leader for 640 ms"));
        assertThat(texts(robot, charts.getLast()))
                .contains("Age of the oldest message")
                .anyMatch(text -> text.matches("\\d\\d:\\d\\d"));

        Label readout = (Label) Camera.find(lag, ".chart-readout");
        robot.interact(() -> {
            press(lag, KeyCode.PAGE_UP);
            assertThat(readout.getText()).contains("lag: ", "unacknowledged: ", "oldest: ", "had no leader");
            assertThat(lag.getAccessibleText()).isEqualTo(readout.getText());
            assertThat(charts.getLast().lookup(".chart-hairline").isVisible()).isTrue();
            press(lag, KeyCode.END);
            assertThat(readout.getText()).startsWith(lag.facts().row().apply(0).getFirst());
            press(lag, KeyCode.LEFT);
            assertThat(readout.getText()).startsWith(lag.facts().row().apply(1).getFirst());
            press(lag, KeyCode.ESCAPE);
            assertThat(readout.isVisible()).isFalse();
        });
        robot.moveTo(lag);
        await().atMost(TIMEOUT).until(readout::isVisible);

        Path png = directory.resolve("lag.png");
        Path csv = directory.resolve("lag.csv");
        robot.interact(() -> new ChartExport(rooms.desk()).savePng(lag, png));
        awaitSaved(robot, png);
        BufferedImage image = ImageIO.read(png.toFile());
        assertThat(image.getWidth()).isGreaterThanOrEqualTo((int) lag.getWidth());
        robot.interact(() -> new ChartExport(rooms.desk()).saveCsv(List.of(lag.data()), csv));
        awaitSaved(robot, csv);
        assertThat(csv).content().hasLineCount(301);

        robot.interact(
                () -> robot.lookup("#span-3600").queryAs(ToggleButton.class).fire());
        await().atMost(TIMEOUT).until(() -> lag.data().times().rangeMillis() == 3_600_000);
        assertThat(link.calls).contains("history orders 3600");
    }

    private void awaitSaved(FxRobot robot, Path file) {
        await().atMost(TIMEOUT).until(() -> {
            boolean[] isShown = {false};
            robot.interact(() -> isShown[0] =
                    robot.lookup("Chart saved to " + file).tryQuery().isPresent());
            return isShown[0];
        });
    }

    private void press(LineChart chart, KeyCode key) {
        chart.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false));
        layOut();
    }

    private void layOut() {
        rooms.shell().applyCss();
        rooms.shell().layout();
    }

    private static List<String> texts(FxRobot robot, LineChart chart) {
        List<String> texts = new ArrayList<>();
        robot.interact(
                () -> CanvasText.on((Canvas) chart.getChildrenUnmodifiable().getFirst())
                        .forEach(text -> texts.add(text.text())));
        return texts;
    }
}
