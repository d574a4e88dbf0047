package dev.stationmaster.desktop.shots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxThreadExtension.class)
@IntegrationTest
class FxThreadExtensionTest {
    private final List<Boolean> searchedOnFxThread = new CopyOnWriteArrayList<>();

    @Start
    void start(Stage stage) {
        VBox root = new VBox(new Button("Run")) {
            @Override
            public Set<Node> lookupAll(String selector) {
                searchedOnFxThread.add(Platform.isFxApplicationThread());
                return super.lookupAll(selector);
            }
        };
        stage.setScene(new Scene(root, 200, 100));
        stage.show();
    }

    @Test
    void theRobotSearchesOnTheJavaFxThreadFromAnyThread(FxRobot robot) {
        assertThat(robot.lookup(".button").queryButton().getText()).isEqualTo("Run");
        robot.moveTo(".button");
        robot.interact(() -> robot.lookup(".button").query());

        assertThat(searchedOnFxThread).containsExactly(true, true, true);
    }
}
