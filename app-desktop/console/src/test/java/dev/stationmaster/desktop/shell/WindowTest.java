package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.boot.ConsoleRooms;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.preview.PreviewCluster;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shots.FxThreadExtension;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.TraversalDirection;
import javafx.scene.control.TableView;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/// The console's window on a cluster of invented figures, for tests that use it as people do.
@ExtendWith(FxThreadExtension.class)
@IntegrationTest
public abstract class WindowTest {
    private static final int TAB_STOPS_MAX = 100;

    @TempDir
    static Path folder;

    protected final PreviewLink link = new PreviewLink();
    protected final PreviewCluster cluster = new PreviewCluster();
    protected ConsoleRooms rooms;
    private final FxTaskRunner runner = new FxTaskRunner();

    protected final void open(Stage stage) {
        Session session = new Session();
        session.connect(link);
        Theme theme = new Theme(Tone.DARK);
        rooms = new ConsoleRooms(
                cluster, session, theme, runner, Preferences.read(folder.resolve("preferences")), Clock.systemUTC());
        Scene scene = new Scene(rooms.shell(), 960, 900);
        theme.dress(scene);
        stage.setScene(scene);
        stage.show();
        rooms.shell().tick();
    }

    @AfterEach
    void end() {
        runner.close();
    }

    protected final void go(FxRobot robot, Place place) {
        robot.interact(() -> rooms.desk().navigator().go(place));
    }

    /// Waits until it is there.
    protected static void seen(FxRobot robot, String id) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> robot.lookup(id).tryQuery().isPresent());
    }

    /// Follows the Tab order without the cost of a key event for each stop.
    protected static void tabTo(FxRobot robot, String id) {
        Node wanted = robot.lookup(id).query();
        robot.interact(() -> {
            for (int stops = 0; stops < TAB_STOPS_MAX && !wanted.isFocused(); stops++) {
                wanted.getScene().getFocusOwner().requestFocusTraversal(TraversalDirection.NEXT);
            }
        });
        assertThat(wanted.isFocused()).as("Tab reaches %s", id).isTrue();
    }

    /// A table once it has rows.
    protected static <T> TableView<T> filled(FxRobot robot, String id) {
        seen(robot, id);
        TableView<T> table = robot.lookup(id).query();
        await().atMost(Duration.ofSeconds(60)).until(() -> !table.getItems().isEmpty());
        return table;
    }
}
