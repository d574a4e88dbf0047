package dev.stationmaster.desktop.preview;

import dev.stationmaster.desktop.boot.ConsoleRooms;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.gateway.contract.LetterSelection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.TableView;

/// Draws every screen from invented figures, for looking at while designing: `Preview DIR [place…]`. `place!id`
/// presses the button of that id first, or chooses the second row of such a table; there may be more of them.
/// `place@state` shows one of the states that a view has: `loading`, `empty` (of dead letters), `failed`, `stale`,
/// `partial`; or, with `reader`, what somebody sees who may change nothing.
public final class Preview {
    private Preview() {}

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        Files.createDirectories(folder);
        List<String> wanted = List.of(arguments).subList(1, arguments.length);
        Camera.start();
        Theme theme = Camera.onFx(() -> new Theme(Tone.DARK));
        try (FxTaskRunner runner = new FxTaskRunner()) {
            for (String each : wanted) {
                String place = each.split("[!@]")[0];
                String state = each.contains("@") ? each.split("[!@]")[1] : "";
                PreviewLink link = new PreviewLink();
                link.wounded = place.equals("cluster-wounded") || state.equals("partial");
                link.repairing = place.startsWith("cluster-repair");
                link.down = state.equals("failed");
                if (state.equals("reader")) {
                    link.rights = PreviewLink.READER;
                }
                if (state.equals("empty")) {
                    link.drop(LetterSelection.ofStation(""));
                }
                if (state.equals("loading")) {
                    link.gate = new CountDownLatch(1);
                }
                link.isNew = place.startsWith("cluster-new");
                link.nodes = place.endsWith("-five") ? 5 : place.equals("cluster-new-one") ? 1 : 3;
                Session session = new Session();
                if (!place.equals("first-run")) {
                    Camera.onFx(() -> {
                        session.connect(link);
                        return 0;
                    });
                }
                ConsoleRooms rooms = Camera.onFx(() -> new ConsoleRooms(
                        new PreviewCluster(),
                        session,
                        theme,
                        runner,
                        Preferences.read(folder.resolve("preferences")),
                        Clock.fixed(Instant.ofEpochMilli(PreviewLink.NOW), ZoneOffset.UTC)));
                Camera camera = Camera.onFx(() -> {
                    Camera made = new Camera(
                            rooms.shell(), theme, Integer.getInteger("width", 1280), Integer.getInteger("height", 800));
                    rooms.shell().tick();
                    rooms.desk()
                            .navigator()
                            .go(Place.of(place.replaceAll("cluster-.*", "cluster"))
                                    .orElseGet(Place.FirstRun::new));
                    return made;
                });
                camera.settle(14);
                if (state.equals("stale")) {
                    link.down = true;
                    for (int miss = 0; miss < LiveModel.MISSES_BEFORE_STALE; miss++) {
                        Camera.onFx(() -> {
                            rooms.shell().tick();
                            return 0;
                        });
                        camera.settle(14);
                    }
                }
                for (String id : List.of(each.split("!")).subList(1, each.split("!").length)) {
                    Camera.onFx(() -> {
                        switch (camera.scene().lookup("#" + id)) {
                            case TableView<?> table -> table.getSelectionModel().select(1);
                            case ButtonBase button -> button.fire();
                            case null, default -> throw new IllegalArgumentException(each);
                        }
                        return 0;
                    });
                    camera.settle(14);
                }
                for (Tone tone : Tone.values()) {
                    Camera.onFx(() -> {
                        theme.toneProperty().set(tone);
                        return 0;
                    });
                    camera.settle(4);
                    camera.shoot(folder.resolve(
                            each.replaceAll("[^a-z-]+", "-") + "-" + tone.name().toLowerCase() + ".png"));
                }
                link.gate.countDown();
            }
        }
        System.exit(0);
    }
}
