package dev.stationmaster.engine.protocolserver;

/// The node as a [ProtocolProvider] sees it. Thread-safe.
///
/// Host and providers call each other, so they share one lock: the host's monitor. Event loops take it for new
/// connections.
public interface ProtocolHost {
    /// Creates the context of a protocol's server.
    ProtocolContext newContext(String protocol);

    /// Whether the node has started serving stations and is not closed.
    boolean isServing();

    /// Whether the cluster has a record table of this protocol.
    boolean hasTables(String protocol);

    boolean hasStation(String name);
}
