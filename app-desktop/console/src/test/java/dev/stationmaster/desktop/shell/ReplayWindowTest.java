package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.control.LineChart;
import dev.stationmaster.desktop.export.ImportFormat;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.gateway.contract.DeadLetterQueuesView;
import dev.stationmaster.gateway.contract.DeadLettersView;
import dev.stationmaster.gateway.contract.ReplayRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class ReplayWindowTest extends WindowTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// TestFX looks for it in the class itself.
    @Start
    void start(Stage stage) {
        open(stage);
    }

    private void confirm(FxRobot robot) {
        seen(robot, "#replay-preview");
        Button act = robot.lookup("#dialog-act").queryButton();
        await().atMost(TIMEOUT).until(() -> !act.isDisabled());
        robot.interact(act::fire);
        await().atMost(TIMEOUT).until(() -> !link.replays.started.isEmpty());
    }

    @Test
    void theFoundMessagesGoToTheChosenGroup(FxRobot robot) {
        go(robot, new Place.Messages("orders", 0, "newest", "id > 1"));
        seen(robot, "#act-messages-replay");
        robot.interact(() -> robot.lookup("#act-messages-replay").queryButton().fire());
        ComboBox<Object> target = robot.lookup("#replay-target").queryComboBox();
        await().atMost(TIMEOUT).until(() -> target.getItems().size() > 4);
        robot.interact(() -> target.getSelectionModel().select(1));
        String label = target.getConverter().toString(target.getValue());

        confirm(robot);

        ReplayRequest request = link.replays.started.getFirst();
        assertThat(request.source()).isEqualTo(ReplayRequest.Source.range("orders", 0, "oldest", "newest", "id > 1"));
        assertThat(label).isEqualTo("Group " + request.target().group() + " only");
    }

    @Test
    void aFileInDoubtIsSentOnceItsFormatIsChosen(FxRobot robot, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("events.jsonl"), "{\"id\":1,\"text\":\"Thanks\"}\n");
        go(robot, new Place.Messages("orders", 0, "newest", ""));
        seen(robot, "#act-messages-replay");
        robot.interact(() -> robot.lookup("#act-messages-replay").queryButton().fire());
        robot.interact(() -> robot.lookup("#replay-from-file").queryButton().fire());
        seen(robot, "#replay-file");
        ComboBox<Object> target = robot.lookup("#replay-target").queryComboBox();
        await().atMost(TIMEOUT).until(() -> target.getItems().size() > 4);
        robot.interact(() -> {
            target.getSelectionModel().select(1);
            robot.lookup("#replay-file").queryTextInputControl().setText(file.toString());
        });
        Labeled problem = robot.lookup("#replay-problem").queryLabeled();
        await().atMost(TIMEOUT).until(() -> problem.getText().contains("Use the format payloads"));
        assertThat(robot.lookup("#dialog-act").queryButton().isDisabled()).isTrue();

        robot.interact(
                () -> robot.lookup("#replay-format").queryComboBox().setValue(Optional.of(ImportFormat.PAYLOADS)));

        Labeled contents = robot.lookup("#replay-contents").queryLabeled();
        await().atMost(TIMEOUT).until(() -> !contents.getText().isEmpty());
        assertThat(contents.getText())
                .startsWith("Format: payloads")
                .endsWith("First message: {\"id\":1,\"text\":\"Thanks\"}");
        confirm(robot);
        assertThat(link.replays.started.getFirst().source().uploadCount()).isEqualTo(1);
    }

    @Test
    void theMessagesOfADeadLetterQueueAreChartedForTheQueueThatFailedThem(FxRobot robot) {
        var cause = new DeadLetterQueuesView.Cause("/", "dead", "dead", "Jobs", "rejected", 12, false)
                .toBuilder()
                        .failedStation("jobs-1")
                        .timeline(new DeadLettersView.CauseTimeline(10_000, 5_000, List.of(5L, 7L)))
                        .build();
        link.replays.queues = new DeadLetterQueuesView(List.of(cause), List.of());

        go(robot, new Place.DeadLetters("jobs-1"));

        seen(robot, "From queue Jobs (rejected), now in dead");
        assertThat(robot.lookup("#dead-letters-summary").query().getAccessibleText())
                .isEqualTo("12 messages could not be processed.");
        assertThat(robot.lookup("#state-empty").tryQuery()).isEmpty();
        assertThat(robot.lookup("#dead-letters-chart")
                        .queryAs(LineChart.class)
                        .data()
                        .series())
                .hasSize(1);

        go(robot, new Place.DeadLetters(""));

        long all = link.deadLetters("").total() + 12;
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(robot.lookup("#nav-dead-letters .count-bad")
                                .queryLabeled()
                                .getText())
                        .isEqualTo(Figures.count(all)));
    }

    @Test
    void aDeadLetterQueueHasAWayBack(FxRobot robot) {
        var cause = new DeadLetterQueuesView.Cause("/", "orders", "orders", "jobs", "rejected", 13, false);
        link.replays.queues = new DeadLetterQueuesView(List.of(cause), List.of());
        go(robot, new Place.DeadLetters(""));
        seen(robot, "From queue jobs (rejected), now in orders");
        robot.interact(() -> robot.lookup("#dead-letters-table")
                .queryTableView()
                .getSelectionModel()
                .clearAndSelect(0));
        assertThat(robot.lookup("#act-letters-drop").queryButton().isDisabled()).isTrue();
        robot.interact(() -> robot.lookup("#act-letters-resend").queryButton().fire());

        confirm(robot);

        assertThat(link.replays.started.getFirst())
                .extracting(ReplayRequest::source, ReplayRequest::target)
                .containsExactly(cause.moveBack().source(), ReplayRequest.Target.MOVE_BACK);
    }
}
