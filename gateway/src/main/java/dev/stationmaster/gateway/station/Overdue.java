package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.contract.StationChange;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/// Counts the messages that a station would not have any more under another retention.
record Overdue(BrokerLink link, StationAdmin stations) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    StationChange.Removal under(StationsReply.Station station, StationChange change) {
        String type = change.retentionType() == null ? station.retentionType() : change.retentionType();
        Long value = change.retentionValue();
        if (value == null || type.equals("ack_based")) {
            return new StationChange.Removal(0, true, null);
        }
        boolean isByAge = type.equals("message_age_sec");
        long before = System.currentTimeMillis() - (isByAge ? TimeUnit.SECONDS.toMillis(value) : 0);
        long messages = 0;
        boolean isExact = true;
        for (StationsReply.Partition partition : station.partitionList()) {
            JsonNode state = stations.ofStream("INFO", station, partition).path("state");
            long there = state.path("messages").asLong(0);
            long bytes = state.path("bytes").asLong(0);
            switch (type) {
                case "messages" -> messages += Math.max(0, there - value);
                case "bytes" -> {
                    // All of the same size, as far as is known here.
                    messages += bytes <= value ? 0 : (long) Math.ceil((double) (bytes - value) / bytes * there);
                    isExact &= bytes <= value;
                }
                default -> {
                    long older = firstSince(station, partition, before)
                            - state.path("first_seq").asLong(0);
                    messages += Math.clamp(older, 0, there);
                    isExact &= older <= 0 || state.path("num_deleted").asLong(0) == 0;
                }
            }
        }
        return new StationChange.Removal(messages, isExact, isByAge ? (Long) before : null);
    }

    /// Sequence of the first message that is not older; behind the last one where all are.
    private long firstSince(StationsReply.Station station, StationsReply.Partition partition, long millis) {
        BrowseRequest request = new BrowseRequest(
                BrowseRequest.Direction.UP, BrowseRequest.Start.TIME, TimeUnit.MILLISECONDS.toNanos(millis), 1, 1, 0);
        byte[] reply = link.request(BrowseRequest.SUBJECTS + partition.stream(), Json.bytes(request), TIMEOUT);
        BrowsePage page = Json.read(reply, BrowsePage.class);
        if (page.result() != BrowsePage.Result.READ) {
            throw new Refusal(
                    Refusal.Kind.UNAVAILABLE,
                    "SM-PARTITION-UNAVAILABLE",
                    "Partition " + partition.partition() + " of station " + station.name()
                            + " is unavailable; try again");
        }
        return page.messages().isEmpty()
                ? page.next()
                : page.messages().getFirst().sequence();
    }
}
