package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.OperatingSystem;
import java.util.List;
import org.junit.jupiter.api.Test;

class WindowsCommandTest {
    @Test
    void usualArgumentsSuitBothShells() {
        assertThat(command("down", "--data", "C:\\Users\\O'Neil\\my data"))
                .isEqualTo("stationmaster down --data \"C:\\Users\\O'Neil\\my data\"");
        assertThat(command("D:\\", "--api=https://mq:9000", "-1", ""))
                .isEqualTo("stationmaster D:\\ --api=https://mq:9000 -1 \"\"");
        assertThat(command("a->b", "x&y|z", "a,b", "@a", "-a.b", "n=\"a b\""))
                .isEqualTo("stationmaster \"a->b\" \"x&y|z\" \"a,b\" \"@a\" \"-a.b\" \"n=\"\"a b\"\"\"");
    }

    @Test
    void whatAShellWouldExpandIsWrittenForPowerShellAlone() {
        assertThat(command("$(calc)`")).isEqualTo("& stationmaster \"`$(calc)``\"");
        assertThat(command("%PATH%")).isEqualTo("& stationmaster \"%PATH%\"");
        assertThat(command("a\u201Db")).isEqualTo("& stationmaster \"a`\u201Db\"");
        assertThat(command("two\nlines")).isEqualTo("& stationmaster \"two$([char]10)lines\"");
        assertThat(command("my data\\")).isEqualTo("& stationmaster \"my data\\\"");
    }

    private static String command(String... arguments) {
        return ShellCommand.of(OperatingSystem.WINDOWS, List.of(arguments));
    }
}
