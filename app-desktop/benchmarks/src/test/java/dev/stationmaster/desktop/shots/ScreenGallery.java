package dev.stationmaster.desktop.shots;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.FirstStation;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.desktop.traffic.SampleTraffic;
import dev.stationmaster.gateway.contract.EventView;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import javafx.embed.swing.SwingFXUtils;
import javafx.geometry.Rectangle2D;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.WritableImage;
import javax.imageio.ImageIO;

/// Takes screenshots of the ten main screens in both themes, with data and without.
public final class ScreenGallery {
    private ScreenGallery() {}

    /// @param isEmpty whether the cluster is new; otherwise it must have the sample traffic
    public static void take(ConsoleLink link, Path directory, boolean isEmpty) throws Exception {
        Files.createDirectories(directory);
        String suffix = isEmpty ? "-empty" : "";
        try (OffscreenConsole console = new OffscreenConsole(
                withoutEventStream(link), Files.createTempDirectory("stationmaster-shots"), Clock.systemUTC())) {
            shoot(
                    console,
                    directory,
                    suffix,
                    Map.of(
                            "cluster",
                            new Place.Cluster(),
                            "stations",
                            new Place.Stations(),
                            "groups",
                            new Place.Groups(),
                            "dead-letters",
                            new Place.DeadLetters(""),
                            "schemas",
                            new Place.Schemas(""),
                            "activity",
                            new Place.Activity(),
                            "users",
                            new Place.Users()));
            String station = isEmpty ? FirstStation.NAME : SampleTraffic.STATION;
            if (isEmpty) {
                FirstStation.createIfMissing(link);
            }
            shoot(
                    console,
                    directory,
                    suffix,
                    Map.of(
                            "station",
                            new Place.Station(station),
                            "messages",
                            Place.Messages.newest(station),
                            "ordering",
                            new Place.Ordering(station, "")));
            if (isEmpty) {
                link.removeStation(station);
            }
        }
    }

    /// The console is photographed when its tasks have ended, which following the events never does.
    @SuppressWarnings("unchecked")
    private static ConsoleLink withoutEventStream(ConsoleLink link) {
        return (ConsoleLink) Proxy.newProxyInstance(
                ConsoleLink.class.getClassLoader(), new Class<?>[] {ConsoleLink.class}, (_, method, arguments) -> {
                    if (method.getName().equals("follow")) {
                        ((Consumer<List<EventView>>) arguments[0])
                                .accept(link.cluster().events());
                        return null;
                    }
                    try {
                        return method.invoke(link, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                });
    }

    private static void shoot(OffscreenConsole console, Path directory, String suffix, Map<String, Place> screens)
            throws Exception {
        for (Map.Entry<String, Place> screen : new TreeMap<>(screens).entrySet()) {
            console.act(() -> console.desk().navigator().go(screen.getValue()));
            console.act(console.shell()::tick);
            for (Tone tone : Tone.values()) {
                console.act(() -> console.desk().theme().toneProperty().set(tone));
                SnapshotParameters parameters = new SnapshotParameters();
                parameters.setFill(Palette.of(tone).get("background"));
                parameters.setViewport(new Rectangle2D(0, 0, 1280, 800));
                WritableImage image = Camera.onFx(() -> console.shell().snapshot(parameters, null));
                String name = screen.getKey() + "-" + tone.name().toLowerCase(Locale.ROOT) + suffix + ".png";
                ImageIO.write(
                        SwingFXUtils.fromFXImage(image, null),
                        "png",
                        directory.resolve(name).toFile());
            }
        }
    }
}
