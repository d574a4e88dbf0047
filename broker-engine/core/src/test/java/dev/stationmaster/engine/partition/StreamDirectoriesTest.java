package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.simulation.disk.HeldFiles;
import dev.stationmaster.engine.simulation.disk.SimulatedDisk;
import dev.stationmaster.engine.storage.ObsoleteFiles;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.metadata.TestOwnership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StreamDirectoriesTest {
    @Test
    void aLeftoverThatCannotBeDeletedStopsNeitherAStartNorANewStream() throws IOException {
        Path base = new SimulatedDisk().mount(() -> {});
        Path leftover =
                Files.createFile(Files.createDirectory(base.resolve("7")).resolve("1.seg"));
        HeldFiles.setHeld(base, true);
        StreamDirectories directories = new StreamDirectories(TestOwnership.of(base), Runnable::run);

        directories.keepOnly(Set.of());
        Partition stream = Partition.create(7, StreamConfig.of("s", List.of("s")), 1, directories.fresh(7, 0));

        assertThat(stream.append("s", new byte[0], new byte[1], 2)).isEqualTo(new Outcome.Stored(1));
        assertThat(ObsoleteFiles.isPending(leftover)).isTrue();
        ObsoleteFiles.reclaim(base);
    }
}
