package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.broker.JetStreamApi;
import dev.stationmaster.gateway.broker.TimingHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// What a partition stores, as its leader reports it now.
///
/// @param messages without the pending schedules
/// @param hasGaps whether some sequences after the first are not messages
/// @param isInterestBased whether a message is deleted once no consumer needs it
record PartitionContents(
        StationsReply.Partition partition,
        long messages,
        long schedules,
        long bytes,
        long firstSequence,
        boolean hasGaps,
        boolean isInterestBased) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// What one consumer has not acknowledged.
    ///
    /// @param isContiguous whether these are simply the newest messages of the partition
    record Backlog(String consumer, long messages, long ackFloor, boolean isContiguous, boolean isOfMqtt) {
        String group() {
            return consumer.replace('#', '.');
        }
    }

    /// @throws Refusal if the partition does not respond
    static PartitionContents read(BrokerLink link, StationsReply.Station station, StationsReply.Partition partition) {
        String subject = TimingHeaders.scheduleSubject(partition.stream());
        JsonNode info = call(link, station, partition, "STREAM.INFO", Map.of("subjects_filter", subject));
        JsonNode state = info.path("state");
        long schedules = state.path("subjects").path(subject).asLong(0);
        return new PartitionContents(
                partition,
                Math.max(0, state.path("messages").asLong(0) - schedules),
                schedules,
                state.path("bytes").asLong(0),
                state.path("first_seq").asLong(0),
                schedules > 0 || state.path("num_deleted").asLong(0) > 0,
                info.at("/config/retention").asString("").equals("interest"));
    }

    /// How many messages are beyond the newest `limit` of their subject.
    long surplusPerSubject(BrokerLink link, StationsReply.Station station, long limit) {
        long surplus = 0;
        int offset = 0;
        while (true) {
            JsonNode page =
                    call(link, station, partition, "STREAM.INFO", Map.of("subjects_filter", ">", "offset", offset));
            JsonNode subjects = page.at("/state/subjects");
            surplus += subjects.valueStream()
                    .mapToLong(count -> Math.max(0, count.asLong(0) - limit))
                    .sum();
            offset += subjects.size();
            if (subjects.isEmpty() || offset >= page.path("total").asInt(0)) {
                return surplus;
            }
        }
    }

    /// Of all consumers, except the temporary ones that acknowledge nothing, such as watchers.
    List<Backlog> backlogs(BrokerLink link, StationsReply.Station station) {
        List<Backlog> backlogs = new ArrayList<>();
        int offset = 0;
        while (true) {
            JsonNode page = call(link, station, partition, "CONSUMER.LIST", Map.of("offset", offset));
            JsonNode consumers = page.path("consumers");
            consumers
                    .valueStream()
                    .filter(info -> info.path("config").hasNonNull("durable_name")
                            || !info.at("/config/ack_policy").asString("").equals("none"))
                    .forEach(info -> backlogs.add(backlog(info)));
            offset += consumers.size();
            if (consumers.isEmpty() || offset >= page.path("total").asInt(0)) {
                return backlogs;
            }
        }
    }

    private Backlog backlog(JsonNode info) {
        long inFlight = info.path("num_ack_pending").asLong(0);
        return new Backlog(
                info.path("name").asString(""),
                inFlight + info.path("num_pending").asLong(0),
                info.at("/ack_floor/stream_seq").asLong(0),
                inFlight == 0 && ConsumerFilters.of(info, partition).isEmpty(),
                info.at("/config/metadata/stationmaster.kept").asString("").equals("mqtt"));
    }

    private static JsonNode call(
            BrokerLink link,
            StationsReply.Station station,
            StationsReply.Partition partition,
            String call,
            Map<String, ?> body) {
        return StationAdmin.requireSuccess(
                station, new JetStreamApi(link, TIMEOUT).request(call + "." + partition.stream(), body));
    }
}
