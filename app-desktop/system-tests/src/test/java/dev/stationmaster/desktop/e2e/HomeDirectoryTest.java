package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How commands and the console find their directories, in homes made for the test.
@EnabledOnOs(OS.LINUX)
@StartsProcesses
class HomeDirectoryTest {
    private static final String DATA = ".local/share/stationmaster";
    private static final String FALLBACK = "because HOME has none";

    @TempDir
    Path directory;

    private Path home;
    private Path accountHome;

    @BeforeEach
    void createHomes() throws IOException {
        home = Files.createDirectory(directory.resolve("home"));
        accountHome = Files.createDirectory(directory.resolve("account"));
    }

    @Test
    void homeCountsUnlessOnlyTheAccountHasACluster() throws IOException {
        assertThat(status(List.of("HOME=" + home)))
                .contains(home.resolve(DATA).toString())
                .doesNotContain(FALLBACK);

        createCluster(accountHome);
        assertThat(status(List.of("HOME=" + home)))
                .containsOnlyOnce(FALLBACK)
                .contains("Using the cluster in " + accountHome.resolve(DATA));

        createCluster(home);
        assertThat(status(List.of("HOME=" + home)))
                .contains(home.resolve(DATA).toString())
                .doesNotContain(accountHome.resolve(DATA).toString());
    }

    @Test
    void theConsoleShowsThatItUsesTheAccountsCluster() throws IOException {
        createCluster(accountHome);
        try (ObservedConsole console = new ObservedConsole(home, accountHome)) {
            console.awaitEverShown(FALLBACK);
        }
    }

    @Test
    void aTildeIsExpandedUnlessThePathExistsAsWritten() throws IOException {
        assertThat(status(List.of(), "--data=~/x")).contains(home + "/x").doesNotContain("a folder named ~");

        Path literal = Files.createDirectories(directory.resolve("~/x"));
        String notice = "Using " + literal + ", which exists in a folder named ~";
        assertThat(status(List.of(), "--data", "~/x")).containsOnlyOnce(notice);
        assertThat(status(List.of("STATIONMASTER_DATA=~/x"))).containsOnlyOnce(notice);
    }

    @ParameterizedTest
    @CsvSource({
        "node, node-1/node.json, directory",
        "gateway, gateway-1/gateway.json, directory",
        "node, node-1/node.json, certificate"
    })
    void anInvalidPathInAHostsFileIsReported(String service, String name, String field) throws IOException {
        String init =
                "hosts init --nodes 127.0.0.1 --password long-enough --postgres jdbc:postgresql://127.0.0.1:1/sm?user=sm --dir "
                        + home;
        assertThat(Cli.run(init.split(" ")).exit()).isZero();
        Path file = home.resolve(name);
        Files.writeString(file, Files.readString(file).replaceFirst("(\"" + field + "\" *: *\")", "$1~bob/"));

        Product.Result result = run(List.of(), service, "run", "--config", file.toString());

        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.out() + result.err())
                .contains(file.toString(), "only ~ is expanded")
                .doesNotContain("\tat ");
    }

    @ParameterizedTest
    @CsvSource({
        "STATIONMASTER_DATA, status",
        "STATIONMASTER_DATA, ''",
        "XDG_CONFIG_HOME, --quit",
        "XDG_STATE_HOME, ''",
        "TMPDIR, run -- true"
    })
    void anInvalidVariableIsNamedInOneLine(String variable, String command) {
        Product.Result result =
                run(List.of(variable + "=~bob/x"), command.isEmpty() ? new String[0] : command.split(" "));

        assertThat(result.exit()).as(result.err()).isEqualTo(2);
        assertThat(result.err().lines().filter(line -> !line.contains("Picked up")))
                .singleElement()
                .asString()
                .contains("Invalid " + variable);
    }

    @Test
    void eachDisplayHasItsOwnConsole() {
        assertThat(run(List.of("DISPLAY=:77"), "--quit").out()).contains("No console is open");
        assertThat(home.resolve(".config/stationmaster/run/console-77.lock")).exists();
    }

    private static void createCluster(Path parent) throws IOException {
        Files.writeString(Files.createDirectories(parent.resolve(DATA)).resolve("secrets.json"), "{}");
    }

    /// Both output streams of `status`.
    private String status(List<String> variables, String... options) {
        Product.Result result = run(
                variables,
                Stream.concat(Stream.of("status"), Stream.of(options)).toArray(String[]::new));
        return result.err() + result.out();
    }

    /// Runs in [#directory].
    private Product.Result run(List<String> variables, String... arguments) {
        List<String> command = new ArrayList<>(List.of("env", "-C", directory.toString()));
        for (String name : List.of(
                "STATIONMASTER_DATA",
                "XDG_DATA_HOME",
                "XDG_CONFIG_HOME",
                "XDG_STATE_HOME",
                "DISPLAY",
                "WAYLAND_DISPLAY")) {
            command.addAll(List.of("-u", name));
        }
        command.addAll(List.of("HOME=" + home, "JAVA_TOOL_OPTIONS=-Duser.home=" + accountHome));
        command.addAll(variables);
        command.addAll(Product.command(arguments));
        return Product.run(Duration.ofMinutes(5), command);
    }
}
