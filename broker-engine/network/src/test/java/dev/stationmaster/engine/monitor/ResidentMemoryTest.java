package dev.stationmaster.engine.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.OperatingSystem;
import org.junit.jupiter.api.Test;

class ResidentMemoryTest {
    @Test
    void thisSystemReportsAPlausibleSize() {
        assertThat(ResidentMemory.bytes()).isBetween(10L << 20, 64L << 30);
    }

    @Test
    void aSystemThatLacksTheCallReportsNoFigure() {
        for (OperatingSystem system : OperatingSystem.values()) {
            if (system != OperatingSystem.current()) {
                assertThat(ResidentMemory.bytes(system)).isNull();
                assertThat(ResidentMemory.bytesOrHeap(system)).isPositive();
            }
        }
    }
}
