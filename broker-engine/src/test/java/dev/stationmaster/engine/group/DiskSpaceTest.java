package dev.stationmaster.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {
    @Test
    void aVolumeThatCannotBeAskedCountsAsHavingRoom(@TempDir Path directory) {
        assertThat(new DiskSpace(directory.resolve("on no volume")).isFull()).isFalse();
    }
}
