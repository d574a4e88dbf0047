package dev.stationmaster.gateway.station;

import dev.stationmaster.engine.contract.StationsReply;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Reads the filter subjects from JetStream's information on a consumer.
public final class ConsumerFilters {
    private ConsumerFilters() {}

    /// Empty if the consumer receives all messages of the partition.
    public static List<String> of(JsonNode consumerInfo, StationsReply.Partition partition) {
        JsonNode config = consumerInfo.path("config");
        String single = config.path("filter_subject").asString("");
        if (single.isEmpty()) {
            return config.path("filter_subjects")
                    .valueStream()
                    .map(JsonNode::asString)
                    .toList();
        }
        // In a station, this filter also selects the subjects that have a topic key.
        boolean isWholeStation = single.equals(partition.stream() + ".final")
                && partition.stream().contains("$");
        return isWholeStation ? List.of() : List.of(single);
    }
}
