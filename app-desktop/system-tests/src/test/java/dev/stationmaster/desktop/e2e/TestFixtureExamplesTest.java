package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs copies of the JUnit and pytest examples as the manual describes, with libraries from the real registries.
@NeedsPosix
@LongRunOnly
@StartsProcesses
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class TestFixtureExamplesTest {
    private static final String INSTALL_EXTENSION = """
            (cd "$3"; mvn -q -B -ntp -pl :stationmaster-junit package)
            mvn -q -B -ntp org.apache.maven.plugins:maven-install-plugin:3.1.4:install-file \\
              "-Dfile=$3/app-desktop/junit/target/stationmaster-junit.jar"
            """;

    @TempDir
    Path directory;

    @Test
    void theJunitExamplePasses() throws IOException {
        assertThat(run(
                        Checkout.path("docs/examples/junit/"),
                        INSTALL_EXTENSION + "STATIONMASTER_BIN= mvn -B -ntp test"))
                .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void thePytestExamplePasses() throws IOException {
        String script = "python3 -m venv .venv; . .venv/bin/activate; pip install -q -r requirements.txt; pytest";
        assertThat(run(Checkout.path("docs/examples/pytest/"), script)).contains("1 passed");
    }

    /// Returns the script's output.
    private String run(Path example, String script) throws IOException {
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("stationmaster"), Path.of(Product.program()));
        Path temporary = Files.createDirectory(directory.resolve("tmp"));
        String setup = """
                cp -R "$1" "$2/project"; cd "$2/project"; rm -rf target .venv
                export PATH="$2/bin:$PATH" TMPDIR="$2/tmp"
                """;

        Product.Result result = Product.run(
                Duration.ofMinutes(14),
                List.of(
                        "sh",
                        "-ec",
                        setup + script,
                        "sh",
                        example.toString(),
                        directory.toString(),
                        Checkout.root().toString()));

        assertThat(result.exit()).as("%s%s", result.out(), result.err()).isZero();
        assertThat(temporary).isDirectoryNotContaining("glob:**/stationmaster-*");
        return result.out();
    }
}
