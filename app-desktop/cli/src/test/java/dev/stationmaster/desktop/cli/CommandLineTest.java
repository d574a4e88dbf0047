package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.remote.KnownCluster;
import dev.stationmaster.engine.input.UserPaths;
import dev.stationmaster.testing.IntegrationTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

@IntegrationTest
class CommandLineTest {
    @TempDir
    Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void aComposeFilesRootPasswordCountsAtTheFirstStart() throws IOException {
        DataDirectory data = new DataDirectory(directory);
        Map<String, String> environment = Map.of("ROOT_PASSWORD", "\"Secret1!\"");
        assertThat(UpCommand.firstPassword(data, environment)).contains("Secret1!");
        Files.writeString(directory.resolve("secrets.json"), "{}");
        assertThat(UpCommand.firstPassword(data, environment)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--tls-ca", "--tls-cert", "--tls-key"})
    void aClientsTlsFileIsReadAsAPath(String option) {
        KnownCluster cluster = ConsoleOptions.parse(List.of("--api", "https://127.0.0.1:1", option + "=~/x.pem"))
                .orElseThrow()
                .cluster();
        assertThat(cluster.options())
                .containsSequence(option, UserPaths.home().resolve("x.pem").toString());

        assertThat(ConsoleOptions.parse(List.of("--api", "https://127.0.0.1:1", option, ""))
                        .orElseThrow()
                        .cluster()
                        .options())
                .doesNotContain(option);
    }

    @ParameterizedTest
    @ValueSource(strings = {"up --tls-cert", "up --tls-key", "up --tls-ca", "exchange send orders --file"})
    void aPathInAnotherUsersHomeIsRefused(String command) {
        assertThat(run(command + "=~bob/x --data " + directory)).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("only ~ is expanded");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up --nodes 2",
                "up --nodes many",
                "up --sync sometimes",
                "up --ports some",
                "up --port-base nothing=1",
                "up --host 0.0.0.0",
                "up --postgres mysql://x",
                "up --nonsense",
                "nonsense",
                "node",
                "node kill",
                "node kill x",
                "node run",
                "node replace",
                "recover --from x",
                "station",
                "station create",
                "station create x --retention forever",
                "station rm x",
                "station edit",
                "station edit x --retention age=7y",
                "station edit x --retention bytes=9999999999999TB",
                "station edit x --idempotency-window 5",
                "station edit x --dead-letters some",
                "station ls --api http://127.0.0.1:1",
                "export x --to x.jsonl --only 1/2 --where n>1,5",
                "export x --to x.jsonl --only 1/2 --partition 2",
                "export x --to x.jsonl --only 1/2 --until 1h",
                "station ls --api 127.0.0.1:1 --password x",
                "schema",
                "schema add",
                "schema add x",
                "schema add x --rule most",
                "schema diff x y.avsc --version-number 2",
                "schema activate x",
                "schema attach x",
                "schema attach x y --enforced maybe",
                "schema try x",
                "schema try x --station y --file z",
                "schema rm x",
                "produce",
                "consume x --count 0",
                "bench",
                "bench everything",
                "bench publish --messages 0",
                "bench publish --size 7",
                "bench both --window 4001",
                "bench streams --streams 0",
                "bench both --window 4000 --size 1000000",
                "bench consume --replicas 2",
                "dls ls --limit 1001",
                "produce orders x --delay soon",
                "produce orders x --ttl 1m --header Nats-TTL=5s"
            })
    void wrongUsageExitsWithTwoAndSaysWhatIsExpected(String words) {
        assertThat(run(words + " --data " + directory)).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("stationmaster: ")
                .doesNotContain("\tat ");
    }

    /// An unset variable of a script.
    @ParameterizedTest
    @ValueSource(strings = {"up", "status", "down", "broker --store", "node run --config", "produce x --file"})
    void anEmptyFolderIsNotTheCurrentOne(String words) {
        List<String> all = new ArrayList<>(List.of(words.split(" ")));
        if (all.size() == 1) {
            all.add("--data");
        }
        all.add("");
        assertThat(run(all.toArray(String[]::new))).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains(all.get(all.size() - 2))
                .contains("empty");
    }

    @Test
    void lettersThatTheLocaleDoesNotKnowAreRefused() {
        assertThat(run(new String[] {"produce", "x", "Gr\uFFFDn"})).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("locale").contains("LC_ALL=C.UTF-8");
    }

    @Test
    void errorsForProgramsAreOneLineOfJson() {
        assertThat(run("up --nodes 4 --json --data " + directory)).isEqualTo(2);
        String line = out.toString(StandardCharsets.UTF_8).strip();
        assertThat(line.lines()).hasSize(1);
        JsonNode json = CommandLineMain.JSON.readTree(line);
        assertThat(json.path("event").asString()).isEqualTo("error");
        assertThat(json.path("code").asString()).startsWith("SM-");
        assertThat(json.path("message").asString()).contains("1, 3 or 5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"scenario run"})
    void wordsThatAreNotBuiltYetSaySo(String words) {
        assertThat(run(words)).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("is not available in this release");
    }

    @Test
    void nothingRunningIsFineForDownAndAFailureForTheOthers() {
        String data = " --data " + directory.resolve("none");
        assertThat(run("down" + data)).isZero();
        assertThat(run("status" + data)).isEqualTo(1);
        assertThat(run("node kill 1" + data)).isEqualTo(1);
        assertThat(run("station ls" + data)).isEqualTo(1);
        assertThat(run("bench publish" + data)).isEqualTo(1);
        assertThat(run("dls ls" + data)).isEqualTo(1);
        assertThat(directory.resolve("none")).doesNotExist();
    }

    @Test
    void whatDestroysAsksForYes() {
        String data = " --data " + directory;
        assertThat(run("station purge x" + data)).isEqualTo(2);
        assertThat(run("dls drop 1 2" + data)).isEqualTo(2);

        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("2 dead letters")
                .contains("--yes");
    }

    @Test
    void helpIsThereForEveryWord() {
        for (String word :
                new String[] {"", "up", "node", "station", "schema", "dls", "produce", "consume", "bench", "broker"}) {
            assertThat(run((word + " --help").strip())).isZero();
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("--port-base").contains("Ctrl-C");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h"})
    void theListOfCommandsIsThatOfTheFullModel(String option) {
        assertThat(run(option)).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo(CommandLineMain.commandLine().getUsageMessage());
    }

    @Test
    void everyCommandIsListedUnderAHeadingOfTheSidebar() {
        assertThat(run("--help")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .containsSubsequence(
                        "Overview:",
                        "  up ",
                        "Stations:",
                        "Groups:",
                        "Dead letters:",
                        "  dls ",
                        "Clients:",
                        "Cluster:",
                        "Settings:")
                .doesNotContain("Other commands");
    }

    @Test
    void deletingTheSampleStationsNeedsConfirmation(@TempDir Path empty) {
        assertThat(run("sample --remove --data " + empty)).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("sample-payments", "Add --yes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "version", "station ls -V"})
    void theVersionIsThatOfTheBuild(String command) {
        assertThat(run(command)).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8).strip()).matches("Stationmaster \\d+\\.\\d+\\.\\d+[^$]*");
    }

    private int run(String words) {
        return run(words.split(" "));
    }

    private int run(String[] words) {
        return CommandLineMain.run(
                words,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
    }
}
