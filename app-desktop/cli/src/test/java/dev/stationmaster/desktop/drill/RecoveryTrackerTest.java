package dev.stationmaster.desktop.drill;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecoveryTrackerTest {
    @Test
    void aHealthyResultThatDoesNotLastIsNotARecovery() {
        RecoveryTracker recovery = new RecoveryTracker();
        assertThat(recovery.observe(true, 1_000)).isFalse();
        assertThat(recovery.observe(false, 4_000)).isFalse();
        assertThat(recovery.recoveryMillis(500)).isNull();

        assertThat(recovery.observe(true, 8_000)).isFalse();
        assertThat(recovery.observe(true, 13_999)).isFalse();
        assertThat(recovery.observe(true, 14_000)).isTrue();
        assertThat(recovery.recoveryMillis(500)).isEqualTo(7_500);
    }
}
