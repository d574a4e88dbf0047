package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.OperatingSystem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What `up --temporary` and `run` refuse before they start a cluster.
class TemporaryOptionsTest {
    @TempDir
    Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(strings = {"--data=x", "--detach", "--host=::1", "--ports=free", "--port-base=rest=1", "--postgres=x"})
    void conflictingOptionsAreNamed(String option) {
        assertThat(run("up", "--temporary", option)).isEqualTo(2);
        assertThat(CommandLineMain.JSON
                        .readTree(out.toString(UTF_8))
                        .path("message")
                        .asString())
                .startsWith(option.split("=", -1)[0] + " cannot be combined with --temporary");
    }

    @Test
    void definitionsNeedATemporaryCluster() {
        assertThat(run("up", "--data", directory.toString(), "--definitions", "x.json"))
                .isEqualTo(2);
        assertThat(err.toString(UTF_8)).contains("--definitions requires --temporary");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aCommandIsFoundOnThePath() throws IOException {
        Files.createFile(directory.resolve("mine"));
        assertThatThrownBy(() -> UserProgram.find(List.of("mine"), Map.of("PATH", directory.toString())))
                .hasMessageContaining(directory.resolve("mine") + " is not executable");
    }

    @Test
    void aMisspelledFieldInTheDefinitionsIsNamed() throws IOException {
        Path file = Files.writeString(directory.resolve("definitions.json"), "{\"station\": []}");
        assertThat(run("up", "--temporary", "--definitions", file.toString())).isEqualTo(1);
        assertThat(out.toString(UTF_8)).contains("unknown field station");
    }

    @Test
    void aMissingCommandIsAnError() {
        assertThat(run("run")).isEqualTo(2);
        assertThat(run("run", "--")).isEqualTo(2);
        assertThat(run("run", "no-such-program", "--json", "--help")).isEqualTo(127);
        assertThat(err.toString(UTF_8)).contains("Command 'no-such-program' not found on the PATH");
        assertThat(out.toString(UTF_8)).isEmpty();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aFileThatIsNotExecutableIsAnError() throws IOException {
        Path script = Files.createFile(directory.resolve("test.sh"));
        assertThat(run("run", "--", script.toString())).isEqualTo(126);
        assertThat(err.toString(UTF_8)).contains(script + " is not executable");
    }

    @Test
    void windowsPrefersABatchFileToTheShellScriptBesideIt() throws IOException {
        for (String name : List.of("npm", "npm.cmd")) {
            assertThat(Files.createFile(directory.resolve(name)).toFile().setExecutable(true))
                    .isTrue();
        }
        Map<String, String> environment = Map.of("Path", directory.toString(), "PATHEXT", ".exe;.cmd");
        assertThat(UserProgram.find(List.of("npm", "test"), environment, OperatingSystem.WINDOWS)
                        .command())
                .containsExactly(directory.resolve("npm.cmd").toString(), "test");
    }

    private int run(String... arguments) {
        return CommandLineMain.run(arguments, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }
}
