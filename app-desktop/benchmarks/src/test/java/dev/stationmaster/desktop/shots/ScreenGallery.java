package dev.stationmaster.desktop.shots;

import dev.stationmaster.desktop.cluster.ClusterOptions;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.FirstStation;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.theme.Palette;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.desktop.traffic.SampleTraffic;
import dev.stationmaster.gateway.contract.EventView;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.embed.swing.SwingFXUtils;
import javafx.geometry.Rectangle2D;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.WritableImage;
import javax.imageio.ImageIO;

/// Photographs the ten main screens in both themes, with data and without: `API DIRECTORY normal|empty`. The empty
/// set needs a new cluster, and the normal one a cluster under `stationmaster sample`.
public final class ScreenGallery {
    private ScreenGallery() {}

    public static void main(String[] arguments) throws Exception {
        int code = 1;
        try (HttpConsoleLink link = new HttpConsoleLink(
                new Credentials(URI.create(arguments[0]), "root", ClusterOptions.DEFAULT_PASSWORD))) {
            take(link, Path.of(arguments[1]), arguments[2].equals("empty"));
            code = 0;
        } catch (IOException | TimeoutException | RuntimeException failure) {
            System.err.println("Failed to take the screenshots: " + failure);
        }
        System.exit(code);
    }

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
                write(SwingFXUtils.fromFXImage(image, null), directory.resolve(name));
            }
        }
    }

    /// Uses a palette of 256 colors, which halves the size of the files that are committed.
    private static void write(BufferedImage image, Path file) throws IOException {
        int width = image.getWidth();
        int height = image.getHeight();
        int[] pixels = image.getRGB(0, 0, width, height, null, 0, width);
        List<Integer> byFrequency = Arrays.stream(pixels)
                .boxed()
                .collect(Collectors.groupingBy(color -> color, Collectors.counting()))
                .entrySet()
                .stream()
                .sorted(Map.Entry.<Integer, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
        // The most frequent colors, then one of each shade, so that a rare color is not lost.
        Set<Integer> shades = new HashSet<>();
        int[] palette = IntStream.range(0, byFrequency.size())
                .filter(rank -> shades.add(byFrequency.get(rank) & 0xe0e0e0) || rank < 96)
                .limit(256)
                .map(byFrequency::get)
                .toArray();
        IndexColorModel colors = new IndexColorModel(8, palette.length, palette, 0, false, -1, DataBuffer.TYPE_BYTE);
        BufferedImage indexed = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_INDEXED, colors);
        indexed.setRGB(0, 0, width, height, pixels, 0, width);
        ImageIO.write(indexed, "png", file.toFile());
    }
}
