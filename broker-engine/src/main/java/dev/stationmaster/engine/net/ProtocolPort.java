package dev.stationmaster.engine.net;

import dev.stationmaster.engine.contract.Reloaded;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.ssl.SslContext;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The listening port of MQTT or AMQP. With TLS, the handshake comes first. Each connection has a [LoginDeadline].
public final class ProtocolPort implements AutoCloseable {
    private static final int PENDING_LOGINS_MAX = 1024;

    private final Listener listener;
    private final Strangers pendingLogins = new Strangers(PENDING_LOGINS_MAX);

    /// @param protocol adds its handlers to a new connection's pipeline
    public ProtocolPort(String name, EventLoops loops, Optional<TlsSettings> tls, Consumer<Channel> protocol) {
        @Nullable Reloaded<SslContext> context = tls.map(TlsDoor::context).orElse(null);
        this.listener = new Listener(name, loops, new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                if (context != null) {
                    channel.pipeline()
                            .addLast(TlsDoor.TLS, TlsDoor.handler(context.current(), tls.orElseThrow(), channel));
                }
                LoginDeadline.start(channel, pendingLogins);
                protocol.accept(channel);
            }
        });
    }

    /// @throws PortTakenException if the port is in use
    public void bind(String host, int port) {
        listener.bind(host, port);
    }

    public void start() {
        listener.start();
    }

    public int port() {
        return listener.port();
    }

    /// Open connections stay.
    @Override
    public void close() {
        listener.close();
    }
}
