package dev.stationmaster.desktop.budget;

import dev.stationmaster.desktop.boot.ConsoleRooms;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.live.ViewState;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.preview.PreviewCluster;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import javafx.scene.Node;
import javafx.scene.Scene;

/// The console's window on a cluster of invented figures, which it asks each second as the program does.
final class Console implements AutoCloseable {
    static final int WIDTH = 960;
    static final int HEIGHT = 640;

    private final FxTaskRunner runner = new FxTaskRunner();
    private final Path preferences;
    private final ConsoleRooms rooms;
    private final Camera camera;

    Console(ConsoleLink link) throws Exception {
        preferences = Files.createTempFile("console", "");
        Theme theme = Camera.onFx(() -> new Theme(Tone.DARK));
        rooms = Camera.onFx(() -> {
            Session session = new Session();
            session.connect(link);
            return new ConsoleRooms(
                    new PreviewCluster(), session, theme, runner, Preferences.read(preferences), Clock.systemUTC());
        });
        camera = Camera.onFx(() -> new Camera(rooms.shell(), theme, WIDTH, HEIGHT));
        runner.every(Duration.ofSeconds(1), rooms::tick);
    }

    Scene scene() {
        return camera.scene();
    }

    void go(Place place) {
        rooms.desk().navigator().go(place);
    }

    /// Goes somewhere and waits until it is drawn with its data.
    ///
    /// @return milliseconds
    double open(Place place) throws Exception {
        return Frames.untilSeen(
                scene(),
                () -> go(place),
                () -> hasData() && (!(place instanceof Place.Overview) || scene().lookup(".system-box") != null));
    }

    private boolean hasData() {
        return rooms.shell().screen().live().stream().noneMatch(model -> model.state() instanceof ViewState.Loading<?>);
    }

    /// What bears this id.
    <T extends Node> T find(Class<T> kind, String id) throws Exception {
        return Camera.onFx(() -> kind.cast(scene().lookup("#" + id)));
    }

    @Override
    public void close() throws Exception {
        // Without a display a closed window may stay in memory, with all that it shows.
        open(new Place.Settings());
        runner.close();
        camera.close();
        Files.delete(preferences);
    }
}
