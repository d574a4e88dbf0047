package dev.stationmaster.engine.origin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.time.Ticker;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OriginPumpTest {
    @Test
    void answersGoOnAfterAnErrorOfTheJvm() throws Exception {
        OriginPump pump = new OriginPump(Ticker.system());
        pump.start(List.of(), () -> {
            throw new IllegalStateException("each turn");
        });
        pump.execute(now -> recurse());
        CountDownLatch answered = new CountDownLatch(1);
        pump.execute(now -> answered.countDown());
        assertThat(answered.await(60, TimeUnit.SECONDS)).as("answered").isTrue();
        pump.stop();
    }

    private static void recurse() {
        recurse();
    }
}
