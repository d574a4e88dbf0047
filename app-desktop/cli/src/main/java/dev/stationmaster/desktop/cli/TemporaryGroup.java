package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.StationClient;
import io.nats.client.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/// A consumer group that ends with the command, so that it does not make an ack-based station keep messages. If the
/// command is killed, the brokers delete it after [#INACTIVITY].
final class TemporaryGroup {
    private static final Duration INACTIVITY = Duration.ofMinutes(2);

    private final Connection connection;
    private final String station;
    private final String name =
            "stationmaster-cli-" + UUID.randomUUID().toString().substring(0, 8);
    private final List<Integer> partitions = new ArrayList<>();

    TemporaryGroup(Connection connection, String station) {
        this.connection = connection;
        this.station = station;
    }

    String name() {
        return name;
    }

    /// @return the station's partitions
    List<Integer> create(boolean fromNewest, Duration ackWait) throws InterruptedException {
        int partition = 1;
        do {
            String stream = StationClient.stream(station, partition);
            Map<String, Object> config = Map.of(
                    "durable_name",
                    name,
                    "filter_subject",
                    StationClient.subject(station, partition),
                    "deliver_policy",
                    fromNewest ? "new" : "all",
                    "ack_policy",
                    "explicit",
                    "ack_wait",
                    ackWait.toNanos(),
                    "inactive_threshold",
                    INACTIVITY.toNanos());
            JsonNode reply = NewGroupEffect.request(
                    connection,
                    "CONSUMER.DURABLE.CREATE." + stream + "." + name,
                    Map.of("stream_name", stream, "config", config));
            if (!reply.has("config")) {
                throw ClusterException.failed(
                        "SM-BROKER",
                        "Failed to create a temporary group on " + StationName.queueLabel(station) + ": "
                                + reply.at("/error/description").asString("the broker did not respond"));
            }
            partitions.add(partition);
        } while (NewGroupEffect.streamInfo(connection, station, ++partition).has("state"));
        return List.copyOf(partitions);
    }

    void delete() throws InterruptedException {
        for (int partition : partitions) {
            NewGroupEffect.request(
                    connection, "CONSUMER.DELETE." + StationClient.stream(station, partition) + "." + name, Map.of());
        }
    }
}
