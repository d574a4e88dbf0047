package dev.stationmaster.gateway.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeadlineTimerTest {
    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1);
    private final Semaphore runs = new Semaphore(0);
    private final DeadlineTimer timer = new DeadlineTimer(executor, runs::release);

    @AfterEach
    void stop() {
        executor.shutdownNow();
    }

    @Test
    void distantDeadlinesCauseNoPolling() throws InterruptedException {
        timer.runBy(inHours(1));
        timer.runBy(inHours(2));

        assertThat(runs.tryAcquire(300, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(executor.getTaskCount()).isOne();
    }

    @Test
    void anEarlierDeadlineIsMetAgainAfterEachRun() throws InterruptedException {
        for (int round = 0; round < 2; round++) {
            timer.runBy(inHours(1));
            timer.runBy(System.nanoTime());

            assertThat(runs.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    private static long inHours(int hours) {
        return System.nanoTime() + TimeUnit.HOURS.toNanos(hours);
    }
}
