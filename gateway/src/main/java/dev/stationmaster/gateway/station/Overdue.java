package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.StationChange;
import java.time.Duration;
import java.util.Map;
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
            long schedules = schedules(partition);
            long there = Math.max(0, state.path("messages").asLong(0) - schedules);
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
                    isExact &= older <= 0
                            || (schedules == 0 && state.path("num_deleted").asLong(0) == 0);
                }
            }
        }
        return new StationChange.Removal(messages, isExact, isByAge ? (Long) before : null);
    }

    /// The number of pending schedules, which retention does not remove.
    private long schedules(StationsReply.Partition partition) {
        String subject = TimingHeaders.scheduleSubject(partition.stream());
        byte[] reply = link.request(
                "$JS.API.STREAM.INFO." + partition.stream(), Json.bytes(Map.of("subjects_filter", subject)), TIMEOUT);
        return Json.mapper().readTree(reply).at("/state/subjects").path(subject).asLong(0);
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
