package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.boot.Launcher;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.WithCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What short commands must not initialize, because it would take longer than their work.
@NeedsPosix
@StartsProcesses
class CommandStartupTest {
    private static final List<String> NEVER_NEEDED = List.of(
            "sun.security.ssl.SSLContextImpl",
            "sun.nio.ch.Poller",
            "org.slf4j.LoggerFactory",
            "dev.stationmaster.desktop.cli.CommandHelp",
            "dev.stationmaster.desktop.cli.BackupCommand");

    @WithCluster(shared = true)
    private static ProcessCluster cluster;

    @TempDir
    Path directory;

    @Test
    void statusLoadsNoBrokerClientAndNoParser() throws IOException {
        List<String> classes = loadedClasses("status");

        assertThat(classes)
                .contains("java.net.http.HttpClient")
                .doesNotContain("io.nats.client.Nats", "picocli.CommandLine$Model$CommandSpec");
        assertThat(classes).doesNotContainAnyElementsOf(NEVER_NEEDED);
    }

    @Test
    void produceLoadsNoHttpClient() throws IOException {
        // The first one creates the station, and looks up its retention to report it.
        loadedClasses("produce command-startup message");
        List<String> classes = loadedClasses("produce command-startup message");

        assertThat(classes).contains("io.nats.client.Nats").doesNotContain("java.net.http.HttpClient");
        assertThat(classes).doesNotContainAnyElementsOf(NEVER_NEEDED);
    }

    private List<String> loadedClasses(String arguments) throws IOException {
        Path log = directory.resolve("classes.log");
        // Without the launcher script, since all classes of an AOT cache count as loaded.
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xlog:class+load:file=" + log + ":none",
                "-cp",
                System.getProperty("java.class.path"),
                Launcher.class.getName()));
        command.addAll(List.of(arguments.split(" ")));
        command.addAll(List.of("--data", cluster.data().toString()));

        Product.Result result = Product.run(Duration.ofMinutes(2), command);

        assertThat(result.exit()).as(result.err()).isZero();
        return Files.readAllLines(log).stream()
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }
}
