package dev.stationmaster.engine.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.mqtt.SessionRecord.Presence;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ExpiryDelayTest {
    private static final Duration EXPIRY = Duration.ofDays(14);
    private static final Duration WRONG_DATE = Duration.ofDays(30);

    private final Presence offline = new Presence(SessionRecord.State.DISCONNECTED, "p", "c", 0, EXPIRY.toSeconds());
    private final ExpiryDelay delay = new ExpiryDelay();

    private boolean sweep(Duration date, int runningMinutes) {
        delay.beginSweep();
        return delay.isPostponed(
                offline, date.toMillis(), Duration.ofMinutes(runningMinutes).toNanos());
    }

    @Test
    void aSessionThatExpiresOnTimeIsNotKept() {
        assertThat(sweep(EXPIRY.plusSeconds(1), 0)).isFalse();
    }

    @Test
    void anOverdueSessionIsKeptForAnHourOfRunningTime() {
        assertThat(sweep(WRONG_DATE, 0)).isTrue();
        assertThat(sweep(WRONG_DATE, 59)).isTrue();
        assertThat(sweep(WRONG_DATE, 60)).isFalse();
    }

    @Test
    void theHourStartsAgainAfterTheDateWasCorrected() {
        assertThat(sweep(WRONG_DATE, 0)).isTrue();
        assertThat(sweep(Duration.ofMinutes(1), 1)).isFalse();
        assertThat(sweep(WRONG_DATE, 100)).isTrue();
    }
}
