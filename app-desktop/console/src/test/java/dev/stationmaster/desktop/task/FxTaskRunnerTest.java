package dev.stationmaster.desktop.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.testing.IntegrationTest;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

@IntegrationTest
class FxTaskRunnerTest {
    @BeforeAll
    static void toolkit() throws Exception {
        FxToolkit.registerPrimaryStage();
    }

    /// A console that closes while its next look is on the way would start a task that nobody runs any more.
    @Test
    void whatIsRepeatedEndsWithTheRunner() throws Exception {
        FxTaskRunner runner = new FxTaskRunner();
        AtomicInteger calls = new AtomicInteger();
        CountDownLatch begun = new CountDownLatch(1);
        runner.every(Duration.ofMillis(5), () -> {
            calls.incrementAndGet();
            begun.countDown();
        });
        begun.await();
        int atTheEnd = Camera.onFx(() -> {
            // The next call waits behind this one.
            Thread.sleep(200);
            runner.close();
            return calls.get();
        });
        assertThat(Camera.onFx(calls::get)).isEqualTo(atTheEnd);
    }
}
