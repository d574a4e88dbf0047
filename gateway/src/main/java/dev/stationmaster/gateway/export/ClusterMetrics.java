package dev.stationmaster.gateway.export;

import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.GroupFigures;
import dev.stationmaster.gateway.watch.GroupStats;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.gateway.watch.StationFigures;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Nodes, groups, stations and consumer groups as metrics, from one picture; partitions from their leaders
/// only, so that sums are right.
final class ClusterMetrics {
    private static final String ACCOUNT = "$memphis";

    /// Longer than for nodes and groups, because the stations of a large cluster are polled only every few seconds.
    private static final long STATIONS_AGE_MILLIS_MAX = 10_000;

    private final Picture picture;
    private final Optional<Map<String, Long>> deadLetters;
    private final CounterTotals counters;
    private final Exposition out;

    /// @param deadLetters by station, empty while the database is away
    ClusterMetrics(Picture picture, Optional<Map<String, Long>> deadLetters, CounterTotals counters, Exposition out) {
        this.counters = counters;
        this.picture = picture;
        this.deadLetters = deadLetters;
        this.out = out;
    }

    /// Unknown values are left out. Only `memphis_node_up` and the other verdicts become 0, so that alerts fire.
    void collect() {
        picture.cluster().ifPresent(cluster -> {
            new HealthMetrics(cluster, out).collect();
            out.gauge(
                    "memphis_cluster_reading_age_seconds",
                    "Time since the last cluster state report from a broker",
                    Map.of(),
                    picture.clusterAge().toMillis() / 1000.0);
            cluster(cluster);
        });
        if (picture.sample().stations().isPresent() && picture.ageMillis() < STATIONS_AGE_MILLIS_MAX) {
            picture.cluster().ifPresent(this::servers);
            picture.all().forEach(this::station);
            counters.expire(picture.sample().atNanos());
        }
        picture.all().forEach(this::deadLetters);
    }

    private void cluster(ClusterReply cluster) {
        out.gauge(
                "memphis_cluster_nodes",
                "Number of nodes in the cluster",
                Map.of(),
                cluster.nodeList().size());
        for (ClusterReply.Node node : cluster.nodeList()) {
            Map<String, String> labels = Map.of("node", Integer.toString(node.id()));
            number("memphis_node_leads", "Partitions that the node leads", labels, node.up() ? node.leads() : null);
            number("memphis_node_connections", "Client connections", labels, node.connections());
            number("memphis_node_in_messages", "Messages received from clients since start", labels, node.inMsgs());
            number("memphis_node_out_messages", "Messages sent to clients since start", labels, node.outMsgs());
            number("memphis_node_memory_bytes", "Memory used by the broker process", labels, node.memoryBytes());
            number("memphis_node_disk_bytes", "Disk space used by the node's data", labels, node.diskBytes());
            number("memphis_node_disk_free_bytes", "Free space on the node's disk", labels, node.diskFreeBytes());
            number("memphis_node_cpu_percent", "CPU usage of the broker process", labels, node.cpuPercent());
            deadLetters(labels, node.deadLetters());
        }
    }

    private void deadLetters(Map<String, String> labels, ClusterReply.@Nullable DeadLetters letters) {
        if (letters != null) {
            out.counter(
                    "memphis_dls_added_total", "Dead letters recorded since the node started", labels, letters.added());
            out.counter("memphis_dls_resent_total", "Dead letters resent", labels, letters.resent());
            out.gauge(
                    "memphis_dls_waiting",
                    "Dead letters waiting to be stored or copied to a dead-letter station",
                    labels,
                    letters.waiting());
        }
    }

    private void number(String name, String help, Map<String, String> labels, @Nullable Number value) {
        if (value != null) {
            out.gauge(name, help, labels, value);
        }
    }

    private void servers(ClusterReply cluster) {
        ServerTotals.of(cluster, picture).forEach((node, totals) -> {
            Map<String, String> labels = server(node);
            out.gauge("memphis_server_total_streams", "Number of streams", labels, totals.streams());
            if (!totals.complete()) {
                return;
            }
            out.gauge(
                    "memphis_server_total_consumers", "Number of consumers on all streams", labels, totals.consumers());
            out.gauge("memphis_server_total_messages", "Messages stored", labels, totals.messages());
            out.gauge("memphis_server_total_message_bytes", "Bytes stored", labels, totals.bytes());
        });
    }

    private void station(StationFigures station) {
        for (StationFigures.OnPartition on : station.partitions()) {
            GroupStats.Stream stream = on.stream();
            if (stream != null) {
                stream(station, on, stream);
            }
        }
        for (GroupFigures group : station.groups()) {
            group.partitions().forEach(on -> consumer(station, group, on));
        }
    }

    /// From the database, so known while the brokers are down.
    private void deadLetters(StationFigures station) {
        deadLetters.ifPresent(counts -> {
            Map<String, String> labels = new LinkedHashMap<>();
            labels.put("account", ACCOUNT);
            labels.put("station", station.name());
            out.gauge("memphis_dls_messages", "Dead letters stored", labels, counts.getOrDefault(station.name(), 0L));
        });
    }

    private void stream(StationFigures station, StationFigures.OnPartition on, GroupStats.Stream stream) {
        Map<String, String> labels =
                stationLabels(station.name(), on.partition().partition());
        out.gauge("memphis_station_messages", "Messages currently stored", labels, stream.messages());
        out.gauge("memphis_station_bytes", "Bytes currently stored", labels, stream.bytes());
        out.counter(
                "memphis_station_produced_messages_total",
                "Messages produced to the partition",
                labels,
                stream.lastSeq());
        Map<String, String> jsz = streamLabels(on.leader(), stream.stream());
        out.gauge("memphis_stream_total_messages", "Messages stored", jsz, stream.messages());
        out.gauge("memphis_stream_total_bytes", "Bytes stored", jsz, stream.bytes());
        out.gauge("memphis_stream_first_seq", "First sequence", jsz, stream.firstSeq());
        out.gauge("memphis_stream_last_seq", "Last sequence", jsz, stream.lastSeq());
        out.gauge(
                "memphis_stream_consumer_count",
                "Number of consumers",
                jsz,
                stream.consumerList().size());
    }

    private void consumer(StationFigures station, GroupFigures group, GroupFigures.OnPartition on) {
        GroupStats.Consumer consumer = on.consumer();
        Map<String, String> labels = stationLabels(station.name(), on.partition());
        labels.put("consumer_group", group.name());
        leaderCounter(
                "memphis_station_delivered_messages_total",
                "Messages delivered, including redeliveries",
                labels,
                consumer.delivered());
        out.gauge("memphis_cg_lag_messages", "Lag: undelivered plus unacknowledged messages", labels, consumer.lag());
        out.gauge("memphis_cg_pending_messages", "Messages not yet delivered", labels, consumer.undelivered());
        out.gauge(
                "memphis_cg_ack_pending_messages",
                "Messages delivered but unacknowledged",
                labels,
                consumer.ackPending());
        Long oldest = consumer.oldestUnsettledMillis();
        out.gauge(
                "memphis_cg_lag_seconds",
                "Age of the oldest unacknowledged message",
                labels,
                oldest == null ? 0 : Math.max(0, (picture.sample().atMillis() - oldest) / 1000.0));
        leaderCounter("memphis_cg_acked_total", "Messages acknowledged", labels, consumer.acked());
        Long redeliveries = consumer.redeliveries();
        if (redeliveries != null) {
            leaderCounter("memphis_cg_redelivered_total", "Redeliveries", labels, redeliveries);
        }
        jszConsumer(station, on, consumer);
    }

    private void leaderCounter(String name, String help, Map<String, String> labels, long count) {
        out.counter(
                name,
                help,
                labels,
                counters.total(name, labels, count, picture.sample().atNanos()));
    }

    private void jszConsumer(StationFigures station, GroupFigures.OnPartition on, GroupStats.Consumer consumer) {
        StationFigures.OnPartition partition = station.partitions().stream()
                .filter(p -> p.partition().partition() == on.partition())
                .findFirst()
                .orElseThrow();
        Map<String, String> labels = streamLabels(partition.leader(), partition.partition().stream());
        labels.put("consumer_name", consumer.name());
        labels.put("consumer_leader", nodeName(partition.leader()));
        labels.put("is_consumer_leader", "true");
        labels.put("consumer_desc", "");
        out.gauge(
                "memphis_consumer_delivered_consumer_seq",
                "Consumer sequence of the last delivery",
                labels,
                consumer.delivered());
        out.gauge(
                "memphis_consumer_delivered_stream_seq",
                "Stream sequence of the last delivered message",
                labels,
                consumer.deliveredSeq());
        out.gauge(
                "memphis_consumer_num_ack_pending",
                "Messages delivered but unacknowledged",
                labels,
                consumer.ackPending());
        out.gauge("memphis_consumer_num_redelivered", "Redelivered messages", labels, consumer.redelivered());
        out.gauge("memphis_consumer_num_waiting", "Pull requests waiting for messages", labels, consumer.waiting());
        out.gauge("memphis_consumer_num_pending", "Messages not yet delivered", labels, consumer.undelivered());
        out.gauge(
                "memphis_consumer_ack_floor_stream_seq",
                "Stream sequence of the ack floor",
                labels,
                consumer.ackFloorSeq());
    }

    private static Map<String, String> stationLabels(String station, int partition) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("account", ACCOUNT);
        labels.put("station", station);
        labels.put("partition", Integer.toString(partition));
        return labels;
    }

    private Map<String, String> streamLabels(int leader, String stream) {
        Map<String, String> labels = server(leader);
        labels.put("account", ACCOUNT);
        labels.put("account_id", "1");
        labels.put("stream_name", stream);
        labels.put("stream_leader", nodeName(leader));
        labels.put("is_stream_leader", "true");
        return labels;
    }

    /// @param node 0 when nobody leads, which the meta leader stands for
    private Map<String, String> server(int node) {
        int meta = picture.cluster().map(ClusterReply::metaLeader).orElse(0);
        int shown = node == 0 ? meta : node;
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("server_id", nodeName(shown));
        labels.put("server_name", nodeName(shown));
        labels.put("cluster", picture.cluster().map(ClusterReply::clusterName).orElse(""));
        labels.put("domain", "");
        labels.put("meta_leader", nodeName(meta));
        labels.put("is_meta_leader", Boolean.toString(shown == meta));
        return labels;
    }

    private static String nodeName(int node) {
        return node == 0 ? "" : "memphis-" + (node - 1);
    }
}
