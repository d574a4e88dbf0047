package dev.stationmaster.engine.net;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.auth.Authenticator;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.metrics.NodeCounters;
import dev.stationmaster.engine.protocol.ServerInfo;
import dev.stationmaster.engine.router.NoStreams;
import dev.stationmaster.engine.router.SwitchBoard;
import dev.stationmaster.engine.session.ClosedReason;
import dev.stationmaster.engine.session.Session;
import dev.stationmaster.engine.session.SessionLimits;
import dev.stationmaster.engine.session.SessionListener;
import dev.stationmaster.engine.session.SessionRegistry;
import dev.stationmaster.engine.session.SessionServices;
import dev.stationmaster.engine.session.StallWatch;
import dev.stationmaster.engine.time.WallClock;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A client's session on a channel with a fake clock.
class PartialOperationTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final NodeCounters counters = new NodeCounters();
    private final SwitchBoard router = new SwitchBoard();
    private Session session;

    @BeforeEach
    void connect() {
        channel.freezeTime();
        SessionListener listener = new SessionListener() {
            @Override
            public void onConnected(ClientIdentity client) {}

            @Override
            public void onDisconnected(ClientIdentity client) {}
        };
        SessionServices services = new SessionServices(
                1,
                router,
                new NoStreams(),
                Authenticator.open(),
                SessionLimits.ofPayload(1 << 20),
                counters,
                new SessionRegistry(),
                listener,
                new StallWatch(),
                () -> channel.eventLoop().ticker().nanoTime(),
                WallClock.system());
        ServerInfo info = new ServerInfo(
                "id", "name", "2.10.7", "", 0, 1 << 20, false, false, false, false, false, "", "", List.of(), List.of(),
                false);
        session = new Session(services, new TcpTransport(channel, () -> info));
        channel.pipeline().addLast(new SessionHandler(session));
        send("CONNECT {}\r\n");
    }

    @AfterEach
    void disconnect() {
        channel.finishAndReleaseAll();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUB orders", "PUB orders 100\r\nhalf"})
    void anIncompleteOperationClosesTheConnectionAfter30Seconds(String start) {
        send(start);
        advanceSeconds(29);
        send("x");
        assertThat(counters.staleConnections()).isZero();
        advanceSeconds(1);
        assertThat(counters.staleConnections()).isOne();
        advanceSeconds(3);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aPublishInProgressAtShutdownIsStillProcessed() {
        List<String> received = new ArrayList<>();
        router.subscribe("*", "", (_, message) -> received.add(message.subject()));
        send("SUB inbox.a 1\r\nPUB first 2\r\na");

        session.end(ClosedReason.SERVER_SHUTDOWN, "");
        channel.runPendingTasks();
        send("b\r\nSUB inbox.b 2\r\nPUB second 0\r\n\r\nnonsense\r\nPUB third 0\r\n\r\n");

        assertThat(received).containsExactly("first", "second");
        assertThat(router.hasInterest("inbox.a") || router.hasInterest("inbox.b"))
                .isFalse();
    }

    @Test
    void aLargeMessageMayArriveSlowlyAndAnIdleClientMayStay() {
        send("PUB orders 100000\r\n");
        for (int part = 0; part < 5; part++) {
            advanceSeconds(29);
            send("x".repeat(20_000));
        }
        send("\r\n");
        advanceSeconds(100);
        assertThat(counters.inMessages()).isOne();
        assertThat(channel.isOpen()).isTrue();
    }

    private void send(String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, US_ASCII));
    }

    private void advanceSeconds(long seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runPendingTasks();
    }
}
