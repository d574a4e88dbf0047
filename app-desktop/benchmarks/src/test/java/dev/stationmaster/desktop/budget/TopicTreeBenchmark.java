package dev.stationmaster.desktop.budget;

import dev.stationmaster.desktop.boot.ConsoleWindow;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.remote.SystemPasswordStore;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.engine.mqtt.MqttTestClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javafx.application.ColorScheme;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import org.awaitility.Awaitility;

/// Measures the Topics screen on a real cluster. Half of the topics are siblings under `flat`, and the others are
/// `plant/lineN/machineN/sensorN`. A client publishes to 200 of them a second meanwhile.
public final class TopicTreeBenchmark {
    private static final int ROUNDS = 10;
    private static final int MESSAGES_PER_TICK = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ConsoleWindow window;
    private final int topics;

    private TopicTreeBenchmark(Path work, int topics) throws Exception {
        this.topics = topics;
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

    /// @param arguments the directory whose `data` has the running cluster, its MQTT port, and the number of topics
    public static void main(String[] arguments) {
        try (MqttTestClient device = new MqttTestClient(Integer.parseInt(arguments[1]))) {
            int topics = Integer.parseInt(arguments[2]);
            device.connect(MqttTestClient.v5("").username("root").password("memphis".getBytes(StandardCharsets.UTF_8)));
            for (int number = 0; number < topics; number++) {
                publish(device, number, number % 500 == 0 || number == topics - 1 ? 1 : 0);
            }
            Thread.ofPlatform().daemon().start(() -> publishSteadily(device, topics));
            Camera.start();
            new TopicTreeBenchmark(Path.of(arguments[0]), topics).run();
            System.exit(0);
        } catch (Exception failure) {
            failure.printStackTrace();
            System.exit(1);
        }
    }

    private static void publish(MqttTestClient device, int number, int qos) throws IOException {
        int half = number / 2;
        String topic = number % 2 == 0
                ? "flat/device" + half
                : "plant/line" + half / 1000 + "/machine" + half / 10 % 100 + "/sensor" + half % 10;
        device.publish(MqttTestClient.message(topic, "{\"value\":" + System.nanoTime() % 1000 + "}", qos));
    }

    private static void publishSteadily(MqttTestClient device, int topics) {
        try {
            for (int sent = 1; ; sent++) {
                publish(device, sent % Math.min(topics, 2_000), 0);
                Thread.sleep(sent % MESSAGES_PER_TICK == 0 ? 100 : 0);
            }
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException("The publisher stopped", failure);
        }
    }

    private void run() throws Exception {
        Awaitility.await().atMost(TIMEOUT).until(() -> Camera.onFx(window.desk().session()::connected));
        double opening = Frames.untilSeen(
                window.scene(),
                () -> window.desk().navigator().go(Place.Topics.ALL),
                () -> window.scene().lookup("#topics-summary") instanceof Label summary
                        && summary.getText().startsWith(Figures.count(topics) + " topics"));
        System.out.printf(Locale.ROOT, "%,d topics listed %.0f ms after opening the screen%n", topics, opening);
        // The first round loads classes.
        toggle(0);
        toggle(0);

        measure("expand " + (topics + 1) / 2 + " siblings", 0);
        measure("expand a small level", 1);
        toggle(0);
        Frames scrolling = Frames.begin(new Runnable() {
            private int row;

            @Override
            public void run() {
                row += 3;
                table().scrollTo(row % table().getItems().size());
            }
        });
        TimeUnit.SECONDS.sleep(8);
        report("scroll three rows a frame", scrolling);
    }

    private void measure(String name, int row) throws Exception {
        Frames frames = Frames.begin(() -> {});
        double[] millis = new double[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            millis[round] = toggle(row);
            TimeUnit.MILLISECONDS.sleep(300);
            toggle(row);
            TimeUnit.MILLISECONDS.sleep(300);
        }
        Arrays.sort(millis);
        report(
                String.format(
                        Locale.ROOT,
                        "%s: median %.0f ms, slowest %.0f ms",
                        name,
                        millis[ROUNDS / 2],
                        millis[ROUNDS - 1]),
                frames);
    }

    /// Presses Enter on a row.
    ///
    /// @return milliseconds until the other rows are painted
    private double toggle(int row) throws Exception {
        int before = Camera.onFx(() -> table().getItems().size());
        return Frames.untilSeen(
                window.scene(),
                () -> {
                    table().getSelectionModel().clearAndSelect(row);
                    table().fireEvent(new KeyEvent(
                            KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
                },
                () -> table().getItems().size() != before);
    }

    private TableView<?> table() {
        return (TableView<?>) window.scene().lookup("#topics");
    }

    private static void report(String what, Frames frames) throws Exception {
        double[] millis = frames.end();
        Arrays.sort(millis);
        System.out.printf(
                Locale.ROOT,
                "%s; frames: median %.0f ms, longest %.0f ms, longest on the CPU %.0f ms%n",
                what,
                millis[millis.length / 2],
                millis[millis.length - 1],
                frames.longestCpuMillis());
    }
}
