package dev.stationmaster.desktop.feature.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.cluster.Fault;
import dev.stationmaster.desktop.drill.DrillPlan;
import dev.stationmaster.desktop.drill.DrillReport;
import dev.stationmaster.desktop.drill.DrillRunner;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewDrills;
import dev.stationmaster.desktop.shell.WindowTest;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class DrillsScreenTest extends WindowTest {
    @Start
    void start(Stage stage) {
        open(stage);
        rooms.desk().navigator().go(new Place.Cluster());
    }

    @Test
    void aReportIsReadAndADrillIsChosenByKeyboard(FxRobot robot, @TempDir Path data) throws Exception {
        rooms.desk().session().setDataDirectory(PreviewDrills.dataDirectory(data));
        seen(robot, "#nav-drills");
        tabTo(robot, "#nav-drills");
        robot.type(KeyCode.SPACE);
        filled(robot, "#drill-history");
        assertThat(robot.lookup("#drill-headline").queryLabeled().getText()).isEqualTo("Acks paused for 640 ms");
        assertThat(robot.lookup("#drill-findings").queryLabeled().getText())
                .startsWith(
                        "Acknowledged but not delivered: messages 300, 301, 302 and 2 more.\nRedelivered: messages 297, 298, 299.");

        tabTo(robot, "#act-drill");
        robot.type(KeyCode.SPACE, KeyCode.DOWN, KeyCode.TAB, KeyCode.DIGIT2);
        assertThat(robot.lookup("#drill-consequences").queryLabeled().getText())
                .startsWith("Node 2 transfers leadership");
        robot.type(KeyCode.DIGIT2);
        assertThat(robot.lookup("#drill-problem").queryLabeled().getText()).startsWith("Node 22 not found");
        assertThat(robot.lookup("#dialog-act").queryButton().isDisabled()).isTrue();
    }

    @Test
    void aRunningDrillIsUndoneByKeyboard(FxRobot robot) {
        DrillRunner endless = new DrillRunner() {
            @Override
            public DrillReport run(DrillPlan plan, Observer observer) {
                await().atMost(Duration.ofSeconds(60)).until(observer::isUndoRequested);
                return PreviewDrills.report(0);
            }

            @Override
            public List<DrillReport> history() {
                return List.of();
            }
        };
        DrillsModel model = new DrillsModel(
                () -> link, () -> Optional.of(endless), rooms.desk().runner(), Clock.systemUTC());
        robot.interact(() -> {
            rooms.shell().getScene().setRoot(new DrillsScreen(rooms.desk(), new Lifetime(), model).node());
            model.start(new DrillPlan(Fault.FREEZE_NODE, 2, 100, List.of()), _ -> {}, _ -> {});
        });
        robot.type(KeyCode.SPACE);
        await().atMost(Duration.ofSeconds(60)).until(robot.lookup("#act-drill").queryButton()::isFocused);
        assertThat(model.shownProperty().get()).contains(PreviewDrills.report(0));
    }
}
