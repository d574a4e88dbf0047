package dev.stationmaster.engine.net;

import dev.stationmaster.engine.auth.Authenticator;
import dev.stationmaster.engine.contract.AllowedOrigins;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.metrics.NodeCounters;
import dev.stationmaster.engine.router.StreamSink;
import dev.stationmaster.engine.router.SwitchBoard;
import dev.stationmaster.engine.session.SessionLimits;
import dev.stationmaster.engine.session.SessionListener;
import dev.stationmaster.engine.session.SessionRegistry;
import dev.stationmaster.engine.session.SessionServices;
import dev.stationmaster.engine.session.StallWatch;
import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.time.WallClock;
import io.nats.client.Options;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// The client-facing part of a broker, on free ports, without streams.
public final class TestServer implements AutoCloseable {
    public final SwitchBoard board = new SwitchBoard();
    public final NodeCounters counters = new NodeCounters();
    final SessionRegistry registry = new SessionRegistry();
    final List<String> comings = new CopyOnWriteArrayList<>();
    final FakeStreams streams = new FakeStreams();
    public final EventLoops loops = new EventLoops(2);
    public final ClientServer server;

    public TestServer() {
        this(Authenticator.open(), SessionLimits.ofPayload(1 << 20));
    }

    TestServer(Authenticator authenticator, SessionLimits limits) {
        this(authenticator, limits, Optional.empty());
    }

    /// @param tls of both listeners
    TestServer(Authenticator authenticator, SessionLimits limits, Optional<TlsSettings> tls) {
        SessionListener listener = new SessionListener() {
            @Override
            public void onConnected(ClientIdentity client) {
                comings.add("+" + client.name() + "/" + client.user());
            }

            @Override
            public void onDisconnected(ClientIdentity client) {
                comings.add("-" + client.name() + "/" + client.user());
            }
        };
        SessionServices services = new SessionServices(
                1,
                board,
                streams,
                authenticator,
                limits,
                counters,
                registry,
                listener,
                new StallWatch(),
                Ticker.system(),
                WallClock.system());
        server = new ClientServer(
                new ClientServer.Settings(
                        "127.0.0.1",
                        0,
                        "127.0.0.1",
                        0,
                        "NTEST",
                        "test-1",
                        "",
                        true,
                        "",
                        "",
                        tls,
                        tls,
                        AllowedOrigins.of("127.0.0.1", List.of("https://shop.example"))::allows,
                        new WebSocketOptions(true, "")),
                services,
                loops);
        server.bind();
        server.start();
    }

    Options.Builder options() {
        return Options.builder()
                .server("nats://127.0.0.1:" + server.port())
                .connectionTimeout(Duration.ofSeconds(60))
                .maxReconnects(0);
    }

    /// The refused and closed connections, each as `protocol refused|closed cause user/name xCOUNT`.
    List<String> closedGroups() {
        return registry.closedConnections().groups(Instant.now()).stream()
                .map(group -> "%s %s %s %s/%s x%d"
                        .formatted(
                                group.client().protocol(),
                                group.refused() ? "refused" : "closed",
                                group.cause().id(),
                                group.client().user(),
                                group.client().name(),
                                group.count()))
                .toList();
    }

    RawClient raw() {
        return new RawClient(server.port());
    }

    @Override
    public void close() {
        server.close();
        loops.close();
    }

    /// Streams that capture nothing, and are congested when told.
    static final class FakeStreams implements StreamSink {
        volatile boolean congested;
        final List<Runnable> waiting = new CopyOnWriteArrayList<>();

        @Override
        public boolean captures(String subject) {
            return false;
        }

        @Override
        public boolean offer(Message message, ClientIdentity from) {
            return false;
        }

        @Override
        public boolean congested() {
            return congested;
        }

        @Override
        public void whenWritable(Runnable resume) {
            waiting.add(resume);
        }
    }
}
