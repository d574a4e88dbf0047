package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.LoopDisk;
import dev.stationmaster.testing.StartsProcesses;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

@StartsProcesses
@EnabledOnOs(OS.LINUX)
class SupervisorFilesPowerCutTest {
    @TempDir
    private Path directory;

    @Test
    void aReplacedFileSurvivesAPowerCut() throws IOException {
        try (LoopDisk disk = LoopDisk.makeOrSkip(directory, 16 << 20)) {
            Path file = disk.root().resolve("cluster.json");
            JsonFile.writeText(file, "old");
            JsonFile.writeText(file, "new");
            disk.cutPower();

            try (LoopDisk _ = disk.mountCopy(1)) {
                assertThat(file).hasContent("new");
            }
        }
    }

    /// Without a battery-backed clock, each boot gives the same pids the same start times.
    @Test
    void aProcessWithThePidAndStartTimeOfAnEarlierBootIsLeftAlone() throws IOException {
        DataDirectory data = new DataDirectory(directory);
        data.create();
        Process unrelated = new ProcessBuilder("sleep", "600").start();
        try {
            new Processes(data).add("node-1", unrelated.toHandle());
            ObjectNode pids = JsonFile.read(data.pidsFile(), ObjectNode.class).orElseThrow();
            JsonFile.write(data.pidsFile(), pids.put("bootId", "an earlier boot"));

            assertThat(new Processes(data).endLeftOvers()).isEmpty();
            assertThat(unrelated.isAlive()).isTrue();
        } finally {
            unrelated.destroy();
        }
    }
}
