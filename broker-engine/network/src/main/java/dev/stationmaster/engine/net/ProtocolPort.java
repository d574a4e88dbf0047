package dev.stationmaster.engine.net;

import dev.stationmaster.engine.contract.Reloaded;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.ssl.SslContext;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The listening port of MQTT, AMQP or gRPC. With TLS, the handshake comes first. Each connection has a
/// [LoginDeadline].
public final class ProtocolPort implements AutoCloseable {
    private static final int PENDING_LOGINS_MAX = 1024;

    private final Listener listener;

    /// @param protocol adds its handlers to a new connection's pipeline
    public ProtocolPort(String name, EventLoops loops, Optional<TlsSettings> tls, Consumer<Channel> protocol) {
        this(new Listener(name, loops, initializer(tls, TlsDoor::context, protocol)));
    }

    private ProtocolPort(Listener listener) {
        this.listener = listener;
    }

    /// A port for an HTTP/2 server that has its own bootstrap.
    ///
    /// @param protocol adds handlers to a new connection's pipeline, once it is registered
    /// @param registrar takes each accepted socket and registers it with an event loop
    public static ProtocolPort ofHttp2(
            String name,
            EventLoops loops,
            Optional<TlsSettings> tls,
            Consumer<Channel> protocol,
            Consumer<Channel> registrar) {
        return new ProtocolPort(
                new Listener(name, loops, initializer(tls, TlsDoor::http2Context, protocol), registrar));
    }

    private static ChannelInitializer<Channel> initializer(
            Optional<TlsSettings> tls, Function<TlsSettings, Reloaded<SslContext>> reader, Consumer<Channel> protocol) {
        @Nullable Reloaded<SslContext> context = tls.map(reader).orElse(null);
        Strangers pendingLogins = new Strangers(PENDING_LOGINS_MAX);
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                if (context != null) {
                    channel.pipeline()
                            .addLast(TlsDoor.TLS, TlsDoor.handler(context.current(), tls.orElseThrow(), channel));
                }
                LoginDeadline.start(channel, pendingLogins);
                protocol.accept(channel);
            }
        };
    }

    /// @throws PortTakenException if the port is in use
    public void bind(String host, int port) {
        listener.bindUnlessDeferred(host, port);
    }

    public void start() {
        listener.start();
    }

    public int port() {
        return listener.port();
    }

    public Listener listener() {
        return listener;
    }

    /// Open connections stay.
    @Override
    public void close() {
        listener.close();
    }
}
