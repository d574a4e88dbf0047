package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.cluster.PortKey;
import dev.stationmaster.desktop.feature.connect.ClientOrigin;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.gateway.contract.ClientProtocol;
import java.time.Duration;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class NetworkDialogTest extends WindowTest {
    @Start
    void start(Stage stage) {
        open(stage);
    }

    @Test
    void connectLeadsToTheSettingsWhichDemandAPassword(FxRobot robot) {
        go(robot, new Place.Connect());
        seen(robot, "#snippet-mqtt");
        robot.interact(() -> {
            ComboBox<ClientOrigin> origins = robot.lookup("#connect-from").queryComboBox();
            origins.setValue(origins.getItems().getLast());
        });
        assertThat(robot.lookup("#connect-from-hint").queryLabeled().getText()).contains("only from this computer");
        robot.interact(() -> robot.lookup("#act-allow-devices").queryButton().fire());
        seen(robot, "#network-dialog");

        toggle(robot, "#network-devices");
        assertThat(robot.lookup("#network-unencrypted").query().isVisible()).isTrue();
        assertRefused(robot, "other than the default");
        type(robot, "#network-password", "a long secret");
        assertRefused(robot, "passwords differ");
        type(robot, "#network-repeated", "a long secret");
        type(robot, "#network-port-api", "90000");
        assertRefused(robot, "Dashboard port must be between 1 and 65535, got “90000”");
        type(robot, "#network-port-api", " 9001");
        type(robot, "#network-anonymous", "ghost");
        assertRefused(robot, "User ghost does not exist");
        type(robot, "#network-anonymous", "");
        cluster.networkFailure = "It is running with the previous settings again.";
        assertRefused(robot, cluster.networkFailure);
        assertThat(cluster.network.isLocal()).isTrue();

        cluster.networkFailure = "";
        toggle(robot, "#network-grpc");
        robot.interact(() -> robot.lookup("#dialog-act").queryButton().fire());

        await().atMost(Duration.ofSeconds(60))
                .until(() -> !rooms.desk().dialogs().open());
        assertThat(cluster.rootPassword).isEqualTo("a long secret");
        assertThat(cluster.network.host()).isEqualTo("0.0.0.0");
        assertThat(cluster.network.port(PortKey.API)).isEqualTo(9001);
        assertThat(cluster.network.protocols()).containsOnly(ClientProtocol.values());
    }

    private static void toggle(FxRobot robot, String id) {
        robot.interact(() -> robot.lookup(id).<CheckBox>query().fire());
    }

    private static void type(FxRobot robot, String id, String text) {
        robot.interact(() -> robot.lookup(id).queryTextInputControl().setText(text));
    }

    private static void assertRefused(FxRobot robot, String problem) {
        robot.interact(() -> robot.lookup("#dialog-act").queryButton().fire());
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(
                                robot.lookup("#network-problem").queryLabeled().getText())
                        .contains(problem));
    }
}
