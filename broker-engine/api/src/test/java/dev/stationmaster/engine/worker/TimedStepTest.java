package dev.stationmaster.engine.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class TimedStepTest {
    @Test
    void aLateStepIsAWarningOnlyIfItsEssentialPartIsNotDone() {
        try (LoggedWarnings warnings = new LoggedWarnings(TimedStep.class)) {
            assertThat(endless().await(Duration.ZERO, () -> true)).isTrue();
            assertThat(warnings.messages()).isEmpty();

            assertThat(endless().await(Duration.ZERO, () -> false)).isFalse();
            assertThat(warnings.messages()).singleElement().asString().startsWith("Timed out closing");
        }
    }

    private static TimedStep endless() {
        return TimedStep.start("closing", new CountDownLatch(1)::await);
    }
}
