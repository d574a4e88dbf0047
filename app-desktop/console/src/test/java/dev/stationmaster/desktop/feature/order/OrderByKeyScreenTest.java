package dev.stationmaster.desktop.feature.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.WindowTest;
import javafx.scene.control.ComboBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class OrderByKeyScreenTest extends WindowTest {
    /// TestFX looks for it in the class itself.
    @Start
    void start(Stage stage) {
        open(stage);
    }

    private static String text(FxRobot robot, String id) {
        return robot.lookup(id).queryLabeled().getText();
    }

    @Test
    void oneClickOrdersTheGroupByTheKeyOfTheLanes(FxRobot robot) {
        go(robot, new Place.Order("orders", "billing"));
        filled(robot, "#order-findings");
        robot.clickOn("#act-choose-key");
        ComboBox<String> field = robot.lookup("#order-key-field").query();
        await().until(() -> field.getItems().contains("currency"));
        assertThat(field.getItems()).contains("key", "subject", "headers.region");

        robot.interact(() -> field.setValue("currency"));
        await().until(() -> text(robot, "#order-across").equals("KEYS SPAN PARTITIONS"));

        robot.interact(() -> field.setValue("region"));
        await().until(() -> text(robot, "#order-by-key-text")
                .equals("Recent messages have 3 keys and allow about 3 members in parallel."));
        assertThat(text(robot, "#order-badge")).isEqualTo("KEYS OUT OF ORDER");
        robot.interact(robot.lookup("#act-group-order-by").queryButton()::fire);

        await().until(() -> {
            robot.interact(rooms.shell()::tick);
            return text(robot, "#order-badge").equals("ORDERED BY KEY");
        });
        assertThat(link.calls).contains("order billing by region null null");
        assertThat(robot.lookup("#order-findings").queryTableView().getItems()).isEmpty();
    }
}
