package dev.stationmaster.engine.protocolserver;

import dev.stationmaster.engine.contract.PublisherEvidence.Address;
import dev.stationmaster.engine.net.EventLoops;
import dev.stationmaster.engine.net.Listener;
import dev.stationmaster.engine.net.TlsSettings;
import dev.stationmaster.engine.stationclient.StationServices;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Connects one client protocol to the life cycle of a node. Thread-safe.
///
/// A node has a provider for every protocol, enabled or not, so a provider must not load its server or libraries
/// before they are needed.
public interface ProtocolProvider extends AutoCloseable {
    /// The lower-case name used in metrics, port reports and the names of record tables.
    String name();

    /// Prepares the listener if the protocol is enabled. It may defer claiming the port until [#start].
    void bind(String address, EventLoops loops, Optional<TlsSettings> tls);

    /// Starts accepting connections; may be repeated. Must not be called on an event loop or with the host's lock.
    void start();

    /// Empty if there is no listener.
    Optional<Listener> listener();

    /// Runs cluster-wide cleanup. Called periodically on the meta leader, even if the protocol is disabled; may block.
    default void sweep() {}

    /// Registers topic routes before the station services start, even if the protocol is disabled.
    default void routeTopics(StationServices stations) {}

    /// Registers the protocol's management requests before clients connect, even if the protocol is disabled.
    default void serve(ProtocolApi api) {}

    /// The addresses that lead to those stations that are the protocol's queues, by station. Starts no server.
    default Map<String, List<Address>> addressesOf(Set<String> stations) {
        return Map.of();
    }

    /// Closes the listener but not its connections; may be repeated. Must not be called with the host's lock.
    @Override
    void close();
}
