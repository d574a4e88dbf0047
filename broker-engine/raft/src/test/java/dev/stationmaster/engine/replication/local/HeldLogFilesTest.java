package dev.stationmaster.engine.replication.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.Payloads;
import dev.stationmaster.engine.simulation.disk.HeldFiles;
import dev.stationmaster.engine.simulation.disk.SimulatedDisk;
import dev.stationmaster.engine.storage.ObsoleteFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeldLogFilesTest {
    @Test
    void aSlotThatCannotBeDeletedStopsNeitherTheLogNorItsNextStart() throws IOException {
        Path directory = new SimulatedDisk().mount(() -> {});
        HeldFiles.setHeld(directory, true);
        try (LogFiles log = LogFiles.open(directory, Position.NONE, false, _ -> {})) {
            log.append(new byte[1], Payloads.of(new byte[1]));
            log.retireSlots();
            log.append(new byte[1], Payloads.of(new byte[1]));
            log.write(true);
            log.forget(0);
        }
        List<Long> replayed = new ArrayList<>();

        LogFiles.open(directory, new Position(1, 0), false, entry -> replayed.add(entry.index()))
                .close();

        assertThat(replayed).containsExactly(1L);
        assertThat(ObsoleteFiles.isPending(directory.resolve("slot-0.log"))).isTrue();
        ObsoleteFiles.reclaim(directory);
    }
}
