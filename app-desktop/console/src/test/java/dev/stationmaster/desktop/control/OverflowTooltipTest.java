package dev.stationmaster.desktop.control;

import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.FxThreadExtension;
import dev.stationmaster.testing.IntegrationTest;
import java.time.Duration;
import java.util.List;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxThreadExtension.class)
@IntegrationTest
class OverflowTooltipTest {
    private static final String NAME = "Resend to invoice-generation-service-production";

    @Start
    void start(Stage stage) {
        Button truncated = Labels.button("truncated", NAME, () -> {});
        truncated.setMaxWidth(120);
        truncated.setDisable(true);
        VBox root = new VBox(Labels.button("whole", "Drop", () -> {}), truncated);
        OverflowTooltip.install(root);
        stage.setScene(new Scene(root, 200, 100));
        stage.show();
    }

    @Test
    void showsTheFullTextWhileThePointerRestsOnIt(FxRobot robot) {
        robot.moveTo("#whole").moveTo("#truncated");
        await().atMost(Duration.ofSeconds(60)).until(OverflowTooltipTest::tooltips, List.of(NAME)::equals);
        robot.moveTo("#whole");
        await().atMost(Duration.ofSeconds(60)).until(OverflowTooltipTest::tooltips, List::isEmpty);
    }

    private static List<String> tooltips() throws Exception {
        return Camera.onFx(() -> Window.getWindows().stream()
                .filter(Tooltip.class::isInstance)
                .map(window -> ((Tooltip) window).getText())
                .toList());
    }
}
