package dev.stationmaster.engine.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdleDetectorTest {

    private static final long DELAY = IdleDetector.DELAY.toNanos();

    private final AtomicInteger resumes = new AtomicInteger();
    private final IdleDetector detector = new IdleDetector(resumes::incrementAndGet);

    @BeforeEach
    void start() {
        detector.update(0, () -> true);
    }

    @Test
    void isIdleFromTheEndOfTheDelayUntilTheNextActivity() {
        detector.update(DELAY - 1, () -> true);
        assertThat(detector.isIdle()).isFalse();
        detector.update(DELAY, () -> true);
        assertThat(detector.isIdle()).isTrue();

        detector.onActivity();
        detector.onActivity();

        assertThat(detector.isIdle()).isFalse();
        assertThat(resumes).hasValue(1);
    }

    @Test
    void pendingWorkEndsAnIdlePeriod() {
        detector.update(DELAY, () -> true);
        detector.update(2 * DELAY, () -> false);

        assertThat(detector.isIdle()).isFalse();
        assertThat(resumes).hasValue(1);
    }

    @Test
    void anActivityDuringAnUpdateIsNotLost() {
        detector.update(DELAY, () -> {
            detector.onActivity();
            return true;
        });

        assertThat(detector.isIdle()).isFalse();
    }

    @Test
    void anActivityEndsAnIdlePause() throws Exception {
        detector.update(DELAY, () -> true);
        FutureTask<Boolean> pause = new FutureTask<>(() -> {
            detector.pause(Duration.ZERO, Duration.ofDays(1));
            return detector.isIdle();
        });
        Thread thread = Thread.ofPlatform().daemon().start(pause);
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }

        detector.onActivity();

        assertThat(pause.get(1, TimeUnit.MINUTES)).isFalse();
    }
}
