package dev.stationmaster.desktop.budget;

import dev.stationmaster.desktop.control.ChartData;
import dev.stationmaster.desktop.control.Crosshair;
import dev.stationmaster.desktop.control.LineChart;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.Texts;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.ManyStations;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.preview.PreviewSessions;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/// What is measured in a window of this process.
final class Screens {
    private static final Duration WARM_UP = Duration.ofSeconds(3);
    private static final Duration LOOK = Duration.ofSeconds(8);

    private static final List<Place> PLACES = List.of(
            Place.Overview.ALL,
            new Place.Follow("4711"),
            new Place.Cluster(),
            new Place.Stations(),
            new Place.Station("orders"),
            Place.Messages.newest("orders"),
            new Place.Groups(),
            new Place.Group("orders", "billing"),
            new Place.Order("orders", "billing"),
            new Place.Journey("orders", 2, 12_377),
            new Place.DeadLetters(""),
            new Place.Ordering("orders", ""),
            new Place.Scheduled("orders"),
            new Place.Drills(),
            new Place.Schemas(""),
            new Place.Buckets(),
            new Place.KeyValue("flags"),
            new Place.ObjectStore("invoices"),
            new Place.Logs("", 0),
            new Place.Users(),
            new Place.Connections(),
            new Place.RefusedConnections(),
            new Place.ClosedConnections(),
            new Place.MqttSessions(""),
            new Place.MqttSession(PreviewSessions.HOME),
            Place.Exchanges.ALL,
            Place.Topics.ALL,
            new Place.Activity(),
            new Place.Connect(),
            new Place.Settings());
    private static final int VISITS = 5;

    private Screens() {}

    /// Each screen from the one before it, round after round; the first rounds warm up.
    static double[] change() throws Exception {
        for (Class<?> kind : Place.class.getPermittedSubclasses()) {
            if (kind != Place.FirstRun.class && PLACES.stream().noneMatch(kind::isInstance)) {
                throw new IllegalStateException("no " + kind.getSimpleName() + " among the places of this measurement");
            }
        }
        double frame = 0;
        double data = 0;
        String slowest = "";
        try (Console console = new Console(new PreviewLink())) {
            for (int visit = -VISITS; visit < VISITS; visit++) {
                for (Place place : PLACES) {
                    double first = Frames.untilSeen(console.scene(), () -> console.go(place), () -> true);
                    console.open(new Place.FirstRun());
                    double whole = console.open(place);
                    if (visit >= 0) {
                        slowest = whole > data ? place.address() : slowest;
                        frame = Math.max(frame, first);
                        data = Math.max(data, whole);
                    }
                }
            }
        }
        System.err.println("switch: the slowest screen is " + slowest);
        return new double[] {frame, data};
    }

    /// Each screen of a cluster with 2,000 stations, after two visits that warm up. The frames include its opening and
    /// one refresh.
    static double[] manyStations() throws Exception {
        double open = 0;
        double frame = 0;
        ManyStations link = new ManyStations(2_000);
        link.connections().setMap(link.systemMap());
        try (Console console = new Console(link)) {
            for (int visit = 0; visit < 2; visit++) {
                for (Place place : PLACES) {
                    console.open(place);
                }
            }
            for (Place place : PLACES) {
                Frames frames = Frames.begin(() -> {});
                Frames.untilSeen(console.scene(), () -> {}, () -> true);
                double opened = console.open(place);
                TimeUnit.MILLISECONDS.sleep(1_200);
                double longest = percentile(frames.end(), 100);
                System.err.printf(
                        "stations: %s opens in %.0f ms, longest frame %.0f ms%n", place.address(), opened, longest);
                open = Math.max(open, opened);
                frame = Math.max(frame, longest);
            }
        }
        return new double[] {open, frame};
    }

    /// Three rows further with each frame.
    static double[] scroll() throws Exception {
        TableView<Integer> table = Camera.onFx(() -> {
            TableView<Integer> made = Tables.table("messages-table");
            for (int column = 1; column <= 8; column++) {
                int factor = column;
                made.getColumns().add(Tables.text("× " + column, 110, row -> Figures.count((long) row * factor)));
            }
            made.getItems().setAll(IntStream.range(0, 100_000).boxed().toList());
            return made;
        });
        Theme theme = Camera.onFx(() -> new Theme(Tone.DARK));
        Camera camera = Camera.onFx(() -> new Camera(new StackPane(table), theme, Console.WIDTH, Console.HEIGHT));
        Frames.untilSeen(camera.scene(), () -> {}, () -> table.lookup(".virtual-flow") != null);
        VirtualFlow<?> rows = (VirtualFlow<?>) table.lookup(".virtual-flow");
        Frames.during(WARM_UP, () -> rows.scrollPixels(3 * Tables.ROW));
        double[] frames = Frames.during(LOOK, () -> rows.scrollPixels(3 * Tables.ROW));
        camera.close();
        return new double[] {percentile(frames, 95), percentile(frames, 99), percentile(frames, 100)};
    }

    /// Four charts of 120 samples and a table of 20 rows; each update is a new sample for one chart and one row.
    private static final class Board {
        private static final int SAMPLES = 120;
        private static final int ROWS = 20;

        private final List<LineChart> charts = new ArrayList<>();
        private final TableView<Long> table = Tables.table("messages-table");
        private final List<Double> samples = new ArrayList<>();
        private final List<Long> rows = new ArrayList<>();
        private final Camera camera;

        Board() {
            Theme theme = new Theme(Tone.DARK);
            VBox root = new VBox();
            for (int i = 0; i < 4; i++) {
                charts.add(new LineChart(new Lifetime(), theme, new Crosshair(), true));
            }
            root.getChildren().addAll(charts);
            root.getChildren().add(table);
            table.getColumns().add(Tables.text("", 200, Figures::count));
            camera = new Camera(root, theme, Console.WIDTH, Console.HEIGHT);
        }

        void update(long number) {
            samples.add((double) (number % 97));
            if (samples.size() > SAMPLES) {
                samples.removeFirst();
            }
            charts.get((int) (number % charts.size()))
                    .show(new ChartData(
                            "Rates",
                            ChartData.Unit.PER_SECOND,
                            List.of(new ChartData.Series("in", "accent", samples, ChartData.Style.AREA)),
                            List.of(),
                            new ChartData.Times(number, 1, SAMPLES)));
            if (rows.size() == ROWS) {
                rows.removeLast();
            }
            rows.addFirst(number);
            Tables.update(table, rows, Function.identity());
        }

        boolean shows(long number) {
            return table.lookupAll(".table-cell").stream()
                    .anyMatch(cell -> Figures.count(number).equals(((TableCell<?, ?>) cell).getText()));
        }
    }

    static double[] updates() throws Exception {
        Board board = Camera.onFx(Board::new);
        send(board, 0, Duration.ofSeconds(5));
        double before = heapMegabytes();
        Frames frames = Frames.begin(() -> {});
        long last = send(board, 5_000, Duration.ofSeconds(30));
        double[] millis = frames.end();
        // It waits in vain when the last value is not the one that is shown.
        Frames.untilSeen(board.camera.scene(), () -> {}, () -> board.shows(last));
        double grown = heapMegabytes() - before;
        board.camera.close();
        return new double[] {percentile(millis, 95), grown};
    }

    /// A thousand updates a second.
    ///
    /// @return the last number
    private static long send(Board board, long first, Duration time) {
        long begun = System.nanoTime();
        long count = time.toMillis();
        for (long i = 0; i < count; i++) {
            long number = first + i;
            Platform.runLater(() -> board.update(number));
            LockSupport.parkNanos(begun + (i + 1) * 1_000_000 - System.nanoTime());
        }
        return first + count - 1;
    }

    static double[] tail() throws Exception {
        try (Console console = new Console(new LargeCluster())) {
            console.open(Place.Messages.newest("orders"));
            TextField field = console.find(TextField.class, "messages-where");
            TableView<?> table = console.find(TableView.class, "messages-table");
            type(console, field, "amount > 10", WARM_UP);
            NavigableMap<Long, Integer> rows = new TreeMap<>();
            Subscription growth = Camera.onFx(() -> table.getItems()
                    .subscribe(
                            () -> rows.put(System.nanoTime(), table.getItems().size())));
            double[] keys = type(console, field, "amount > 10", LOOK);
            Camera.onFx(() -> {
                growth.unsubscribe();
                return true;
            });
            // They come with the beats of the clock, a second from one to the next.
            long seconds = Math.round((rows.lastKey() - rows.firstKey()) / 1e9);
            double grown = rows.lastEntry().getValue() - rows.firstEntry().getValue();
            return new double[] {percentile(keys, 99), grown / seconds};
        }
    }

    static double[] filter() throws Exception {
        try (Console console = new Console(new LargeCluster())) {
            console.open(new Place.Stations());
            TextField field = console.find(TextField.class, "stations-filter");
            type(console, field, "orders-0012", WARM_UP);
            return new double[] {percentile(type(console, field, "orders-0012", LOOK), 95)};
        }
    }

    /// Types a text letter by letter, again and again, twenty keys a second.
    ///
    /// @return milliseconds until each of them is drawn with what it changes
    private static double[] type(Console console, TextField field, String text, Duration time) throws Exception {
        List<Double> keys = new ArrayList<>();
        long end = System.nanoTime() + time.toNanos();
        for (int i = 0; System.nanoTime() < end; i++) {
            String typed = text.substring(0, i % (text.length() + 1));
            keys.add(Frames.untilSeen(console.scene(), () -> field.setText(typed), () -> true));
            TimeUnit.MILLISECONDS.sleep(50);
        }
        return keys.stream().mapToDouble(Double::doubleValue).toArray();
    }

    /// From the press of a button to the whole message, whose beginning is shown first.
    static double[] json() throws Exception {
        try (Console console = new Console(LargeMessage.CLUSTER)) {
            console.open(Place.Messages.newest("orders"));
            TableView<?> table = console.find(TableView.class, "messages-table");
            Frames.untilSeen(console.scene(), () -> table.getSelectionModel().select(0), () -> true);
            Button load = console.find(Button.class, "act-load-whole");
            Label note = console.find(Label.class, "payload-note");
            Frames frames = Frames.begin(() -> {});
            Frames.untilSeen(console.scene(), () -> {}, () -> true);
            double first = Frames.untilSeen(console.scene(), load::fire, () -> !load.isVisible());
            Frames.untilSeen(console.scene(), () -> {}, () -> !note.getText().equals(Texts.t("payload.preparing")));
            // A frame is counted when the next one begins.
            Frames.untilSeen(console.scene(), () -> {}, () -> true);
            return new double[] {first, percentile(frames.end(), 100), frames.longestCpuMillis()};
        }
    }

    static double[] heap(Duration time) throws Exception {
        try (Console console = new Console(new LargeCluster())) {
            console.open(Place.Messages.newest("orders"));
            TimeUnit.MILLISECONDS.sleep(time.toMillis());
            return new double[] {heapMegabytes()};
        }
    }

    private static double heapMegabytes() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return (runtime.totalMemory() - runtime.freeMemory()) / 1e6;
    }

    private static double percentile(double[] values, int percent) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[Math.min(sorted.length - 1, sorted.length * percent / 100)];
    }
}
