package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.gateway.contract.ScaleChange;
import java.time.Duration;
import java.util.concurrent.Callable;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class ScaleWindowTest extends WindowTest {
    @Start
    void start(Stage stage) {
        open(stage);
        rooms.desk().navigator().go(new Place.Cluster());
    }

    @Test
    void shrinkingByKeyboardNamesTheLossAndThenShowsProgress(FxRobot robot) {
        awaitOnFx(() -> {
            rooms.shell().tick();
            return scale().isPossible();
        });
        robot.interact(() -> rooms.desk().actions().run(scale()));
        robot.type(KeyCode.UP, KeyCode.UP);
        awaitOnFx(() -> text(robot, "#scale-loss").startsWith("1 station loses replicas"));
        assertThat(text(robot, "#scale-command")).contains("scale --nodes=1 --shrink");
        assertThat(link.scaling().started).isEmpty();

        for (int tabs = 0; tabs < 5 && !robot.lookup("#dialog-act").query().isFocused(); tabs++) {
            robot.type(KeyCode.TAB);
        }
        robot.type(KeyCode.SPACE);
        awaitOnFx(() -> {
            rooms.shell().tick();
            return text(robot, "#scale-progress").equals("Scaling from 3 to 1 node, step 2 of 5: Waiting for node 3");
        });
        assertThat(link.scaling().started).containsExactly(new ScaleChange(1, true, false, false));
        robot.interact(() -> assertThat(scale().refusal()).isEqualTo("Scaling is already in progress."));
    }

    @Test
    void growingRaisesReplicasByDefault(FxRobot robot) {
        awaitOnFx(() -> {
            rooms.shell().tick();
            return scale().isPossible();
        });
        robot.interact(() -> rooms.desk().actions().run(scale()));

        assertThat(text(robot, "#scale-command")).contains("scale --nodes=5 --raise-replicas");
    }

    @Test
    void anAbandonedMoveEndsTheProgressWithANotice(FxRobot robot) {
        link.scaling().rebalance(false);
        awaitOnFx(() -> {
            rooms.shell().tick();
            return robot.lookup("#scale-strip").query().isVisible();
        });

        link.scaling().abandonMoves("group r3-2: insufficient disk space or memory");

        awaitOnFx(() -> {
            rooms.shell().tick();
            return !robot.lookup("#scale-strip").query().isVisible();
        });
        robot.interact(() -> assertThat(rooms.desk().notices().node().lookupAll(".label"))
                .map(label -> ((Label) label).getText())
                .anyMatch(text -> text.contains("orders / 2 was abandoned") && text.contains("disk space")));
    }

    private Deed scale() {
        return rooms.shell().screen().deeds().stream()
                .filter(deed -> deed.action() == Action.CLUSTER_SCALE)
                .findFirst()
                .orElseThrow();
    }

    private static String text(FxRobot robot, String id) {
        return robot.lookup(id).queryAs(Label.class).getText();
    }

    private static void awaitOnFx(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60)).until(() -> Camera.onFx(condition));
    }
}
