package dev.stationmaster.engine.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class KeepAliveTimerTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private boolean isExpired;

    @Test
    void aClientGetsOneMoreTimeoutAfterTheMachineSlept() {
        channel.freezeTime();
        new KeepAliveTimer(channel.eventLoop(), () -> false).start(Duration.ofSeconds(30), () -> isExpired = true);

        advance(Duration.ofHours(8));
        advance(Duration.ofSeconds(29));
        assertThat(isExpired).isFalse();

        advance(Duration.ofSeconds(1));
        assertThat(isExpired).isTrue();
    }

    private void advance(Duration time) {
        channel.advanceTimeBy(time.toNanos(), TimeUnit.NANOSECONDS);
        channel.runScheduledPendingTasks();
    }
}
