package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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

/// What a new user gets wrong on the command line must not look like success.
@NeedsPosix
@StartsProcesses
class CommandMistakesTest {
    private static final String PASSWORD = "Secret123!";

    /// Runs a command on a pseudo-terminal, and answers its prompts in turn.
    private static final String TERMINAL = """
            import os, pty, sys
            answers = sys.argv[1].split()
            pid, terminal = pty.fork()
            if pid == 0:
                os.execvp(sys.argv[2], sys.argv[2:])
            seen = b""
            try:
                while chunk := os.read(terminal, 4096):
                    seen += chunk
                    if answers and seen.endswith((b"for root: ", b"[y/N] ")):
                        os.write(terminal, answers.pop(0).encode() + b"\\n")
            except OSError:
                pass
            sys.stdout.buffer.write(seen)
            sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
            """;

    @WithCluster(shared = true)
    private static ProcessCluster cluster;

    @Test
    void anUnknownIdOrNameFailsAndTheKnownOnesAreHandled() {
        succeed("produce mistake-dead {\"amount\":\"1\",\"name\":\"x\"}");
        assertThat(succeed("consume mistake-dead -g mistake-billing -n 1 --wait 2m --reject bad")
                        .err())
                .contains("Rejected 1 message.");
        assertThat(succeed("consume mistake-dead -g mistake-billing -n 1 --wait 0.1 --reject bad")
                        .err())
                .contains("No message arrived");
        long id = await().until(
                        () -> run("dls ls -s mistake-dead --json").json().path("deadLetters"), all -> !all.isEmpty())
                .get(0)
                .path("id")
                .asLong();

        assertFails("dls resend 999999999", "Dead letter 999999999 not found");
        assertFails("dls drop 999999999 --dry-run", "Dead letter 999999999 not found");
        assertFails("dls resend -s mistake-daed", "does not exist. Did you mean 'mistake-dead'?");
        assertFails("dls resend -s mistake-dead -g nobody", "no consumer group nobody");
        assertFails("dls fix " + id + " --set amout=number(amout)", "changes nothing");
        assertThat(succeed("dls resend -s mistake-dead --set amount=number(amount) --dry-run")
                        .out())
                .contains("Would resend 1 dead letter.");
        assertFails(
                "dls resend " + id + " --set name=number(name) --dry-run", "Would resend 0", "cannot apply the edit");
        assertThat(succeed("dls resend " + id + " --set amout=8 --dry-run").err())
                .contains("'amout' beside 'amount'");
        assertThat(run("group undo billing").err()).contains("UNDO_ID: 'billing' is not a whole number");
        assertThat(succeed("replay mistake-dead --to-station mistake-dead --partition 0 --dry-run")
                        .err())
                .contains("selects all");
        assertThat(succeed("search mistake-dead --partition 0").err()).contains("selects all");
        assertFails("station create mistake-short --retention 1m", "--idempotency-window");
        assertFails("delete mistake-dead 1/99 -y", "not found: 1/99");
        assertFails("delete mistake-dead 1/99 --dry-run", "99");
        assertThat(succeed("dls show " + id).out()).contains(": rejected").doesNotContain("::");
        assertThat(succeed("dls drop " + id + " --dry-run --json").out())
                .isEqualToIgnoringNewLines("{\"ids\":[" + id + "]}");
        assertFails("dls drop " + id + " 999999999 -y", "Dropped 1 dead letter", "999999999 not found");
    }

    @Test
    void aStationThatIsCreatedByUseIsReportedOnce() {
        succeed("station create mistake-orders --retention 7d");
        await().until(() -> run("stations").out().contains("mistake-orders"));

        assertThat(succeed("produce mistake-ordres x").err())
                .contains("mistake-ordres did not exist and was created", "Did you mean 'mistake-orders'?");
        assertThat(succeed("produce mistake-ordres x").err()).isEmpty();
        assertThat(succeed("consume mistake-nothing --wait 0.1").err()).contains("did not exist and was created");
    }

    @Test
    void anExportThatIsPipedIntoProduceIsReported() {
        succeed("produce mistake-exported {\"text\":\"hello\"}");
        String export =
                await().until(() -> run("export mistake-exported --to -").out(), out -> !out.isEmpty());

        assertThat(runWithInput(export, "produce mistake-exported").err()).contains("replay --file");
        assertThat(succeed("produce mistake-exported {\"text\":\"hello\"}").err())
                .isEmpty();
        assertThat(run("dls ls mistake-exported").err()).contains("To name a station, use --station");
    }

    @Test
    void aFilterFieldThatNoMessageHasIsReported() {
        succeed("produce mistake-filtered {\"amount\":30}");
        await().until(() -> run("search mistake-filtered amount>20").out().contains("30"));

        assertThat(List.of(
                        "search mistake-filtered amout>20",
                        "export mistake-filtered --to - --where amout>20",
                        "tail mistake-filtered amout>20 --count 0",
                        "replay mistake-filtered --to-station mistake-filtered --where amout>20 --dry-run"))
                .allSatisfy(command -> assertThat(run(command).err()).contains("The field amout is not in the newest"));
        assertThat(succeed("search mistake-filtered amount>40").err()).doesNotContain("The field");
    }

    @Test
    void aPayloadThatNamesAFileIsReported(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("order.json"), "{}");

        assertThat(succeed("produce mistake-named " + file).err()).contains("not the content of that file");
        assertThat(succeed("produce mistake-named @" + file).err()).contains("not the content of that file");
    }

    @Test
    void aMisspelledOrPausedGroupAndAMisspelledRightAreReported() {
        succeed("consume mistake-parcels -g shipping --wait 0.1");
        await().until(() -> run("stations").out().contains("mistake-parcels"));

        assertThat(succeed("consume mistake-parcels -g shiping --wait 0.1").err())
                .contains("Did you mean 'shipping'?");
        assertThat(succeed("user add mistake-ann --read mistake-parcles").err())
                .contains("Did you mean 'mistake-parcels'?");

        await().until(() -> run("group pause shipping -s mistake-parcels").exit() == 0);
        assertThat(succeed("consume mistake-parcels -g shipping --wait 0.1").err())
                .contains("is paused");
    }

    @Test
    void errorsNameTheValueAndTheRemedy() {
        assertFails("station create mistake-wide --replicas 5", "--replicas is 5, but the cluster has");
        assertFails("station create Mistake/Name", "'Mistake/Name'", "Did you mean 'mistake-name'?");
        assertFails("user add mistake-app --password " + PASSWORD, "use --new-password");

        assertThat(runWithInput(PASSWORD, "user create mistake-app --new-password -")
                        .exit())
                .isZero();
        assertFails("peek mistake-any -u mistake-app --password " + PASSWORD, "is an application user");
        succeed("user add mistake-ops --kind management --new-password " + PASSWORD);
        assertFails("produce mistake-any x -u mistake-ops --password " + PASSWORD, "is a management user");
    }

    @Test
    void helpWithAPercentSignPrintsNoWarning() {
        Product.Result help = Product.run(Duration.ofMinutes(2), Product.command("user", "add", "--help"));

        assertThat(help.out()).contains("%u").doesNotContain("%%");
        assertThat(help.err()).isEmpty();
    }

    @Test
    void aDashIsAStandardStream() {
        assertThat(runWithInput("memphis\none\ntwo\n", "produce mistake-piped - --password -")
                        .out())
                .contains("Stored 2 messages");

        Product.Result export = succeed("export mistake-piped --to -");

        assertThat(export.out()
                        .lines()
                        .map(line -> Product.JSON.readTree(line).path("text").asString()))
                .containsExactly("one", "two");
        assertThat(export.err()).contains("Exported 2 messages");
        assertThat(Path.of("-")).doesNotExist();
    }

    @Test
    void thePasswordComesFromTheEnvironment() {
        List<String> command =
                new ArrayList<>(List.of("env", "STATIONMASTER_PASSWORD=memphis", "STATIONMASTER_USER=app"));
        command.addAll(Product.command("--api", cluster.ready().path("api").asString(), "users"));

        Product.Result result = Product.run(Duration.ofMinutes(2), command);

        assertThat(result.out()).as(result.err()).contains("root");
        assertThat(result.err()).contains("runs as root", "--user app");
    }

    @Test
    void aTerminalIsAskedForThePasswordAndBeforeALostRight() {
        succeed("user add mistake-reader --read mistake-a");
        List<String> command = new ArrayList<>(List.of("python3", "-c", TERMINAL, "memphis n"));
        command.addAll(Product.command(
                "user",
                "role",
                "mistake-reader",
                "--write=mistake-a",
                "--api",
                cluster.ready().path("api").asString()));

        Product.Result result = Product.run(Duration.ofMinutes(2), command);

        assertThat(result.out()).contains("Password for root: ", "loses: read mistake-a", "Canceled");
        assertThat(result.exit()).isEqualTo(1);
        assertThat(succeed("user info mistake-reader").out()).contains("read: mistake-a; write: none");
    }

    private static void assertFails(String command, String... texts) {
        Product.Result result = run(command);
        assertThat(result.out() + result.err()).as(command).contains(texts);
        assertThat(result.exit()).as(command).isEqualTo(1);
    }

    private static Product.Result succeed(String command) {
        Product.Result result = run(command);
        assertThat(result.exit()).as(command + "\n" + result.err()).isZero();
        return result;
    }

    private static Product.Result run(String command) {
        return runWithInput("", command);
    }

    private static Product.Result runWithInput(String input, String command) {
        List<String> arguments =
                new ArrayList<>(List.of("--data", cluster.data().toString()));
        arguments.addAll(List.of(command.split(" ")));
        return Cli.runWithInput(input, arguments.toArray(String[]::new));
    }
}
