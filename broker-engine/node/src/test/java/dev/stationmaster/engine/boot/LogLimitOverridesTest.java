package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.group.LogLimits;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogLimitOverridesTest {
    @Test
    void eachVariableSetsItsLimit() {
        LogLimits limits = LogLimitOverrides.from(
                Map.of("STATIONMASTER_CHECKPOINT_BYTES", "65536", "STATIONMASTER_LOG_RETENTION_BYTES", "100000"));

        assertThat(limits.checkpointBytes()).isEqualTo(65_536);
        assertThat(limits.retentionBytes()).isEqualTo(100_000);
    }

    @Test
    void aValueOutOfRangeIsRefused() {
        assertThatThrownBy(() -> LogLimitOverrides.from(Map.of("STATIONMASTER_CHECKPOINT_BYTES", "65535")))
                .hasMessageContaining("STATIONMASTER_CHECKPOINT_BYTES is '65535', but must be");
    }
}
