package dev.stationmaster.engine.protocolserver;

import dev.stationmaster.engine.net.ReassemblyBudget;
import dev.stationmaster.engine.session.ProtocolConnection;
import dev.stationmaster.engine.session.ProtocolMeters;
import dev.stationmaster.engine.session.SessionServices;
import dev.stationmaster.engine.stationclient.StationServices;
import java.net.SocketAddress;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// What the server of one protocol gets from its node.
public record ProtocolContext(
        SessionServices sessions, StationServices stations, ProtocolMeters meters, ReassemblyBudget reassembly) {

    /// @param executor the connection's event loop
    public ProtocolConnection newConnection(
            @Nullable SocketAddress peer, Executor executor, ProtocolConnection.Handler handler) {
        return new ProtocolConnection(sessions, meters, peer, executor, handler);
    }
}
