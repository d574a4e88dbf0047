package dev.stationmaster.engine.grpc;

import dev.stationmaster.engine.net.EventLoops;
import dev.stationmaster.engine.net.TlsSettings;
import dev.stationmaster.engine.protocolserver.ProtocolContext;
import java.util.Optional;

public final class GrpcServer implements AutoCloseable {
    public GrpcServer(ProtocolContext context, EventLoops loops, Optional<TlsSettings> tls) {}

    /// Binds and accepts; throws `PortTakenException`.
    public void start(String host, int port) {}

    public int port() {
        return -1;
    }

    /// Stops accepting. Open connections are ended through the registry.
    @Override
    public void close() {}
}
