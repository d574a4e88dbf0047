package dev.stationmaster.engine.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LeaderDutyTest {
    @Test
    void isDoneAgainAfterAFailureAndOnlyWhileThisNodeLeads() {
        AtomicInteger made = new AtomicInteger();
        AtomicInteger turns = new AtomicInteger();
        LeaderDuty duty = new LeaderDuty("test", Duration.ZERO, Duration.ofMillis(1), () -> {
            made.incrementAndGet();
            return () -> {
                turns.incrementAndGet();
                throw new IllegalStateException("unforeseen");
            };
        });
        assertThat(duty.worker()).isEmpty();
        duty.start();
        await().atMost(Duration.ofSeconds(60)).until(() -> turns.get() > 3);
        var worker = duty.worker().orElseThrow();
        duty.stop();
        assertThat(worker.awaitEnd(Duration.ofSeconds(60))).isTrue();
        int before = turns.get();
        duty.start();
        await().atMost(Duration.ofSeconds(60)).until(() -> turns.get() > before);
        duty.stop();
        assertThat(made).as("made anew for each time").hasValue(2);
    }
}
