package dev.stationmaster.engine.grpc;

import dev.stationmaster.engine.net.EventLoops;
import dev.stationmaster.engine.net.Listener;
import dev.stationmaster.engine.net.TlsSettings;
import dev.stationmaster.engine.protocolserver.ProtocolHost;
import dev.stationmaster.engine.protocolserver.ProtocolProvider;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Provides gRPC. The server is created, and its port claimed, in [#start]. Thread-safe.
public final class GrpcProvider implements ProtocolProvider {
    private final ProtocolHost host;
    private final int configuredPort;

    // Guarded by `host`.
    private @Nullable Binding binding;
    private @Nullable GrpcServer server;

    private record Binding(String address, EventLoops loops, Optional<TlsSettings> tls) {}

    /// @param port negative if gRPC is disabled
    public GrpcProvider(ProtocolHost host, int port) {
        this.host = host;
        this.configuredPort = port;
    }

    @Override
    public String name() {
        return "grpc";
    }

    @Override
    public void bind(String address, EventLoops loops, Optional<TlsSettings> tls) {
        synchronized (host) {
            if (configuredPort >= 0) {
                binding = new Binding(address, loops, tls);
            }
        }
    }

    @Override
    public void start() {
        GrpcServer created;
        String address;
        synchronized (host) {
            if (binding == null || server != null) {
                return;
            }
            address = binding.address();
            created = new GrpcServer(host.newContext(name()), binding.loops(), binding.tls());
            server = created;
        }
        // Binding waits for the event loops, which take the lock for each MQTT or AMQP connection.
        created.start(address, configuredPort);
    }

    @Override
    public Optional<Listener> listener() {
        synchronized (host) {
            return Optional.ofNullable(server).map(GrpcServer::listener);
        }
    }

    @Override
    public void close() {
        GrpcServer open;
        synchronized (host) {
            open = server;
        }
        if (open != null) {
            open.close();
        }
    }
}
