package dev.stationmaster.gateway.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadSweepTest {
    @Test
    void theSweepDeletesOldUploadsAndNothingElse(@TempDir Path root) throws IOException {
        Path upload = Files.createDirectories(root.resolve(UUID.randomUUID() + "/" + UUID.randomUUID()));
        Files.createFile(upload.resolve("1-1-1.v1.json"));
        Path invoice = Files.createFile(
                Files.createDirectories(root.resolve("customers/17")).resolve("invoice.pdf"));

        new Uploads(root).sweep(Instant.now().plus(Duration.ofDays(1)), Set::of);

        assertThat(upload).doesNotExist();
        assertThat(invoice).exists();
    }
}
