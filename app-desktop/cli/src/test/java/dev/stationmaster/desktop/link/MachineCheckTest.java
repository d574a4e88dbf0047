package dev.stationmaster.desktop.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineCheckTest {
    @TempDir
    Path folder;

    @Test
    void aFolderIsJudgedWithoutBeingMade() throws IOException {
        Path synced = Files.createDirectory(folder.resolve("Dropbox"));
        Path file = Files.createFile(folder.resolve("file"));

        assertThat(MachineCheck.of(folder.resolve("new/data")).diskBytes()).isPositive();
        assertThat(folder.resolve("new")).doesNotExist();
        assertThat(MachineCheck.of(synced.resolve("data")).folder()).isEqualTo(MachineCheck.Folder.SHARED);
        assertThat(MachineCheck.of(file.resolve("data")).folder()).isEqualTo(MachineCheck.Folder.NOT_WRITABLE);
    }

    @Test
    void aFolderWhoseMountIsUnknownCanStillBeWritten() {
        MachineCheck check = MachineCheck.of(folder, _ -> {
            throw new IOException("Mount point not found");
        });

        assertThat(check.folder()).isNotEqualTo(MachineCheck.Folder.NOT_WRITABLE);
        assertThat(check.diskBytes()).isPositive();
    }
}
