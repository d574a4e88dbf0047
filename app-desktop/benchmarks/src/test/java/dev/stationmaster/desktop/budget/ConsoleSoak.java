package dev.stationmaster.desktop.budget;

import dev.stationmaster.desktop.boot.ConsoleWindow;
import dev.stationmaster.desktop.control.CodeText;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.remote.SystemPasswordStore;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.traffic.SampleTraffic;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javafx.application.ColorScheme;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.TableView;
import javafx.stage.Stage;
import org.awaitility.Awaitility;

/// Visits every screen of the console once a minute, on a cluster with sample traffic, and prints the live heap after
/// each round. Exit code 1 if it changed by more than 20 %, or the run was not valid.
public final class ConsoleSoak {
    private static final int BASELINE_MINUTE = 5;
    private static final double CHANGE_PERCENT_MAX = 20;
    private static final String STATION = SampleTraffic.STATION;
    private static final String GROUP = "billing";

    /// `./bench` creates the bucket and the store. The round ends on a screen without data.
    private static final List<Place> PLACES = Stream.concat(
                    Stream.of(
                            new Place.Follow("4711"),
                            new Place.Station(STATION),
                            Place.Messages.newest(STATION),
                            new Place.Journey(STATION, 1, 1),
                            new Place.Scheduled(STATION),
                            new Place.Ordering(STATION, GROUP),
                            new Place.Group(STATION, GROUP),
                            new Place.Order(STATION, GROUP),
                            new Place.KeyValue("flags"),
                            new Place.ObjectStore("files")),
                    Stream.of(Place.Entry.values()).map(Place.Entry::place))
            .toList();

    private final AtomicInteger errors = new AtomicInteger();
    private final ConsoleWindow window;
    private int deadLetterPayloads;

    private ConsoleSoak(Path work) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((_, error) -> {
            errors.incrementAndGet();
            error.printStackTrace();
        });
        window = Camera.onFx(() -> {
            ConsoleWindow content = new ConsoleWindow(
                    new SupervisedCluster(work.resolve("data")),
                    Preferences.read(work.resolve("preferences")),
                    new SystemPasswordStore(),
                    new SimpleObjectProperty<>(ColorScheme.DARK),
                    1280,
                    720);
            Stage stage = new Stage();
            stage.setScene(content.scene());
            stage.show();
            content.start(Optional.empty());
            return content;
        });
        new FxTaskRunner().every(Duration.ofSeconds(1), window::tick);
    }

    /// @param arguments the directory whose `data` has the running cluster, and the minutes
    public static void main(String[] arguments) {
        try {
            Camera.start();
            System.exit(new ConsoleSoak(Path.of(arguments[0])).run(Integer.parseInt(arguments[1])) ? 0 : 1);
        } catch (Exception failure) {
            failure.printStackTrace();
            System.exit(1);
        }
    }

    private boolean run(int minutes) throws Exception {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> Camera.onFx(window.desk().session()::connected));
        ConsoleLink link = Camera.onFx(window.desk().session()::link);
        int baselineMinute = minutes > BASELINE_MINUTE ? BASELINE_MINUTE : 1;
        double baseline = 0;
        double heap = 0;
        HeapHistogram classes = new HeapHistogram(Map.of());
        long messages = 0;
        boolean hadTraffic = true;
        long deadline = System.nanoTime();
        for (int minute = 1; minute <= minutes; minute++) {
            for (Place place : PLACES) {
                deadline += TimeUnit.MINUTES.toNanos(1) / PLACES.size();
                visit(place, deadline);
            }
            // Before the reading, which so includes it from the baseline on.
            classes = minute == baselineMinute ? HeapHistogram.take() : classes;
            heap = liveHeapMegabytes();
            baseline = minute == baselineMinute ? heap : baseline;
            long before = messages;
            messages = link.stations().stations().stream()
                    .mapToLong(row -> row.messages())
                    .sum();
            hadTraffic &= messages > before;
            System.out.printf(
                    Locale.ROOT, "minute %3d: live heap %6.1f MB, %,d messages stored%n", minute, heap, messages);
        }
        HeapHistogram.take().growthSince(classes).forEach(System.out::println);
        double change = 100 * (heap / baseline - 1);
        System.out.printf(
                Locale.ROOT,
                "%+.1f %% since minute %d (limit %.0f %%); %d screens a minute; %d dead-letter payloads shown; %d errors%n",
                change,
                baselineMinute,
                CHANGE_PERCENT_MAX,
                PLACES.size(),
                deadLetterPayloads,
                errors.get());
        if (!hadTraffic || deadLetterPayloads == 0) {
            System.out.println("The run is not valid: the traffic stopped, or no dead letter was shown");
            return false;
        }
        return Math.abs(change) <= CHANGE_PERCENT_MAX && errors.get() == 0;
    }

    /// Selects a row halfway through, which shows its payload. A slow machine still stays a second.
    private void visit(Place place, long deadlineNanos) throws Exception {
        long half = Math.max(TimeUnit.SECONDS.toNanos(1), deadlineNanos - System.nanoTime()) / 2;
        Camera.onFx(Executors.callable(() -> window.desk().navigator().go(place)));
        TimeUnit.NANOSECONDS.sleep(half);
        Camera.onFx(Executors.callable(() -> visibleNodes().toList().forEach(node -> {
            if (node instanceof TableView<?> table && table.getSelectionModel().isEmpty()) {
                table.getSelectionModel().selectFirst();
            }
        })));
        TimeUnit.NANOSECONDS.sleep(half);
        if (place instanceof Place.DeadLetters
                && Camera.onFx(() -> visibleNodes().anyMatch(CodeText.class::isInstance))) {
            deadLetterPayloads++;
        }
    }

    private Stream<Node> visibleNodes() {
        return TextAudit.visibleNodes(window.scene().getRoot());
    }

    /// The serial collector leaves some garbage in place except in every fourth full collection. Later collections
    /// also take what the cleaners released after the first.
    private static double liveHeapMegabytes() throws InterruptedException {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryPoolMXBeans().stream()
                            .filter(pool -> pool.getType() == MemoryType.HEAP)
                            .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                            .sum());
            TimeUnit.MILLISECONDS.sleep(100);
        }
        return least / 1e6;
    }
}
