package dev.stationmaster.desktop.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.WindowTest;
import dev.stationmaster.gateway.contract.ClusterView.Placement;
import java.time.Duration;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class ClusterKeyboardTest extends WindowTest {
    @Start
    void start(Stage stage) {
        link.wounded = true;
        open(stage);
        rooms.desk().navigator().go(new Place.Cluster());
    }

    @Test
    void theGridIsFilteredAndANodeStepsDown(FxRobot robot) {
        TableView<Placement> grid = filled(robot, "#partition-grid");
        robot.press(KeyCode.CONTROL).type(KeyCode.F).release(KeyCode.CONTROL).type(KeyCode.P, KeyCode.A);
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(grid.getItems())
                        .extracting(Placement::station)
                        .containsExactly("payments"));

        tabTo(robot, "#banner-partitions");
        robot.type(KeyCode.SPACE);
        await().atMost(Duration.ofSeconds(60)).until(grid::isFocused);
        assertThat(grid.getItems()).hasSize(7);

        tabTo(robot, "#act-node-2-step-down");
        robot.type(KeyCode.SPACE);
        await().atMost(Duration.ofSeconds(60)).until(() -> link.calls.contains("node 2 STEP_DOWN"));
    }
}
