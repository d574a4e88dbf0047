import dev.stationmaster.desktop.boot.ConsoleRooms;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.text.Text;
import javafx.stage.Stage;

/// Opens the screens of the console of release 0.4.0 or later; `ReleasedClientsTest` runs it on that release's class
/// path.
/// The arguments are the URL of the management API, a scratch directory, and a line `ADDRESS | TEXT` for each screen that
/// 0.4.0 lacks. Exits with 1 if a request fails, a thread throws, or a screen does not show its data.
final class ConsoleTour {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Set<String> FAILURES = ConcurrentHashMap.newKeySet();

    /// Each screen with a text that it shows once its data has arrived.
    private static final List<Map.Entry<Place, String>> SCREENS = List.of(
            Map.entry(new Place.Cluster(), "Node 1"),
            Map.entry(new Place.Stations(), "imported"),
            Map.entry(new Place.Station("orders"), "2 partitions"),
            Map.entry(Place.Messages.newest("orders"), "\"id\""),
            Map.entry(new Place.Groups(), "shipping"),
            Map.entry(new Place.Group("orders", "billing"), "no members"),
            Map.entry(new Place.Group("imported", "slow"), "slow"),
            Map.entry(new Place.Ordering("orders", "shipping"), "shipping"),
            Map.entry(new Place.Journey("orders", 1, 1), "shipping"),
            Map.entry(new Place.Scheduled("orders"), "\"id\""),
            Map.entry(new Place.DeadLetters("orders"), "invalid"),
            Map.entry(new Place.Schemas("order"), "json"),
            Map.entry(new Place.Buckets(), "flags"),
            Map.entry(new Place.KeyValue("flags"), "checkout"),
            Map.entry(new Place.ObjectStore("files"), "order.json"),
            Map.entry(new Place.Activity(), "imported"),
            Map.entry(new Place.Logs("gateway", 0), "gateway"),
            Map.entry(new Place.Connect(), "127.0.0.1"),
            Map.entry(new Place.Users(), "root"),
            Map.entry(new Place.ClosedConnections(), "127.0.0.1"),
            Map.entry(Place.Exchanges.ALL, "amq.topic"),
            Map.entry(Place.Topics.ALL, "home"),
            Map.entry(new Place.MqttSessions(""), "session"),
            Map.entry(new Place.Drills(), "drill"),
            Map.entry(new Place.Settings(), "Theme"));

    private ConsoleTour() {}

    public static void main(String[] arguments) throws InterruptedException {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> FAILURES.add(thread.getName() + ": " + failure));
        Platform.startup(() -> {});
        try {
            List<Map.Entry<Place, String>> screens = new ArrayList<>(SCREENS);
            arguments[2].lines()
                    .map(line -> line.split(" \\| ", 2))
                    .forEach(columns -> screens.add(Map.entry(Place.of(columns[0]).orElseThrow(), columns[1])));
            tour(new HttpConsoleLink(new Credentials(URI.create(arguments[0]), "root", "memphis")), Path.of(arguments[1]), screens);
        } catch (RuntimeException failure) {
            FAILURES.add("the tour ended early: " + failure);
        }
        FAILURES.forEach(System.err::println);
        System.exit(FAILURES.isEmpty() ? 0 : 1);
    }

    private static void tour(ConsoleLink link, Path scratch, List<Map.Entry<Place, String>> screens) throws InterruptedException {
        FxTaskRunner runner = new FxTaskRunner();
        ConsoleRooms console = onFxThread(() -> open((ConsoleLink) watched(ConsoleLink.class, link), runner, scratch));
        runner.every(Duration.ofSeconds(1), console::tick);
        for (Map.Entry<Place, String> screen : screens) {
            Platform.runLater(() -> console.desk().navigator().go(screen.getKey()));
            Instant deadline = Instant.now().plus(TIMEOUT);
            String text;
            do {
                // Long enough for the screen's periodic requests too.
                Thread.sleep(Duration.ofSeconds(2));
                text = onFxThread(() -> visibleText(console.shell()));
            } while (!contains(text, screen.getValue()) && Instant.now().isBefore(deadline));
            if (!contains(text, screen.getValue())) {
                FAILURES.add("%s does not show '%s', but: %s".formatted(screen.getKey(), screen.getValue(), text));
            }
        }
    }

    private static ConsoleRooms open(ConsoleLink link, FxTaskRunner runner, Path scratch) {
        Session session = new Session();
        session.connect(link);
        Theme theme = new Theme(Tone.LIGHT);
        ConsoleRooms console = new ConsoleRooms(
                new SupervisedCluster(scratch.resolve("unused")),
                session,
                theme,
                runner,
                Preferences.read(scratch.resolve("preferences")),
                Clock.systemUTC());
        Scene scene = new Scene(console.shell(), 1280, 800);
        theme.dress(scene);
        Stage stage = new Stage();
        stage.setScene(scene);
        stage.show();
        return console;
    }

    /// Records the failed requests of a link and of the links that it returns. A screen would only display them.
    private static Object watched(Class<?> type, Object link) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
            try {
                Object result = method.invoke(link, arguments);
                Class<?> returned = method.getReturnType();
                return returned.isInterface() && returned.getName().endsWith("Link") ? watched(returned, result) : result;
            } catch (InvocationTargetException failure) {
                // Leaving a screen interrupts its requests.
                if (!(failure.getCause() instanceof InterruptedException) && !Thread.currentThread().isInterrupted()) {
                    FAILURES.add(method.getName() + ": " + failure.getCause());
                }
                throw failure.getCause();
            }
        });
    }

    private static String visibleText(Node node) {
        return switch (node) {
            case Node _ when !node.isVisible() -> "";
            case Text text -> text.getText() + " | ";
            case Parent parent -> parent.getChildrenUnmodifiable().stream().map(ConsoleTour::visibleText).collect(Collectors.joining());
            default -> "";
        };
    }

    private static boolean contains(String text, String part) {
        return text.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }

    private static <T> T onFxThread(Supplier<T> action) {
        return CompletableFuture.supplyAsync(action, Platform::runLater).join();
    }
}
