package dev.stationmaster.desktop.feature.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.WindowTest;
import dev.stationmaster.gateway.contract.NotificationRequest;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class NotifyDialogTest extends WindowTest {
    /// TestFX looks for it in the class itself.
    @Start
    void start(Stage stage) {
        open(stage);
    }

    private static void press(FxRobot robot, String id) {
        seen(robot, id);
        robot.interact(() -> robot.lookup(id).queryButton().fire());
    }

    private void called(String call) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(link.calls).contains(call));
    }

    @Test
    void thePaletteOpensItAtAnyPlace(FxRobot robot) {
        go(robot, new Place.Stations());
        robot.press(KeyCode.CONTROL).type(KeyCode.K).release(KeyCode.CONTROL);
        robot.write("set up notif").type(KeyCode.ENTER);
        seen(robot, "#notify-add");
    }

    @Test
    void somebodyIsAddedFromTheDeadLettersAndTheListComesBack(FxRobot robot) {
        go(robot, new Place.DeadLetters(""));
        press(robot, "#act-notify");
        press(robot, "#notify-add");
        seen(robot, "#notify-name");
        assertThat(robot.lookup("#dialog-act").queryButton().isDisabled()).isTrue();
        robot.interact(() -> {
            robot.lookup("#notify-name").queryTextInputControl().setText("on duty");
            robot.lookup("#notify-address").queryTextInputControl().setText("https://chat.example/x");
            robot.lookup("#notify-header").queryTextInputControl().setText("X-Api-Key: k: 1");
            robot.lookup("#notify-lag-messages").queryTextInputControl().setText("many");
        });
        assertThat(robot.lookup("#notify-problem").queryAs(Label.class).getText())
                .contains("positive whole number, not “many”");
        assertThat(robot.lookup("#dialog-act").queryButton().isDisabled()).isTrue();
        robot.interact(
                () -> robot.lookup("#notify-kind-lag").queryAs(CheckBox.class).setSelected(false));
        press(robot, "#dialog-act");
        called("notify "
                + new NotificationRequest(
                        "on duty",
                        "https://chat.example/x",
                        "slack",
                        List.of("dead-letters", "refused", "unread", "nodes", "majority"),
                        null,
                        null,
                        null)
                + " https://chat.example/x {X-Api-Key=k: 1}");
        seen(robot, "#notify-add");
    }

    @Test
    void oneIsTriedAndRemovedFromTheSettings(FxRobot robot) {
        go(robot, new Place.Settings());
        press(robot, "#act-notify");
        press(robot, "#act-notify-test");
        called("try incident desk");
        press(robot, "#notify-remove");
        press(robot, "#act-notify-remove");
        called("notify no longer incident desk");
    }
}
