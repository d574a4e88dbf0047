package dev.stationmaster.engine.nodeapi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.contract.ActivityRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivityApiTest {
    private final Queue<Runnable> checks = new ArrayDeque<>();
    private final List<String> responses = new ArrayList<>();
    private boolean isIdle = true;
    private long received;
    private long nanos;
    private final ActivityApi api = new ActivityApi(() -> isIdle, () -> received, () -> nanos, checks::add);

    @ParameterizedTest
    @CsvSource({"false, 0, 1", "true, 1, 1", "true, 0, 30"})
    void aRequestIsHeldUntilAChangeOrItsTimeout(boolean staysIdle, long count, int expectedChecks) {
        api.hold(responses::add);
        isIdle = staysIdle;
        received = count;

        for (int i = 0; i < expectedChecks; i++) {
            assertThat(responses).isEmpty();
            nanos += ActivityApi.CHECK_INTERVAL.toNanos();
            checks.remove().run();
        }

        assertThat(responses).containsExactly("");
        assertThat(checks).isEmpty();
    }

    @Test
    void aPauseOfTheNodeIsReported() {
        api.hold(responses::add);

        nanos += ActivityApi.PAUSE_MIN.toNanos() + 1;
        checks.remove().run();

        assertThat(responses).containsExactly(ActivityRequest.PAUSED);
    }

    @Test
    void aRequestBeyondTheLimitIsNotHeld() {
        for (int i = 0; i <= ActivityApi.HELD_MAX; i++) {
            api.hold(responses::add);
        }

        assertThat(responses).containsExactly("");
    }
}
