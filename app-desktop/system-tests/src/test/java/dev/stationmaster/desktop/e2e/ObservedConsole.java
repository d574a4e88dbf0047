package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.boot.Launcher;
import dev.stationmaster.desktop.shots.TextAudit;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.application.Platform;
import javafx.scene.control.Button;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;

/// The console as a process without a display, which writes what its window shows to a file.
final class ObservedConsole implements AutoCloseable {
    private static final String MINIMIZE = "minimize";
    private static final String CLOSE = "close";

    private final Process process;
    private final Path output;

    ObservedConsole(Path home, String... arguments) throws IOException {
        this(home, home, arguments);
    }

    /// @param accountHome the home directory that the system has for the user, as opposed to `HOME`
    ObservedConsole(Path home, Path accountHome, String... arguments) throws IOException {
        output = Files.createTempFile(home, "console", ".log");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dglass.platform=Headless",
                "-Dprism.order=sw",
                "-Dstdout.encoding=UTF-8",
                "--enable-native-access=ALL-UNNAMED",
                "-Duser.home=" + accountHome,
                "-cp",
                System.getProperty("java.class.path"),
                ObservedConsole.class.getName()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment()
                .keySet()
                .removeAll(Set.of("XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME", "STATIONMASTER_DATA"));
        builder.environment().put("HOME", home.toString());
        process = builder.start();
    }

    public static void main(String[] arguments) {
        Window.getWindows()
                .subscribe(() -> Window.getWindows().stream()
                        .filter(Stage.class::isInstance)
                        .forEach(window -> observe((Stage) window)));
        Launcher.main(arguments);
    }

    private static void observe(Stage stage) {
        Timeline report = new Timeline(new KeyFrame(javafx.util.Duration.millis(500), _ -> print(stage)));
        report.setCycleCount(Animation.INDEFINITE);
        report.play();
        Thread.ofPlatform()
                .daemon()
                .start(() -> new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                        .lines()
                        .forEach(line -> Platform.runLater(() -> {
                            if (line.equals(MINIMIZE)) {
                                stage.setIconified(true);
                            } else if (line.equals(CLOSE)) {
                                stage.fireEvent(new WindowEvent(stage, WindowEvent.WINDOW_CLOSE_REQUEST));
                            } else {
                                ((Button) stage.getScene().lookup("#" + line)).fire();
                            }
                        })));
    }

    private static void print(Stage stage) {
        System.out.println(
                stage.isIconified()
                        ? "minimized"
                        : TextAudit.visibleNodes(stage.getScene().getRoot())
                                .filter(Text.class::isInstance)
                                .map(node ->
                                        String.valueOf(((Text) node).getText()).replace('\n', ' '))
                                .collect(Collectors.joining("|", "restored|", "")));
    }

    void minimize() throws IOException {
        press(MINIMIZE);
    }

    void requestClose() throws IOException {
        press(CLOSE);
    }

    void press(String id) throws IOException {
        process.getOutputStream().write((id + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /// Waits until the latest report contains all the texts.
    void awaitOutput(String... texts) {
        await().pollInterval(Duration.ofMillis(500))
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                                .lines()
                                .reduce("", (_, last) -> last))
                        .contains(texts));
    }

    /// Waits until any report contains the text, such as that of a notice that disappears.
    void awaitEverShown(String text) {
        await().pollInterval(Duration.ofMillis(500))
                .atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(new String(Files.readAllBytes(output), StandardCharsets.UTF_8).lines())
                        .anyMatch(line -> line.startsWith("restored|") && line.contains(text)));
    }

    int awaitExit() throws InterruptedException {
        return process.waitFor();
    }

    /// Kills the process without letting it clean up.
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
