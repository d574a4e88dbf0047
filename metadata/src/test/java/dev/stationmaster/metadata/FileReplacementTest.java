package dev.stationmaster.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileReplacementTest {
    private int tries;

    @Test
    void onWindowsAReaderIsWaitedFor(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "old");
        Path aside = Files.writeString(directory.resolve("aside"), "new");
        FileReplacement.insist(OperatingSystem.WINDOWS, () -> {
            refuse(3);
            FileReplacement.replace(aside, file);
        });
        assertThat(file).hasContent("new");
    }

    @Test
    void oneWhoStaysIsGivenUpOn() {
        assertThatThrownBy(() -> FileReplacement.insist(OperatingSystem.WINDOWS, () -> refuse(100)))
                .isInstanceOf(AccessDeniedException.class);
        assertThat(tries).isEqualTo(FileReplacement.TRIES_MAX);
    }

    @Test
    void elsewhereARefusalIsFinal() {
        assertThatThrownBy(() -> FileReplacement.insist(OperatingSystem.LINUX, () -> refuse(1)))
                .isInstanceOf(AccessDeniedException.class);
    }

    private void refuse(int times) throws IOException {
        if (++tries <= times) {
            throw new AccessDeniedException("file");
        }
    }
}
