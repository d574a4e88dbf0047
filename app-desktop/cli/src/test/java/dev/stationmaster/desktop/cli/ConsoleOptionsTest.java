package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.remote.ConsoleRequest;
import dev.stationmaster.desktop.remote.KnownClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleOptionsTest {
    @Test
    void aRequestSurvivesTheHandoverToTheOpenConsole() {
        ConsoleRequest request = ConsoleOptions.parse(List.of(
                        "--api", "Broker.example", "--user", "ada", "--password", "--x y", "--tls-ca", "ca.pem"))
                .orElseThrow();
        assertThat(request.arguments())
                .containsExactly(
                        "--api",
                        "https://broker.example:9000",
                        "--user",
                        "ada",
                        "--tls-ca",
                        Path.of("ca.pem").toAbsolutePath().toString(),
                        "--password",
                        "--x y");
        assertThat(ConsoleOptions.parse(request.arguments()).orElseThrow().arguments())
                .isEqualTo(request.arguments());
        assertThat(request.toString()).doesNotContain("--x y");
    }

    @Test
    void autostartOpensTheConsoleAndStandsAlone() {
        assertThat(ConsoleOptions.opensConsole(new String[] {"--autostart"})).isTrue();
        assertThat(ConsoleOptions.parse(List.of("--autostart"))).isEmpty();
        assertThatThrownBy(() -> ConsoleOptions.parse(List.of("--autostart", "--data", "a")))
                .hasMessageContaining("--autostart cannot be combined");
    }

    @Test
    void globalOptionsOpenTheConsoleOnlyWithoutACommand() {
        for (String line : List.of("--data a", "--user ada --api b", "--cluster=c", "--data status")) {
            assertThat(ConsoleOptions.opensConsole(line.split(" "))).as(line).isTrue();
        }
        for (String line : List.of("--data a status", "--api=b --json station ls", "--data a --help", "--json")) {
            assertThat(ConsoleOptions.opensConsole(line.split(" "))).as(line).isFalse();
        }
    }

    @Test
    void aRemovedTemporaryClusterIsNeitherOpenedNorListed(@TempDir Path directory) throws IOException {
        Path data = Files.createDirectory(directory.resolve("stationmaster-tmp-0123456789"));
        List<String> arguments = List.of("--data", data.toString());
        KnownClusters known = new KnownClusters(Preferences.read(directory.resolve("preferences")), directory);
        known.add(ConsoleOptions.parse(arguments).orElseThrow().cluster());
        assertThat(known.all()).hasSize(2);

        Files.delete(data);

        assertThatThrownBy(() -> ConsoleOptions.parse(arguments)).hasMessageContaining("has been removed");
        assertThat(known.all()).containsExactly(known.standard());
    }

    @Test
    void quitStandsAlone() {
        assertThatThrownBy(() -> ConsoleOptions.parse(List.of("--quit", "--data", "a")))
                .hasMessageContaining("--quit cannot be combined");
    }

    @Test
    void invalidArgumentsAreNamed() {
        assertThatThrownBy(() -> ConsoleOptions.parse(List.of("--data", "a", "status")))
                .hasMessageContaining("'status'");
        assertThatThrownBy(() -> ConsoleOptions.parse(List.of("--data", "a", "--api", "b")))
                .hasMessageContaining("cannot be combined");
        for (String address : List.of("ftp://a", "https://a/path", "https://u:p@a", "a:70000", "mailto:a://")) {
            assertThatThrownBy(() -> ConsoleOptions.parse(List.of("--api", address)))
                    .hasMessageContaining("Invalid --api");
        }
    }
}
