package dev.stationmaster.engine.storage;

import static dev.stationmaster.metadata.OperatingSystem.LINUX;
import static dev.stationmaster.metadata.OperatingSystem.WINDOWS;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.simulation.disk.HeldFiles;
import dev.stationmaster.engine.simulation.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FlushTargetTest {
    @Test
    void onWindowsAFileThatCannotBeOpenedIsNotAFailedFsync() throws IOException {
        Path root = new SimulatedDisk().mount(() -> {});
        FlushTarget target = new FlushTarget(Files.writeString(root.resolve("1.seg"), "data"));
        HeldFiles.setExclusive(root, true);

        assertThatThrownBy(() -> target.flush(WINDOWS)).isInstanceOf(FileInUseException.class);
        assertThatThrownBy(() -> target.flush(LINUX)).isExactlyInstanceOf(StorageException.class);
    }
}
