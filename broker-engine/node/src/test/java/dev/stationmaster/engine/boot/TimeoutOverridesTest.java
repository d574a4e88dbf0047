package dev.stationmaster.engine.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.engine.NodeConfig.Timeouts;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeoutOverridesTest {
    private static final Timeouts CONFIGURED =
            new Timeouts(Duration.ofSeconds(1), Duration.ofSeconds(5), Duration.ofSeconds(7));

    @Test
    void unsetAndEmptyVariablesKeepTheConfiguration() {
        assertThat(apply(Map.of("STATIONMASTER_LOGIN_TIMEOUT_MS", ""))).isEqualTo(CONFIGURED);
    }

    @Test
    void theElectionVariableSetsTheMinimumAndTwiceThatAsMaximum() {
        assertThat(apply(Map.of("STATIONMASTER_ELECTION_TIMEOUT_MS", "300000")))
                .isEqualTo(new Timeouts(Duration.ofMinutes(5), Duration.ofMinutes(10), CONFIGURED.login()));
    }

    @Test
    void theLoginVariableSetsOnlyTheLoginTimeout() {
        assertThat(apply(Map.of("STATIONMASTER_LOGIN_TIMEOUT_MS", "10")))
                .isEqualTo(new Timeouts(CONFIGURED.electionMin(), CONFIGURED.electionMax(), Duration.ofMillis(10)));
    }

    @Test
    void theScrubVariableSetsOnlyTheScrubInterval() {
        assertThat(apply(Map.of("STATIONMASTER_SCRUB_INTERVAL_MS", "250")))
                .isEqualTo(new Timeouts(
                        CONFIGURED.electionMin(),
                        CONFIGURED.electionMax(),
                        CONFIGURED.login(),
                        Duration.ofMillis(250)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"9", "300001", "-500", "2s", "1.5", "99999999999999999999"})
    void anInvalidValueIsRejectedWithTheVariableAndItsRange(String value) {
        assertThatThrownBy(() -> apply(Map.of("STATIONMASTER_ELECTION_TIMEOUT_MS", value)))
                .isInstanceOf(StartFailure.class)
                .hasMessageContainingAll("STATIONMASTER_ELECTION_TIMEOUT_MS", value, "between 10 and 300000");
    }

    private static Timeouts apply(Map<String, String> environment) {
        return TimeoutOverrides.from(environment).applyTo(CONFIGURED);
    }
}
