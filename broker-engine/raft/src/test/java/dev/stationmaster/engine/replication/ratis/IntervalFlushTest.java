package dev.stationmaster.engine.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class IntervalFlushTest {
    @TempDir
    Path groups;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a link to /dev/null")
    void tellsEachTimeThatALogCannotBeFlushedWhateverHappensToTheWord() throws Exception {
        Path current = Files.createDirectories(groups.resolve("group").resolve("current"));
        // The system refuses to flush a device without a disk.
        Files.createSymbolicLink(current.resolve("log_inprogress_0"), Path.of("/dev/null"));
        List<String> told = new CopyOnWriteArrayList<>();
        IntervalFlush flush = new IntervalFlush(groups, Duration.ofMillis(1), reason -> {
            told.add(reason);
            throw new IllegalStateException("nobody can hear it");
        });
        try (flush) {
            flush.start();
            await().atMost(Duration.ofSeconds(60)).until(() -> told.size() > 1);
            assertThat(told.getFirst()).contains("fsync").contains(groups.toString());
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> flush.worker().problem().isPresent());
        }
    }
}
