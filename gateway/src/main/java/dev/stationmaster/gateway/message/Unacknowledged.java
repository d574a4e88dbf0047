package dev.stationmaster.gateway.message;

import dev.stationmaster.engine.contract.ConsumerBacklog;
import dev.stationmaster.engine.contract.ConsumerDetails;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.station.ConsumerFilters;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/// Which messages of one partition a consumer has not acknowledged.
///
/// @param inFlight delivered or passed over, and unacknowledged, as far as the leader lists them
/// @param openFrom every message from this sequence on counts as unacknowledged
/// @param filters empty for all subjects
record Unacknowledged(NavigableSet<Long> inFlight, long openFrom, List<String> filters) {
    /// @param info JetStream's information on the consumer
    static Unacknowledged of(StationsReply.Partition partition, JsonNode info, ConsumerDetails.Reply details) {
        NavigableSet<Long> inFlight = new TreeSet<>();
        details.inHand().forEach(message -> inFlight.add(message.sequence()));
        // Beyond the end of a full list, it is better to show an acknowledged message than to hide a waiting one.
        long known = inFlight.size() < ConsumerDetails.IN_HAND_MAX
                ? info.at("/delivered/stream_seq").asLong(0)
                : inFlight.last();
        return new Unacknowledged(inFlight, known + 1, ConsumerFilters.of(info, partition));
    }

    /// For a consumer that passes over messages; valid for one page from the sequence that `backlog` was asked for.
    static Unacknowledged of(StationsReply.Partition partition, JsonNode info, ConsumerBacklog.Reply backlog) {
        NavigableSet<Long> listed = new TreeSet<>(backlog.inFlight());
        listed.addAll(backlog.waiting());
        return new Unacknowledged(listed, backlog.through() + 1, ConsumerFilters.of(info, partition));
    }

    /// The lowest sequence from this one on that can be unacknowledged.
    long nextFrom(long sequence) {
        long open = Math.max(sequence, openFrom);
        Long next = inFlight.ceiling(sequence);
        return next == null ? open : Math.min(next, open);
    }

    boolean contains(long sequence, String subject) {
        return inFlight.contains(sequence)
                || (sequence >= openFrom
                        && (filters.isEmpty()
                                || filters.stream().anyMatch(filter -> StreamSubjects.matches(filter, subject))));
    }
}
