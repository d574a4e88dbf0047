package dev.stationmaster.gateway.watch;

import dev.stationmaster.metadata.ConsumerMember;
import dev.stationmaster.metadata.Producer;
import java.util.List;

/// The connected producers and members, according to the database.
///
/// @param isComplete false if the database is unavailable or has more of them
public record ActiveClients(List<Producer> producers, List<ConsumerMember> members, boolean isComplete) {
    public static final ActiveClients UNKNOWN = new ActiveClients(List.of(), List.of(), false);
}
