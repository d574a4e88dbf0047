package dev.stationmaster.engine.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class CompareTest {
    @Test
    void aDelayIsReportedOnlyIfItWasMeasured() {
        assertThat(Compare.describeFsync(150, 0)).isEqualTo("an fsync takes 150 µs");
        assertThat(Compare.describeFsync(10_200, 10)).endsWith("with 10 ms added on both sides");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Compare.describeFsync(150, 1))
                .withMessageContaining("--fsync-delay is 1 ms, but an fsync takes 150 µs");
    }
}
