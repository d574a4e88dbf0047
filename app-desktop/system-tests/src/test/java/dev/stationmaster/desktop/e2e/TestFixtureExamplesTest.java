package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.i18n.Texts;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.JourneyView;
import dev.stationmaster.testing.Checkout;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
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
            mvn -q -B -ntp org.apache.maven.plugins:maven-install-plugin:3.2.0:install-file \\
              "-Dfile=$3/app-desktop/junit/target/stationmaster-junit.jar"
            """;

    private static final String INSTALL_PYTEST =
            "python3 -m venv .venv; . .venv/bin/activate; pip install -q -r requirements.txt; ";
    private static final Path JUNIT = Checkout.path("docs/examples/junit/");
    private static final Path PYTEST = Checkout.path("docs/examples/pytest/");

    @TempDir
    Path directory;

    @Test
    void theJunitExamplePassesAndKeepsNothing() throws IOException {
        String script = INSTALL_EXTENSION + "STATIONMASTER_BIN= mvn -B -ntp test -Dstationmaster.keepOnFailure";

        assertThat(run(JUNIT, script)).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(clusters()).isEmpty();
    }

    @Test
    void thePytestExamplePassesAndKeepsNothing() throws IOException {
        assertThat(run(PYTEST, INSTALL_PYTEST + "pytest --keep-on-failure")).contains("1 passed");
        assertThat(clusters()).isEmpty();
    }

    @Test
    void theMessageOfAFailedJunitTestCanBeFollowed() throws IOException {
        Files.writeString(directory.resolve("FailingTest.java"), """
                import dev.stationmaster.junit.StationmasterExtension;
                import org.junit.jupiter.api.*;
                import org.junit.jupiter.api.extension.RegisterExtension;

                class FailingTest {
                    static final String PASSWORD = "quote\\" and backslash\\\\";

                    @RegisterExtension
                    static final StationmasterExtension cluster = new StationmasterExtension("--password", PASSWORD);

                    @Test
                    void fails() throws Exception {
                        Assertions.assertEquals(PASSWORD, cluster.variable("STATIONMASTER_PASSWORD"));
                        cluster.run("produce", "orders", "order-4711");
                        cluster.run("consume", "orders", "--group", "billing", "--count", "1", "--wait", "1m");
                        Assertions.fail("not billed");
                    }
                }
                """);

        assertKept(run(JUNIT, INSTALL_EXTENSION + """
                cp ../FailingTest.java src/test/java
                ! mvn -B -ntp test -Dtest=FailingTest -Dstationmaster.keepOnFailure
                """));
    }

    @Test
    void theMessageOfAFailedPytestTestCanBeFollowed() throws IOException {
        Files.writeString(directory.resolve("test_failing.py"), """
                def test_fails(stationmaster):
                    stationmaster.run("produce", "orders", "order-4711")
                    stationmaster.run("consume", "orders", "--group", "billing", "--count", "1", "--wait", "1m")
                    raise AssertionError("not billed")
                """);

        assertKept(run(PYTEST, INSTALL_PYTEST + "cp ../test_failing.py .; ! pytest --keep-on-failure test_failing.py"));
    }

    @AfterEach
    void removeKeptClusters() throws IOException {
        clusters().forEach(data -> Cli.run("down", "--data", data.toString()));
        await().atMost(Duration.ofMinutes(2)).until(() -> clusters().isEmpty());
    }

    /// Asks what the console's Follow and trace screens ask, of the cluster that the printed command opens.
    private void assertKept(String output) throws IOException {
        assertThat(clusters()).as(output).hasSize(1);
        Path data = clusters().getFirst();
        assertThat(output)
                .contains("not billed", "To open it in the console: stationmaster --data " + data)
                .containsAnyOf(Texts.t("attention.none"), Texts.t("attention.title"), "Could not fully check");
        try (HttpConsoleLink link = new HttpConsoleLink(
                new SupervisedCluster(data).access(data).orElseThrow().root())) {
            assertThat(link.follow(new FollowView.Query("order-4711", FollowView.START.next()))
                            .hits())
                    .extracting(FollowView.Hit::station)
                    .containsExactly("orders");
            assertThat(link.journey("orders", 1, 1).groups().getFirst().steps())
                    .extracting(JourneyView.Step::what)
                    .containsExactly(JourneyView.What.DELIVERED, JourneyView.What.ACKED);
        }
    }

    private List<Path> clusters() throws IOException {
        try (Stream<Path> entries = Files.list(directory.resolve("tmp"))) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith("stationmaster-"))
                    .toList();
        }
    }

    /// Returns the script's output.
    private String run(Path example, String script) throws IOException {
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("stationmaster"), Path.of(Product.program()));
        Files.createDirectory(directory.resolve("tmp"));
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
        return result.out() + result.err();
    }
}
