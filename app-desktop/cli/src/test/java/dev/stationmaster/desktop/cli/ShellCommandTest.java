package dev.stationmaster.desktop.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.StartsProcesses;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import picocli.CommandLine;

@StartsProcesses
class ShellCommandTest {
    @Test
    @EnabledOnOs(
            value = {OS.LINUX, OS.MAC},
            disabledReason = "needs bash")
    void shellReadsEachArgumentBackUnchanged() throws Exception {
        List<String> arguments = List.of(
                "plain",
                "",
                "o'clock->'hour'",
                "$(echo x) `echo y` $HOME",
                "a b;c|d&*?[e]{f,g}",
                "~",
                "#1",
                "back\\slash!",
                "größe=1",
                "two\nlines\n",
                "it's\\n\u001b[0m\u202e7");
        String command = ShellCommand.of(arguments);
        assertThat(TerminalText.escape(command)).isEqualTo(command);

        Process shell = new ProcessBuilder("bash").redirectErrorStream(true).start();
        try (var script = shell.outputWriter(UTF_8)) {
            script.write("stationmaster() { printf '%s\\0' \"$@\"; }\n" + command + "\n");
        }
        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
                .isEqualTo(String.join("\0", arguments) + "\0");
        assertThat(shell.waitFor()).isZero();
    }

    @Test
    void hintActsOnTheSameClusterAndOmitsThePassword() {
        Remote remote = CommandLine.populateCommand(
                new Remote(), "--api=https://mq:9000", "--user=ops", "--password=secret-1", "--tls-ca=my ca.pem");
        assertThat(Undo.hint(remote, "group", 12))
                .endsWith(": stationmaster group undo 12 --api https://mq:9000 --user ops --tls-ca "
                        + ShellCommand.quote("my ca.pem"));
        assertThat(CommandLine.populateCommand(new Remote(), "--data=test data").shellCommand("dls", "ls"))
                .isEqualTo("stationmaster dls ls --data " + ShellCommand.quote("test data"));
    }
}
