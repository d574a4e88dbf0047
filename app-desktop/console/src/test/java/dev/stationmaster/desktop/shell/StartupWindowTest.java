package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.boot.ConsoleRooms;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.link.LocalCluster.Plan;
import dev.stationmaster.desktop.link.LocalCluster.Running;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.preview.PreviewCluster;
import dev.stationmaster.desktop.shots.FxThreadExtension;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.gateway.contract.JourneyView.Step;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/// The window before it is connected to a cluster.
@ExtendWith(FxThreadExtension.class)
@IntegrationTest
class StartupWindowTest {
    @TempDir
    static Path folder;

    private final FxTaskRunner runner = new FxTaskRunner();
    private final CompletableFuture<Void> searched = new CompletableFuture<>();
    private final List<Integer> startedNodes = new CopyOnWriteArrayList<>();
    private volatile boolean searchFails;
    private ConsoleRooms rooms;

    private final LocalCluster cluster = new PreviewCluster() {
        @Override
        public Optional<Running> running(Path data) {
            searched.join();
            if (searchFails) {
                throw LinkException.unreachable("the supervisor did not respond");
            }
            return Optional.empty();
        }

        @Override
        public Running start(Plan plan, Consumer<Step> progress) {
            startedNodes.add(plan.nodes());
            throw LinkException.refused("SM-PORT-TAKEN", "port 6666 is in use");
        }
    };

    @Start
    void open(Stage stage) {
        Theme theme = new Theme(Tone.LIGHT);
        rooms = new ConsoleRooms(
                cluster,
                new Session(),
                theme,
                runner,
                Preferences.read(folder.resolve("preferences")),
                Clock.systemUTC());
        Scene scene = new Scene(rooms.shell(), 960, 900);
        theme.dress(scene);
        stage.setScene(scene);
        stage.show();
    }

    @AfterEach
    void close() {
        searched.complete(null);
        runner.close();
    }

    @Test
    void noClusterIsReportedOnlyAfterASuccessfulSearch(FxRobot robot) {
        robot.interact(() -> rooms.open(rooms.firstRun().dataProperty().get()));
        assertThat(texts(robot))
                .contains("Connecting to your cluster…")
                .doesNotContain("no cluster running", "no cluster", "Start cluster");
        searchFails = true;
        searched.complete(null);
        until(() -> texts(robot).contains("cluster state unknown"));
        assertThat(texts(robot)).doesNotContain("no cluster running", "no cluster");
        searchFails = false;
        until(() -> {
            robot.interact(rooms::tick);
            return texts(robot).containsAll(List.of("no cluster running", "Start cluster"));
        });
    }

    @Test
    void enterStartsTheClusterAfterAClickOnANodeCount(FxRobot robot) {
        robot.clickOn("#nodes-3").type(KeyCode.ENTER);
        until(() -> !startedNodes.isEmpty());
        assertThat(startedNodes).containsExactly(3);
    }

    private static List<String> texts(FxRobot robot) {
        CompletableFuture<List<String>> texts = new CompletableFuture<>();
        robot.interact(() -> texts.complete(robot.lookup(node -> node instanceof Labeled).queryAll().stream()
                .map(node -> String.valueOf(((Labeled) node).getText()))
                .toList()));
        return texts.join();
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60)).until(condition);
    }
}
