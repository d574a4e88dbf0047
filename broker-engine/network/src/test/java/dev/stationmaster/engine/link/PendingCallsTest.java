package dev.stationmaster.engine.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class PendingCallsTest {

    @Test
    void eachUnansweredCallTimesOutAlthoughAnEarlierOneStartedTheTimer() {
        PendingCalls calls = new PendingCalls(Duration.ofMillis(20));

        for (int round = 0; round < 3; round++) {
            assertThat(calls.call(1, "unsent", new byte[0], _ -> false)).isCompletedExceptionally();
            assertThat(calls.call(1, "unanswered", new byte[0], _ -> true))
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withCauseInstanceOf(TimeoutException.class);
        }
    }
}
