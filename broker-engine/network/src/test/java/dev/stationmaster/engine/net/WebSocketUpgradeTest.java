package dev.stationmaster.engine.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WebSocketUpgradeTest {
    @Test
    void aRequestThatIsNeverFinishedEndsTheConnection() {
        EmbeddedChannel channel = halfRequest(new Strangers(1));
        pass(channel, WebSocketUpgrade.REQUEST_SECONDS_MAX - 1);
        assertThat(channel.isOpen()).isTrue();
        // What comes meanwhile does not put it off.
        channel.writeInbound(Unpooled.copiedBuffer("A: b\r\n", StandardCharsets.US_ASCII));
        pass(channel, 1);
        assertThat(channel.isOpen()).isFalse();
        channel.finishAndReleaseAll();
    }

    @Test
    void requestsThatAreNeverFinishedPushOutEachOther() {
        Strangers strangers = new Strangers(2);
        List<EmbeddedChannel> halves =
                Stream.generate(() -> halfRequest(strangers)).limit(3).toList();
        assertThat(halves).extracting(EmbeddedChannel::isOpen).containsExactly(false, true, true);
        // Who left makes room.
        halves.get(1).close();
        EmbeddedChannel next = halfRequest(strangers);
        assertThat(halves.get(2).isOpen()).isTrue();
        halves.forEach(EmbeddedChannel::finishAndReleaseAll);
        next.finishAndReleaseAll();
    }

    private static EmbeddedChannel halfRequest(Strangers strangers) {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        WebSocketUpgrade.install(
                channel,
                null,
                () -> null,
                (origin, host) -> true,
                new WebSocketOptions(false, ""),
                strangers,
                Optional.empty());
        channel.writeInbound(Unpooled.copiedBuffer("GET / HTTP/1.1\r\nHost: x\r\n", StandardCharsets.US_ASCII));
        return channel;
    }

    private static void pass(EmbeddedChannel channel, long seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
    }
}
