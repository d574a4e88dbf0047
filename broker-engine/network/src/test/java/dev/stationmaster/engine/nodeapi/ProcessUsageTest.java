package dev.stationmaster.engine.nodeapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessUsageTest {
    @TempDir
    Path folder;

    @Test
    void whoAsksForTheDiskDoesNotWaitForTheLook() throws Exception {
        Files.write(folder.resolve("a"), new byte[1000]);
        Files.write(Files.createDirectory(folder.resolve("b")).resolve("c"), new byte[234]);
        Queue<Runnable> looks = new ArrayDeque<>();
        ProcessUsage usage = new ProcessUsage(folder, looks::add);
        assertThat(usage.disk()).isEmpty();
        assertThat(usage.disk()).isEmpty();
        assertThat(looks).as("one look at a time").hasSize(1);
        looks.remove().run();
        assertThat(usage.disk()).hasValueSatisfying(disk -> {
            assertThat(disk.usedBytes()).isEqualTo(1234);
            assertThat(disk.freeBytes()).isPositive();
        });
    }
}
