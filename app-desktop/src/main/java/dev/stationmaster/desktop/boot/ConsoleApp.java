package dev.stationmaster.desktop.boot;

import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import javafx.application.Application;
import javafx.application.ColorScheme;
import javafx.application.Platform;
import javafx.scene.Scene;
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
    private @Nullable OnlyConsole only;
    private boolean first = true;

    @Override
    public void init() {
        Path folder = Preferences.usualFile().resolveSibling("run");
        try {
            Optional<OnlyConsole> claimed =
                    OnlyConsole.claim(folder, System.getenv().getOrDefault("DISPLAY", ""));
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
        Preferences preferences = Preferences.read(Preferences.usualFile());
        Theme theme = new Theme(firstTone(preferences));
        Theme.SIZES.stream()
                .filter(size -> size.toString().equals(preferences.get("size", "")))
                .forEach(theme.sizeProperty()::set);
        FxTaskRunner tasks = new FxTaskRunner();
        runner = tasks;
        ConsoleRooms rooms = new ConsoleRooms(
                SupervisedCluster.ofThisUser(), new Session(), theme, tasks, preferences, Clock.systemUTC());
        Scene scene = new Scene(rooms.shell(), 1280, 800);
        theme.dress(scene);
        stage.setTitle("Stationmaster");
        stage.getIcons().addAll(icon(48), icon(256));
        stage.setMinWidth(960);
        stage.setMinHeight(640);
        stage.setScene(scene);
        stage.show();
        if (only != null) {
            only.onCall(() -> tasks.later(() -> toFront(stage)));
        }
        rooms.open(getParameters().getRaw());
        tasks.every(BEAT, () -> {
            if (!stage.isIconified()) {
                rooms.tick();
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
        if (runner != null) {
            runner.close();
        }
    }

    private static Tone firstTone(Preferences preferences) {
        String kept = preferences.get("tone", "");
        if (kept.equals(Tone.LIGHT.name())) {
            return Tone.LIGHT;
        }
        boolean light = Platform.getPreferences().getColorScheme() == ColorScheme.LIGHT;
        return kept.isEmpty() && light ? Tone.LIGHT : Tone.DARK;
    }
}
