package dev.stationmaster.gateway.notify;

import dev.stationmaster.gateway.contract.Notice;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Producer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds producers and consumers that lost their connection. Clients that closed cleanly have no row, and are not
/// reported. Confined to the notifier's thread.
final class Disconnections {
    private static final int ROWS_MAX = 5_000;

    private record Connection(String station, String client, String connectionId) {}

    private final MetadataStores metadata;
    private Set<Connection> active = Set.of();

    Disconnections(MetadataStores metadata) {
        this.metadata = metadata;
    }

    /// Returns one notice for each station that lost clients since the last call.
    List<Notice> poll(long nowMillis) {
        Set<Connection> current = connections(
                metadata.producers().active(ROWS_MAX), metadata.consumers().active(ROWS_MAX), true);
        Set<Connection> gone = new HashSet<>(active);
        gone.removeAll(current);
        List<Notice> notices = new ArrayList<>();
        for (String station :
                gone.stream().map(Connection::station).distinct().sorted().toList()) {
            List<String> clients = connections(
                            metadata.producers().ofStation(station, ROWS_MAX),
                            metadata.consumers().ofStation(station, ROWS_MAX),
                            false)
                    .stream()
                    .filter(gone::contains)
                    .map(Connection::client)
                    .distinct()
                    .sorted()
                    .toList();
            if (!clients.isEmpty()) {
                notices.add(Notices.disconnections(
                        station,
                        "Disconnected from station " + station + ": " + String.join(", ", clients),
                        nowMillis));
            }
        }
        active = current;
        return notices;
    }

    /// Forgets the connections, so that the next poll reports nothing.
    void reset() {
        active = Set.of();
    }

    private static Set<Connection> connections(
            List<Producer> producers, List<ConsumerMember> consumers, boolean isActive) {
        return Stream.concat(
                        connections("producer ", producers.stream().map(Producer::client), isActive),
                        connections("consumer ", consumers.stream().map(ConsumerMember::client), isActive))
                .collect(Collectors.toSet());
    }

    private static Stream<Connection> connections(String prefix, Stream<Client> clients, boolean isActive) {
        return clients.filter(client -> client.active() == isActive)
                .map(client -> new Connection(client.station(), prefix + client.name(), client.connectionId()));
    }
}
