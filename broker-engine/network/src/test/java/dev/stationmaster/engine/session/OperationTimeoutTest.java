package dev.stationmaster.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OperationTimeoutTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private boolean isExpired;

    @Test
    void aClientGetsOneMoreTimeoutAfterTheMachineSlept() {
        channel.freezeTime();
        new OperationTimeout(channel.eventLoop(), () -> false, () -> isExpired = true).onRead(1, false, true);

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
