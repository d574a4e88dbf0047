package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.api.GroupEndpoints;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

class ArgumentParsingTest {
    private static final CommandLine COMMAND_LINE = CommandLineMain.commandLine();

    @Test
    void argumentThatStartsWithAnAtSignIsNotAFile(@TempDir Path directory) throws IOException {
        String mention = "@" + Files.writeString(directory.resolve("team"), "content");
        assertThat(parse("produce", "chat", mention).matchedPositionalValue(1, ""))
                .isEqualTo(mention);
        assertThat(value("--token", "up", "--token", "@@@t")).isEqualTo("@@@t");
    }

    @Test
    void editsAndPasswordsMayLookLikeShortOptions() {
        assertThat(value("--set", "dls", "resend", "1", "--set", "-hash", "--set=-Version", "--set", "a=1,2"))
                .isEqualTo(List.of("-hash", "-Version", "a=1,2"));
        assertThat(value("--new-password", "user", "add", "u", "--new-password", "-hunter22"))
                .isEqualTo("-hunter22");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "station ls --password a --password b",
                "station ls --password --json",
                "station create s --retention age=1h --retention bytes=1GB",
                "group reset g --station s --back 1 --back 2",
                "dls ls --group a --group b",
                "produce s -hello"
            })
    void valueThatWouldBeDroppedIsRefused(String arguments) {
        assertThatThrownBy(() -> parse(arguments.split(" "))).isInstanceOf(ParameterException.class);
    }

    @Test
    void plainNumbersKeepTheirUnitAndDurationsAndSizesAreAccepted() {
        assertThat(value("--wait", "consume", "s", "--wait", "0.25")).isEqualTo(0.25);
        assertThat(value("--wait", "consume", "s", "--wait", "1m30s")).isEqualTo(90.0);
        assertThat(value("--lag-seconds", "notify", "add", "n", "--lag-seconds", "45"))
                .isEqualTo(45L);
        assertThat(value("--lag-seconds", "notify", "add", "n", "--lag-seconds", "5 min"))
                .isEqualTo(300L);
        assertThat(value("--size", "bench", "both", "--size", "4KiB")).isEqualTo(4096);
    }

    @Test
    void groupNameKeepsItsCase() {
        GroupCommand.Which which =
                CommandLine.populateCommand(new GroupCommand.Which(), "AuditTrail", "--station=events");
        assertThat(which.call(GroupEndpoints.GET).target()).isEqualTo("/api/console/groups/events/AuditTrail");
        assertThat(error("group", "rm", "AuditTrail", "--station=events"))
                .contains("group AuditTrail on station events");
    }

    @Test
    void missingOrUnknownSubcommandListsTheChoices() {
        assertThat(error("job"))
                .startsWith("stationmaster: Missing subcommand. Expected one of: cancel, ls, pause, resume");
        assertThat(error("job", "st\u001bop"))
                .startsWith("stationmaster: Unknown subcommand 'st\\x1bop'. Expected one of: ");
    }

    @Test
    void jsonAfterTheEndOfOptionsIsAPayload() {
        assertThat(CommandLineMain.wantsJson(new String[] {"produce", "s", "--", "--json"}))
                .isFalse();
        assertThat(CommandLineMain.wantsJson(new String[] {"produce", "--json", "s", "--", "-1"}))
                .isTrue();
    }

    private static String error(String... arguments) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(err, true, UTF_8);
        assertThat(CommandLineMain.run(arguments, stream, stream)).isEqualTo(2);
        return err.toString(UTF_8);
    }

    private static Object value(String option, String... arguments) {
        return parse(arguments).commandSpec().findOption(option).getValue();
    }

    private static ParseResult parse(String... arguments) {
        ParseResult result = COMMAND_LINE.parseArgs(arguments);
        while (result.hasSubcommand()) {
            result = result.subcommand();
        }
        return result;
    }
}
