package dev.stationmaster.gateway.watch;

import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.metadata.Client;
import dev.stationmaster.metadata.ConsumerMember;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The connected members of one consumer group, according to the database. NATS clients have no rows there.
public record ConnectedMembers(List<Client> clients) {
    public static final ConnectedMembers NONE = new ConnectedMembers(List.of());

    /// The `sdk` of the command line and the console.
    private static final String OWN_CLIENT = "stationmaster";

    public ConnectedMembers {
        clients = List.copyOf(clients);
    }

    /// @param rows of one group; those of disconnected members are ignored
    public static ConnectedMembers of(List<ConsumerMember> rows) {
        return new ConnectedMembers(
                rows.stream().map(ConsumerMember::client).filter(Client::active).toList());
    }

    public List<String> names() {
        return clients.stream().map(Client::name).toList();
    }

    /// The IDs of the protocols beside NATS that the members use.
    public List<String> protocols() {
        return clients.stream()
                .flatMap(client -> ClientProtocol.of(client.sdk()).stream())
                .distinct()
                .sorted()
                .map(ClientProtocol::id)
                .toList();
    }

    /// The number of members, or of NATS clients if there are none.
    public int count(GroupFigures group) {
        return clients.isEmpty() ? group.readers() : clients.size();
    }

    /// Whether there are members, and all connected less than `ageMillis` ago. The database's clock may be ahead.
    boolean areAllNew(long nowMillis, long ageMillis) {
        return !clients.isEmpty()
                && clients.stream()
                        .allMatch(client ->
                                Math.abs(nowMillis - client.updatedAt().toEpochMilli()) < ageMillis);
    }

    /// Whether all members are Memphis SDKs, which pull from the partitions in turn.
    boolean readInTurn() {
        return !clients.isEmpty()
                && protocols().isEmpty()
                && clients.stream().noneMatch(client -> client.sdk().equals(OWN_CLIENT));
    }

    /// The names of the members that share a connection; empty if none is connected through it.
    Optional<String> namesOn(String connectionId) {
        String names = clients.stream()
                .filter(client -> client.connectionId().equals(connectionId))
                .map(Client::name)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? Optional.empty() : Optional.of(names);
    }
}
