package dev.stationmaster.desktop.shell;

import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.boot.ConsoleRooms;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.preview.PreviewCluster;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.system.AutostartEntry;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.application.Platform;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.testfx.api.FxToolkit;

/// The console in a scene without a window: it is styled and laid out, but never rendered.
public final class OffscreenConsole implements AutoCloseable {
    /// Cells are created, then measured, then sized; a column that comes into view starts that again.
    private static final int LAYOUT_PASSES = 4;

    private static final int WINDOW_SIZE = 40;

    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger finished = new AtomicInteger();
    private final FxTaskRunner runner = new FxTaskRunner(new CountingExecutor());
    private final ConsoleRooms rooms;
    private volatile Stage window;

    public OffscreenConsole(ConsoleLink link, Path folder) throws Exception {
        this(link, folder, Clock.fixed(Instant.ofEpochMilli(PreviewLink.NOW), ZoneId.systemDefault()));
    }

    public OffscreenConsole(ConsoleLink link, Path folder, Clock clock) throws Exception {
        FxToolkit.registerPrimaryStage();
        rooms = Camera.onFx(() -> {
            Session session = new Session();
            session.connect(link);
            Theme theme = new Theme(Tone.LIGHT);
            ConsoleRooms console = new ConsoleRooms(
                    new PreviewCluster(),
                    session,
                    theme,
                    runner,
                    Preferences.read(folder.resolve("preferences")),
                    clock);
            console.setLoginItem(new AutostartEntry(folder, Path.of("stationmaster"), "--autostart"));
            console.shell().setManaged(false);
            console.shell().resize(1280, 800);
            theme.dress(new Scene(new Group(console.shell())));
            return console;
        });
        act(rooms.shell()::tick);
    }

    /// Puts the scene into a window, for what needs pulses and the focus. It is tiny, so that little is rendered.
    public void showWindow() throws Exception {
        act(() -> {
            Stage stage = new Stage();
            stage.setScene(shell().getScene());
            stage.setWidth(WINDOW_SIZE);
            stage.setHeight(WINDOW_SIZE);
            stage.show();
            stage.requestFocus();
            window = stage;
        });
    }

    public ShellView shell() {
        return rooms.shell();
    }

    public Desk desk() {
        return rooms.desk();
    }

    /// The node of a selector, or null.
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <T extends Node> T find(String selector) throws Exception {
        return (T) Camera.onFx(() -> shell().lookup(selector));
    }

    /// Runs an action on the FX thread, and returns when its background tasks have ended and the result is laid out.
    public void act(Runnable action) throws Exception {
        Camera.onFx(Executors.callable(action));
        int quietPasses = 0;
        while (quietPasses < LAYOUT_PASSES) {
            int tasks = started.get();
            if (finished.get() < tasks) {
                await().pollInterval(Duration.ofMillis(2))
                        .atMost(Duration.ofSeconds(60))
                        .until(() -> finished.get() >= tasks);
                quietPasses = 0;
            }
            Camera.onFx(Executors.callable(this::pulse));
            quietPasses = started.get() == tasks ? quietPasses + 1 : 0;
        }
    }

    private void pulse() {
        shell().getScene().getRoot().applyCss();
        shell().layout();
    }

    @Override
    public void close() {
        runner.close();
        if (window != null) {
            Platform.runLater(window::hide);
        }
    }

    private final class CountingExecutor extends ThreadPoolExecutor {
        CountingExecutor() {
            super(
                    0,
                    Integer.MAX_VALUE,
                    1,
                    TimeUnit.MINUTES,
                    new SynchronousQueue<>(),
                    Thread.ofVirtual().factory());
        }

        @Override
        public void execute(Runnable task) {
            started.incrementAndGet();
            super.execute(task);
        }

        @Override
        protected void afterExecute(Runnable task, Throwable failure) {
            finished.incrementAndGet();
        }
    }
}
