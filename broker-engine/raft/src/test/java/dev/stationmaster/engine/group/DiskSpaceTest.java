package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {
    @Test
    void theLimitIsReachedByNestedFilesAndLiftedWhenTheyAreDeleted(@TempDir Path directory) throws IOException {
        DiskUsage usage = new DiskUsage(directory, 100, Runnable::run);
        long later = System.nanoTime() + TimeUnit.DAYS.toNanos(1);
        Files.write(directory.resolve("a"), new byte[99]);
        assertThat(usage.isAtLimit(later)).isFalse();
        Path last = Files.write(Files.createDirectory(directory.resolve("b")).resolve("c"), new byte[1]);
        assertThat(usage.isAtLimit(later)).isTrue();
        Files.delete(last);
        assertThat(usage.isAtLimit(later)).isFalse();
    }

    @Test
    void aVolumeThatCannotBeAskedCountsAsHavingRoom(@TempDir Path directory) {
        assertThat(new DiskSpace(directory.resolve("on no volume")).isFull()).isFalse();
    }
}
