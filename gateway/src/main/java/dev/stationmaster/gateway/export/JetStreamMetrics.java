package dev.stationmaster.gateway.export;

import dev.stationmaster.gateway.export.Exposition.Labels;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.GroupStats;
import dev.stationmaster.gateway.watch.StationFigures;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/// The `server_*`, `stream_*` and `consumer_*` metrics that the Memphis.dev exporter derives from `/jsz`.
///
/// Streams and consumers have a series for their leader only, so that a plain `sum()` counts each message once.
final class JetStreamMetrics {
    private static final String STREAM_MESSAGES = "stream_total_messages";
    private static final String MESSAGES_HELP = "Messages stored";

    private final ClusterReading reading;
    private final ClusterReply cluster;
    private final Exposition out;
    private final Map<Integer, Labels> servers = new HashMap<>();

    JetStreamMetrics(ClusterReading reading, ClusterReply cluster, Exposition out) {
        this.reading = reading;
        this.cluster = cluster;
        this.out = out;
    }

    void collectServers() {
        for (ClusterReply.Node node : cluster.nodeList()) {
            reading.monitors().stream()
                    .map(MonitorReading::varz)
                    .filter(varz -> varz.path("server_name").asString("").equals(name(node.id())))
                    .findFirst()
                    .ifPresent(varz -> limits(server(node.id()), varz.path("jetstream")));
        }
        if (reading.hasCurrentStations()) {
            ServerTotals.of(cluster, reading.picture()).forEach((node, totals) -> totals(server(node), totals));
        }
        reading.database().deadLetters().ifPresent(this::deadLetterStreams);
    }

    void collectStreams() {
        reading.currentStations().forEach(station -> station.partitions().forEach(this::leader));
    }

    private void limits(Labels server, JsonNode jetStream) {
        out.gauge(
                "server_jetstream_disabled", "Whether JetStream is disabled", server, jetStream.has("config") ? 0 : 1);
        JsonNode config = jetStream.path("config");
        out.gauge(
                "server_max_memory",
                "Limit for memory streams, in bytes",
                server,
                config.path("max_memory").asDouble(0));
        out.gauge(
                "server_max_storage",
                "Limit for file streams, in bytes",
                server,
                config.path("max_storage").asDouble(0));
    }

    private void totals(Labels server, ServerTotals totals) {
        out.gauge("server_total_streams", "Number of streams", server, totals.streams());
        if (totals.complete()) {
            out.gauge("server_total_consumers", "Number of consumers on all streams", server, totals.consumers());
            out.gauge("server_total_messages", MESSAGES_HELP, server, totals.messages());
            out.gauge("server_total_message_bytes", "Bytes stored", server, totals.bytes());
        }
    }

    /// The alerts in the Memphis.dev manual watch these two streams. Here, dead letters are rows of the database.
    private void deadLetterStreams(DatabaseProbe.DeadLetterCounts counts) {
        int node = cluster.metaLeader();
        if (node != 0) {
            out.gauge(STREAM_MESSAGES, MESSAGES_HELP, stream("$memphis_dls_unacked", node), counts.others());
            out.gauge(
                    STREAM_MESSAGES,
                    MESSAGES_HELP,
                    stream("$memphis_dls_schemaverse", node),
                    counts.schemaViolations());
        }
    }

    private void leader(StationFigures.OnPartition on) {
        GroupStats.Stream stream = on.stream();
        if (stream == null) {
            return;
        }
        Labels labels = stream(stream.stream(), on.leader());
        streamState(labels, stream);
        for (GroupStats.Consumer consumer : stream.consumerList()) {
            consumerState(
                    labels.and(
                            "consumer_name",
                            consumer.name(),
                            "consumer_leader",
                            leaderName(on.leader()),
                            "is_consumer_leader",
                            "true",
                            "consumer_desc",
                            ""),
                    consumer);
        }
    }

    private void streamState(Labels labels, GroupStats.Stream stream) {
        out.gauge(STREAM_MESSAGES, MESSAGES_HELP, labels, stream.messages());
        out.gauge("stream_total_bytes", "Bytes stored", labels, stream.bytes());
        out.gauge("stream_first_seq", "First sequence", labels, stream.firstSeq());
        out.gauge("stream_last_seq", "Last sequence", labels, stream.lastSeq());
        out.gauge(
                "stream_consumer_count",
                "Number of consumers",
                labels,
                stream.consumerList().size());
    }

    private void consumerState(Labels labels, GroupStats.Consumer consumer) {
        out.gauge(
                "consumer_delivered_consumer_seq",
                "Consumer sequence of the last delivery",
                labels,
                Objects.requireNonNullElse(consumer.deliveredConsumerSeq(), consumer.delivered()));
        out.gauge(
                "consumer_delivered_stream_seq",
                "Stream sequence of the last delivered message",
                labels,
                consumer.deliveredSeq());
        out.gauge("consumer_num_ack_pending", "Messages delivered but unacknowledged", labels, consumer.ackPending());
        out.gauge("consumer_num_redelivered", "Redelivered messages", labels, consumer.redelivered());
        out.gauge("consumer_num_waiting", "Pull requests waiting for messages", labels, consumer.waiting());
        out.gauge("consumer_num_pending", "Messages not yet delivered", labels, consumer.undelivered());
        out.gauge("consumer_ack_floor_stream_seq", "Stream sequence of the ack floor", labels, consumer.ackFloorSeq());
        Long ackFloor = consumer.ackFloorConsumerSeq();
        if (ackFloor != null) {
            out.gauge("consumer_ack_floor_consumer_seq", "Consumer sequence of the ack floor", labels, ackFloor);
        }
    }

    private Labels stream(String name, int leader) {
        return server(leader)
                .and(
                        "account",
                        ClusterReading.ACCOUNT,
                        "account_id",
                        "1",
                        "stream_name",
                        name,
                        "stream_leader",
                        leaderName(leader),
                        "is_stream_leader",
                        "true");
    }

    private Labels server(int node) {
        return servers.computeIfAbsent(
                node,
                _ -> Labels.of(
                        "server_id", name(node),
                        "server_name", name(node),
                        "cluster", isStandalone() ? "" : cluster.clusterName(),
                        "domain", "",
                        "meta_leader", leaderName(cluster.metaLeader()),
                        "is_meta_leader", Boolean.toString(isStandalone() || node == cluster.metaLeader())));
    }

    private boolean isStandalone() {
        return cluster.nodeList().size() == 1;
    }

    private String leaderName(int node) {
        return isStandalone() ? "" : name(node);
    }

    private static String name(int node) {
        return node == 0 ? "" : "memphis-" + (node - 1);
    }
}
