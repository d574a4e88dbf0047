package dev.stationmaster.desktop.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.desktop.preview.PreviewBuckets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ObjectTransferTest {
    private final PreviewBuckets link = new PreviewBuckets(_ -> {});
    private final List<Double> progress = new ArrayList<>();
    private final ObjectTransfer transfer = new ObjectTransfer(link, "files", progress::add);

    @TempDir
    Path directory;

    @Test
    void aDownloadThatDoesNotMatchItsDigestLeavesTheExistingFileAndNoOther() throws IOException {
        Path target = Files.writeString(directory.resolve("report"), "old");
        link.store("report", "new".getBytes(UTF_8));
        link.damage("report");

        assertThatThrownBy(() -> transfer.download("report", target))
                .hasMessage("Failed to download report: the content does not match its digest");

        assertThat(target).hasContent("old");
        assertThat(directory.toFile().list()).containsExactly("report");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aReplacedFileKeepsItsPermissions() throws IOException {
        Path target = Files.writeString(directory.resolve("key.pem"), "old");
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwx------"));
        link.store("key.pem", "new".getBytes(UTF_8));

        transfer.download("key.pem", target);

        assertThat(target).hasContent("new");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(target)))
                .isEqualTo("rwx------");
    }

    @Test
    void bothDirectionsReportProgress() throws IOException {
        Path file = Files.write(directory.resolve("in"), new byte[2 << 20]);

        transfer.upload(file, "zeros", false);
        transfer.download("zeros", directory.resolve("out"));

        assertThat(progress).containsExactly(0.125, 0.25, 0.625, 1.0, 0.5, 1.0);
    }

    @Test
    void anObjectNameBecomesOneVisibleFile() {
        Map.of(
                        "2026/03/Größe.pdf",
                        "Größe.pdf",
                        "../../.bashrc",
                        "_.bashrc",
                        "..\\..\\evil.exe",
                        "evil.exe",
                        "C:autoexec.bat",
                        "C_autoexec.bat",
                        "a/..",
                        "object",
                        "/",
                        "object",
                        "nul.txt",
                        "_nul.txt",
                        "photo\u202Egnp.exe\n. ",
                        "photo_gnp.exe_",
                        "x" + "é".repeat(150),
                        "x" + "é".repeat(99))
                .forEach((name, file) ->
                        assertThat(SafeFileName.of(name)).as(name).isEqualTo(file));
    }
}
