package dev.stationmaster.engine.protocolserver;

import dev.stationmaster.engine.net.EventLoops;
import dev.stationmaster.engine.net.Listener;
import dev.stationmaster.engine.net.ProtocolPort;
import dev.stationmaster.engine.net.TlsSettings;
import io.netty.channel.Channel;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A provider that listens on a [ProtocolPort] and creates its [ChannelServer] on first use. Thread-safe.
public abstract class ChannelProvider<S extends ChannelServer> implements ProtocolProvider {
    private final ProtocolHost host;
    private final String displayName;
    private final int configuredPort;

    // Guarded by `host`.
    private @Nullable ProtocolPort listener;
    private @Nullable S server;

    /// @param configuredPort negative if the protocol is disabled
    protected ChannelProvider(ProtocolHost host, String displayName, int configuredPort) {
        this.host = host;
        this.displayName = displayName;
        this.configuredPort = configuredPort;
    }

    protected abstract S newServer(ProtocolContext context);

    /// Whether the cluster has something to sweep, even if this node has had no client.
    protected boolean hasStoredState(ProtocolHost node) {
        return node.hasTables(name());
    }

    protected final S server() {
        synchronized (host) {
            if (server == null) {
                server = newServer(host.newContext(name()));
            }
            return server;
        }
    }

    /// Passes a connection to [ChannelServer#accept].
    public final void accept(Channel channel) {
        server().accept(channel);
    }

    @Override
    public final void bind(String address, EventLoops loops, Optional<TlsSettings> tls) {
        synchronized (host) {
            if (configuredPort >= 0) {
                ProtocolPort port = new ProtocolPort(displayName, loops, tls, this::accept);
                port.bind(address, configuredPort);
                listener = port;
            }
        }
    }

    @Override
    public final void start() {
        synchronized (host) {
            if (listener != null) {
                listener.start();
            }
        }
    }

    @Override
    public final Optional<Listener> listener() {
        synchronized (host) {
            return Optional.ofNullable(listener).map(ProtocolPort::listener);
        }
    }

    @Override
    public final void sweep() {
        usedServer().ifPresent(ChannelServer::sweep);
    }

    /// Empty while the cluster has not used the protocol.
    protected final Optional<S> usedServer() {
        synchronized (host) {
            boolean isUsed = host.isServing() && (server != null || hasStoredState(host));
            return isUsed ? Optional.of(server()) : Optional.empty();
        }
    }

    @Override
    public final void close() {
        ProtocolPort open;
        synchronized (host) {
            open = listener;
        }
        // Closing waits for the event loops, which may be waiting for the lock.
        if (open != null) {
            open.close();
        }
    }
}
