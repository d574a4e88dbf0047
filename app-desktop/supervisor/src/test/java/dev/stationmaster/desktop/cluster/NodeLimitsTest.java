package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLimitsTest {
    @Test
    void storedLimitsReachTheNextStartOfANodeAndInvalidOnesChangeNothing(@TempDir Path folder) {
        DataDirectory data = new DataDirectory(folder);
        assertThat(NodeLimits.nodeOptions(data)).isEmpty();
        NodeMemory memory = new NodeMemory("node 1", 384, 4096);
        new NodeLimits("300m", "2GB").write(data);
        assertThatThrownBy(() -> new NodeLimits("400m", "5kB").write(data))
                .hasMessageContaining("at least 1MB, got 5kB");
        memory.reload(data, 1);
        assertThat(memory.mebibytes()).isEqualTo(300);
        assertThat(NodeLimits.nodeOptions(data)).containsExactly("-Dstationmaster.disk.limit=2000000000");
        memory.tryGrow();
        memory.reload(data, 1);
        assertThat(memory.mebibytes()).isEqualTo(600);
    }
}
