package dev.stationmaster.engine.nodeapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ActivityApiTest {
    private final Queue<Runnable> checks = new ArrayDeque<>();
    private final AtomicInteger responses = new AtomicInteger();
    private boolean isIdle = true;
    private long received;
    private final ActivityApi api = new ActivityApi(() -> isIdle, () -> received, checks::add);

    @ParameterizedTest
    @CsvSource({"false, 0, 1", "true, 1, 1", "true, 0, 30"})
    void aRequestIsHeldUntilAChangeOrItsTimeout(boolean staysIdle, long count, int expectedChecks) {
        api.hold(responses::incrementAndGet);
        isIdle = staysIdle;
        received = count;

        for (int i = 0; i < expectedChecks; i++) {
            assertThat(responses).hasValue(0);
            checks.remove().run();
        }

        assertThat(responses).hasValue(1);
        assertThat(checks).isEmpty();
    }

    @Test
    void aRequestBeyondTheLimitIsNotHeld() {
        for (int i = 0; i <= ActivityApi.HELD_MAX; i++) {
            api.hold(responses::incrementAndGet);
        }

        assertThat(responses).hasValue(1);
    }
}
