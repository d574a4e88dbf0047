package dev.stationmaster.desktop.feature.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.control.LineChart;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewTopics;
import dev.stationmaster.desktop.shell.WindowTest;
import dev.stationmaster.gateway.contract.TopicCoverage;
import java.time.Duration;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class TopicsScreenTest extends WindowTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Start
    void start(Stage stage) {
        open(stage);
    }

    @Test
    void aLargeLevelIsLoadedWhereItIsViewedAndTheSelectionFollowsItsTopic(FxRobot robot) {
        go(robot, new Place.Topics("", PreviewTopics.CLIMATE, false));
        seen(robot, "climate");
        TableView<Integer> table = robot.lookup("#topics").queryTableView();
        assertThat(table.getSelectionModel().getSelectedIndex()).isEqualTo(3);

        robot.interact(() -> table.getSelectionModel().select(0));
        press(robot, table, KeyCode.RIGHT);
        seen(robot, "truck1");
        assertThat(table.getItems().size()).isEqualTo(PreviewTopics.TRUCKS + 5);

        robot.interact(() -> {
            table.getSelectionModel().select(30_000);
            table.scrollTo(30_000);
        });
        awaitPlace(new Place.Topics("", "fleet/truck30000", false));
        seen(robot, "truck30001");

        robot.interact(
                () -> robot.lookup("#topics-filter").queryTextInputControl().setText("truck3000"));
        await().atMost(TIMEOUT)
                .until(() -> table.getItems().size() == 11
                        && table.getSelectionModel().getSelectedIndex() == 1);
        robot.interact(
                () -> robot.lookup("#topics-filter").queryTextInputControl().clear());
        await().atMost(TIMEOUT).until(() -> table.getSelectionModel().getSelectedIndex() == 30_000);
        seen(robot, "truck30001");

        press(robot, table, KeyCode.LEFT);
        seen(robot, "truck1");
        awaitPlace(new Place.Topics("", "fleet", false));
    }

    @Test
    void aTopicIsPlottedSentToAndCleared(FxRobot robot) {
        go(robot, new Place.Topics("", PreviewTopics.CLIMATE, false));
        seen(robot, "#topic-chart");
        LineChart chart = robot.lookup("#topic-chart").query();
        assertThat(chart.data().series().getFirst().values().getLast()).isEqualTo(-3.5);
        robot.interact(
                () -> robot.lookup("#topic-field").<String>queryComboBox().setValue("humidity"));
        await().atMost(TIMEOUT)
                .until(() -> chart.data().series().getFirst().values().getLast() == 48);

        long seenMillis = link.topics().lastMillis;
        link.topics().lastMillis = seenMillis + 1_000;
        await().atMost(TIMEOUT).until(() -> {
            robot.interact(rooms.shell()::tick);
            return link.topics().seriesSince.contains(seenMillis);
        });

        robot.interact(robot.lookup("#act-topic-send").queryButton()::fire);
        seen(robot, "#send-topic");
        assertThat(robot.lookup("#send-topic").queryTextInputControl().getText())
                .isEqualTo(PreviewTopics.CLIMATE);
        assertThat(robot.lookup("#send-command").queryLabeled().getText())
                .contains("--topic=" + PreviewTopics.CLIMATE)
                .doesNotContain(" -- ");
        robot.interact(robot.lookup("#dialog-act").queryButton()::fire);
        await().atMost(TIMEOUT).until(() -> !rooms.desk().dialogs().open());
        assertThat(rooms.desk().navigator().place()).isInstanceOf(Place.Topics.class);

        robot.interact(() ->
                robot.lookup("#topics").queryTableView().getSelectionModel().select(1));
        robot.interact(robot.lookup("#act-retained-clear").queryButton()::fire);
        await().atMost(TIMEOUT)
                .until(() -> robot.lookup("#dialog-consequence")
                        .queryLabeled()
                        .getText()
                        .startsWith("This clears 2 retained messages."));
        assertThat(link.topics().cleared).isEmpty();
        robot.interact(robot.lookup("#dialog-act").queryButton()::fire);
        await().atMost(TIMEOUT).until(() -> link.topics().cleared.equals(List.of("home/#")));

        link.topics().coverage = new TopicCoverage(false, false, List.of("mqtt/1"));
        go(robot, Place.Topics.ALL);
        seen(robot, "#state-partial");
    }

    private void awaitPlace(Place place) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(rooms.desk().navigator().place()).isEqualTo(place));
    }

    private static void press(FxRobot robot, Node node, KeyCode key) {
        robot.interact(
                () -> node.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, false, false, false, false)));
    }
}
