package dev.stationmaster.desktop.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualTest {
    @Test
    void pagesAndCompletionTellCommandsOptionsAndWhereTheDataIs(@TempDir Path share) throws Exception {
        Manual.main(new String[] {share.toString()});

        assertThat(Files.readString(share.resolve("man/man1/stationmaster.1")))
                .contains("stationmaster\\-up(1)", ".local/share/stationmaster");
        assertThat(Files.readString(share.resolve("man/man1/stationmaster-node-kill.1")))
                .contains(".B \\-\\-data=DIR\n", ".B \\-\\-json\n", ".B NODE\n");
        assertThat(Files.readString(share.resolve("bash-completion/completions/stationmaster")))
                .contains("--detach")
                .doesNotStartWith("#!");
    }
}
