package dev.stationmaster.gateway.contract;

import java.util.List;
import java.util.stream.Stream;

/// The producers and the consumer group members of one connection. A station is named as elsewhere in the API, so a
/// NATS stream is `stream:NAME`.
///
/// @param complete false if there may be others: the database is unavailable, or the node runs an earlier release
public record ConnectionRoles(List<Producer> producers, List<Member> members, boolean complete) {
    public static final ConnectionRoles UNKNOWN = new ConnectionRoles(List.of(), List.of(), false);

    /// @param name `""` for a NATS client without a name
    public record Producer(String station, String name) {}

    /// @param name `""` for a NATS client without a name
    public record Member(String station, String group, String name) {}

    public ConnectionRoles {
        producers = List.copyOf(producers);
        members = List.copyOf(members);
    }

    /// The distinct names, those of members first.
    public List<String> names() {
        return Stream.concat(
                        members.stream().map(Member::name), producers.stream().map(Producer::name))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }
}
