package dev.stationmaster.desktop.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoppedDatabaseTest {
    @TempDir
    Path directory;

    @Test
    void theLastValueOfTheReadOnlySettingCounts() throws IOException {
        Path main = directory.resolve("postgresql.conf");
        Files.writeString(main, "#default_transaction_read_only = on\n");
        assertThat(StoppedDatabase.unwritable(directory)).isEmpty();

        Files.writeString(main, "default_transaction_read_only = on # for maintenance\n");
        assertThat(StoppedDatabase.unwritable(directory).orElseThrow().remedy().text())
                .contains(main.toString());

        Files.writeString(directory.resolve("postgresql.auto.conf"), "default_transaction_read_only = 'off'\n");
        assertThat(StoppedDatabase.unwritable(directory)).isEmpty();
    }

    @Test
    void aStandbyFails() throws IOException {
        Files.createFile(directory.resolve("standby.signal"));

        assertThat(StoppedDatabase.unwritable(directory).orElseThrow().text()).contains("standby");
    }
}
