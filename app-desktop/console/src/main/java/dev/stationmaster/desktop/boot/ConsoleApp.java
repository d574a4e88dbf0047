package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.cli.ConsoleOptions;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.remote.SystemPasswordStore;
import dev.stationmaster.desktop.task.FxTaskRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.scene.image.Image;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The console as a JavaFX program: one window, one clock, closed without touching the cluster.
public final class ConsoleApp extends Application {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleApp.class);
    private static final Duration BEAT = Duration.ofSeconds(1);

    private @Nullable FxTaskRunner runner;
    private @Nullable ConsoleWindow window;
    private @Nullable OnlyConsole only;
    private boolean first = true;

    @Override
    public void init() {
        Path folder = Preferences.usualFile().resolveSibling("run");
        try {
            Optional<OnlyConsole> claimed = OnlyConsole.claim(
                    folder,
                    System.getenv().getOrDefault("DISPLAY", ""),
                    getParameters().getRaw());
            first = claimed.isPresent();
            only = claimed.orElse(null);
        } catch (IOException unknown) {
            LOG.warn("Failed to check whether another console is open: {}", unknown.getMessage());
        }
    }

    @Override
    public void start(Stage stage) {
        if (!first) {
            System.out.println("The console is already open; bringing its window to the front.");
            Platform.exit();
            return;
        }
        FxTaskRunner timer = new FxTaskRunner();
        runner = timer;
        ConsoleWindow content = new ConsoleWindow(
                SupervisedCluster.ofThisUser(),
                Preferences.read(Preferences.usualFile()),
                new SystemPasswordStore(),
                Platform.getPreferences().colorSchemeProperty(),
                1280,
                800);
        window = content;
        Thread.UncaughtExceptionHandler errors = (thread, error) -> {
            LOG.error("Uncaught exception in thread {}", thread.getName(), error);
            timer.later(() -> content.showError(error));
        };
        Thread.setDefaultUncaughtExceptionHandler(errors);
        stage.setTitle("Stationmaster");
        stage.getIcons().addAll(icon(48), icon(256));
        stage.setMinWidth(960);
        stage.setMinHeight(640);
        stage.setScene(content.scene());
        stage.setOnCloseRequest(event -> {
            event.consume();
            content.requestClose(stage::close);
        });
        stage.show();
        if (only != null) {
            only.onCall(arguments -> timer.later(() -> {
                toFront(stage);
                ConsoleOptions.parse(arguments).ifPresent(content::open);
            }));
        }
        content.start(ConsoleOptions.parse(getParameters().getRaw()));
        timer.every(BEAT, () -> {
            try {
                if (!stage.isIconified()) {
                    content.tick();
                }
            } catch (RuntimeException error) {
                errors.uncaughtException(Thread.currentThread(), error);
            }
        });
    }

    private static Image icon(int pixels) {
        return new Image("/dev/stationmaster/desktop/boot/icon-" + pixels + ".png");
    }

    /// Window managers let a window come over that of another program only when it asks to stay there.
    private static void toFront(Stage stage) {
        stage.setIconified(false);
        stage.setAlwaysOnTop(true);
        stage.toFront();
        stage.requestFocus();
        stage.setAlwaysOnTop(false);
    }

    @Override
    public void stop() {
        if (only != null) {
            only.close();
        }
        if (window != null) {
            window.close();
        }
        if (runner != null) {
            runner.close();
        }
    }
}
