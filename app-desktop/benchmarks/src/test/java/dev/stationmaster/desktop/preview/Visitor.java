package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.boot.ConsoleRooms;
import dev.stationmaster.desktop.control.CanvasControl;
import dev.stationmaster.desktop.control.Facts;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.text.Text;

/// Somebody at the console's window, who presses, types, waits for words and takes pictures.
final class Visitor {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Path folder;
    private final Theme theme;
    private final ConsoleRooms rooms;
    private final Camera camera;

    Visitor(LocalCluster local, Preferences preferences, Path folder) throws Exception {
        this.folder = folder;
        FxTaskRunner runner = new FxTaskRunner();
        theme = Camera.onFx(() -> new Theme(Tone.LIGHT));
        rooms = Camera.onFx(
                () -> new ConsoleRooms(local, new Session(), theme, runner, preferences, Clock.systemUTC()));
        camera = Camera.onFx(() -> new Camera(rooms.shell(), theme, 1280, 800));
        runner.every(Duration.ofSeconds(1), rooms::tick);
    }

    ConsoleRooms rooms() {
        return rooms;
    }

    Scene scene() {
        return camera.scene();
    }

    void act(Runnable action) throws Exception {
        Camera.onFx(Executors.callable(action));
    }

    void go(Place place, String words) throws Exception {
        act(() -> rooms.desk().navigator().go(place));
        read(words);
    }

    void press(String id) throws Exception {
        until(id, () -> scene().lookup("#" + id) instanceof ButtonBase button && !button.isDisabled());
        act(() -> ((ButtonBase) scene().lookup("#" + id)).fire());
    }

    void type(String id, String text) throws Exception {
        act(() -> ((TextInputControl) scene().lookup("#" + id)).setText(text));
    }

    void choose(String id, int row) throws Exception {
        until(
                id,
                () -> scene().lookup("#" + id) instanceof TableView<?> table
                        && table.getItems().size() > row);
        act(() -> ((TableView<?>) scene().lookup("#" + id)).getSelectionModel().clearAndSelect(row));
    }

    void resize(int width, int height, int textPercent) throws Exception {
        act(() -> {
            scene().getWindow().setWidth(width);
            scene().getWindow().setHeight(height);
            theme.sizeProperty().set(textPercent);
        });
    }

    /// Waits until a text or a chart has words of this pattern.
    ///
    /// @return when that was, in milliseconds since 1970
    long read(String words) throws Exception {
        Pattern pattern = Pattern.compile(words);
        until(words, () -> texts(scene().getRoot()).anyMatch(pattern.asPredicate()));
        return System.currentTimeMillis();
    }

    private static Stream<String> texts(Node node) {
        return switch (node) {
            case Node hidden when !hidden.isVisible() -> Stream.empty();
            case Text text -> Stream.of(text.getText());
            case CanvasControl chart -> {
                Facts facts = chart.facts();
                yield IntStream.range(0, Math.min(20, facts.size()))
                        .mapToObj(facts.row())
                        .map(Object::toString);
            }
            case Parent parent -> parent.getChildrenUnmodifiable().stream().flatMap(Visitor::texts);
            default -> Stream.empty();
        };
    }

    /// @param holds asked on the FX thread
    void until(String what, Callable<Boolean> holds) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!Camera.onFx(holds)) {
            if (System.nanoTime() - end > 0) {
                throw new TimeoutException(what + " is not among "
                        + Camera.onFx(() -> texts(scene().getRoot()).toList()));
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    void shoot(String name) throws Exception {
        Path file = folder.resolve(name + ".png");
        Files.createDirectories(file.getParent());
        camera.settle(3);
        camera.shoot(file);
    }

    void shootBothTones(String name) throws Exception {
        for (Tone tone : new Tone[] {Tone.DARK, Tone.LIGHT}) {
            act(() -> theme.toneProperty().set(tone));
            shoot(name + "-" + tone.name().toLowerCase(Locale.ROOT));
        }
    }
}
