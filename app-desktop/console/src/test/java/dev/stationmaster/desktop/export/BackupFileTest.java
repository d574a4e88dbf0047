package dev.stationmaster.desktop.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.preview.PreviewBackups;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.backup.VerifiedBackup;
import dev.stationmaster.testing.TestRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {

    private static VerifiedBackup read(byte[] bytes) throws IOException {
        return VerifiedBackup.read(new ByteArrayInputStream(bytes), _ -> {});
    }

    private static void assertRefused(byte[] bytes, String what) {
        assertThatThrownBy(() -> read(bytes), "%s", what)
                .isInstanceOfSatisfying(Refusal.class, e -> assertThat(e.code()).isEqualTo("SM-BACKUP-INVALID"));
    }

    @Test
    void aTruncatedAlteredOrExtendedFileIsRefused() throws IOException {
        byte[] whole = Files.readAllBytes(PreviewBackups.FIXTURE);
        assertThat(read(whole).bytes()).isEqualTo(whole.length);
        int stride = TestRun.isLong() ? 1 : 23;
        for (int offset = 0; offset < whole.length; offset += offset < 40 || offset > whole.length - 80 ? 1 : stride) {
            assertRefused(Arrays.copyOf(whole, offset), "cut at " + offset);
            byte[] altered = whole.clone();
            altered[offset] ^= (byte) (1 << (offset % 8));
            assertRefused(altered, "flipped at " + offset);
        }
        assertRefused(Arrays.copyOf(whole, whole.length + 1), "extended");
    }

    @Test
    void aBackupThatBreaksOffKeepsThePreviousFile(@TempDir Path folder) throws IOException {
        Path target = folder.resolve("backup");
        PreviewBackups link = new PreviewBackups();
        BackupFile.save(link, List.of(), false, target, _ -> {});
        link.bytesMax = 3_000;

        assertThatThrownBy(() -> BackupFile.save(link, List.of(), false, target, _ -> {}))
                .hasMessageContaining("truncated");

        assertThat(target).hasSameBinaryContentAs(PreviewBackups.FIXTURE);
        assertThat(folder.toFile().list()).containsExactly("backup");
    }
}
