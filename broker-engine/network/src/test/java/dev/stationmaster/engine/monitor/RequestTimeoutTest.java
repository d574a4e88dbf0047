package dev.stationmaster.engine.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequestTimeoutTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final RequestTimeout timeout = new RequestTimeout();

    @BeforeEach
    void connect() {
        channel.freezeTime();
        channel.pipeline().addLast(timeout);
    }

    @Test
    void moreBytesDoNotExtendTheTimeoutOfARequest() {
        advance(RequestTimeout.REQUEST.minusSeconds(1));
        channel.writeInbound("GET /varz");
        assertThat(channel.isOpen()).isTrue();
        advance(Duration.ofSeconds(1));
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aLaterRequestIsTimedFromItsFirstByte() {
        timeout.onRequestComplete();
        advance(RequestTimeout.IDLE.dividedBy(2));
        channel.writeInbound("GET /varz");
        assertThat(channel.isOpen()).isTrue();
        advance(RequestTimeout.REQUEST);
        assertThat(channel.isOpen()).isFalse();
    }

    private void advance(Duration time) {
        channel.advanceTimeBy(time.toNanos(), TimeUnit.NANOSECONDS);
        channel.runScheduledPendingTasks();
    }
}
