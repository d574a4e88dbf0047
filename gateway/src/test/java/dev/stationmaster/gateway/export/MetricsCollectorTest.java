package dev.stationmaster.gateway.export;

import static dev.stationmaster.gateway.export.ExporterPage.station;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.watch.ClusterReply;
import dev.stationmaster.gateway.watch.StationFigures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MetricsCollectorTest {
    /// Node 3 is behind. Each node holds two streams.
    private static final ClusterReply CLUSTER = Json.mapper().readValue("""
            {"cluster":"c","metaLeader":1,
             "nodes":[{"id":1,"up":true,"holds":2},{"id":2,"up":true,"holds":2},{"id":3,"up":true,"holds":2}],
             "groups":[{"id":"r3-1","leader":1,"members":[
               {"node":1,"inSync":true},{"node":2,"inSync":true},{"node":3,"inSync":false}]}]}
            """, ClusterReply.class);

    private static final DatabaseProbe.Reading DATABASE =
            new DatabaseProbe.Reading(true, Optional.of(new DatabaseProbe.DeadLetterCounts(Map.of("orders", 5L), 2)));

    private static final List<MonitorReading> MONITORS = List.of(monitor(1), monitor(2));

    private final ExporterPage page = new ExporterPage(MetricsSettings.DEFAULT);

    private static MonitorReading monitor(int node) {
        String metrics = """
                # HELP memphis_a A
                # TYPE memphis_a gauge
                memphis_a{node="N"} 1
                # HELP memphis_b B
                # TYPE memphis_b gauge
                memphis_b{node="N"} 2
                """.replace("N", Integer.toString(node));
        String varz = """
                {"server_id":"NAME","server_name":"NAME","in_msgs":90,"jetstream":{"config":{"max_storage":900}}}
                """.replace("NAME", "memphis-" + (node - 1));
        String connz = "{\"connections\":[{\"in_msgs\":3,\"subscriptions\":3},{\"subscriptions\":4}]}";
        return new MonitorReading(
                "m" + node,
                true,
                metrics,
                Map.of(
                        "varz",
                        Json.mapper().readTree(varz),
                        "connz",
                        Json.mapper().readTree(connz)));
    }

    static ClusterReading reading(StationFigures... stations) {
        return new ClusterReading(
                ExporterPage.picture(CLUSTER, ExporterPage.CURRENT, List.of(stations)),
                DATABASE,
                MONITORS,
                Optional.empty());
    }

    @Test
    void messagesRemovedUnreadAreCountedByCauseOnlyWhereALedgerExists() {
        String name = "memphis_cg_removed_unread_messages_total";
        page.scrape(reading(station("orders", "{\"removed\":{}}", 1, 1)));
        List<String> lines =
                page.scrape(reading(station("orders", "{\"removed\":{\"age\":30}}", 1, 1), station("old", 1)));

        assertThat(ExporterPage.values(lines, name, "cause=\"age\"")).containsExactly(60.0);
        assertThat(ExporterPage.values(lines, name, "cause=\"lost\"")).containsExactly(0.0);
        assertThat(ExporterPage.values(lines, name, "station=\"old\"")).isEmpty();
    }

    @Test
    void aDeadDatabaseIsAZeroAndItsCountsAreUnknown() {
        ClusterReading up = reading(station("orders", 1));
        List<String> before = page.scrape(up);
        assertThat(before).contains("memphis_metadata_up 1.0");
        assertThat(ExporterPage.values(before, "memphis_dls_messages")).containsExactly(5.0);
        assertThat(ExporterPage.values(before, "memphis_stream_total_messages", "$memphis_dls_unacked"))
                .containsExactly(3.0);
        assertThat(ExporterPage.values(before, "memphis_stream_total_messages", "$memphis_dls_schemaverse"))
                .containsExactly(2.0);

        assertThat(page.scrape(new ClusterReading(
                        up.picture(), new DatabaseProbe.Reading(false, Optional.empty()), MONITORS, Optional.empty())))
                .contains("memphis_metadata_up 0.0")
                .noneMatch(line -> line.contains("memphis_dls_"));
    }

    @Test
    void aReplicatedStreamHasOnlyItsLeadersSeries() {
        List<String> lines = page.scrape(reading(station("orders", 10)));
        String stream = "stream_name=\"orders$1\"";
        assertThat(ExporterPage.values(
                        lines,
                        "memphis_stream_total_messages",
                        stream,
                        "is_stream_leader=\"true\"",
                        "server_id=\"memphis-0\""))
                .containsExactly(10.0);
        assertThat(ExporterPage.values(lines, "memphis_stream_total_messages", stream))
                .containsExactly(10.0);
        assertThat(ExporterPage.values(lines, "memphis_consumer_ack_floor_consumer_seq"))
                .containsExactly(9.0);
    }

    @Test
    void serverTotalsIncludePlainStreams() {
        List<String> lines = page.scrape(reading(station("orders", 10), station("stream:EVENTS", 5)));
        assertThat(ExporterPage.values(lines, "memphis_server_total_streams")).containsExactly(2.0, 2.0, 2.0);
        assertThat(ExporterPage.values(lines, "memphis_server_total_messages")).containsExactly(15.0, 15.0, 15.0);
        assertThat(ExporterPage.values(lines, "memphis_server_max_storage")).containsExactly(900.0, 900.0);
    }

    @Test
    void serverTotalsAreUnknownWhileAStreamIsNotListed() {
        List<String> lines = page.scrape(reading(station("orders", 10)));
        assertThat(ExporterPage.values(lines, "memphis_server_total_streams")).containsExactly(2.0, 2.0, 2.0);
        assertThat(ExporterPage.values(lines, "memphis_server_total_messages")).isEmpty();
    }

    @Test
    void connectionsAreSummedAndTheSamplesOfAllNodesAreGroupedByMetric() {
        assertThat(page.scrape(reading()))
                .contains("memphis_connz_subscriptions{server_id=\"memphis-1\"} 7")
                .containsSequence("memphis_a{node=\"1\"} 1", "memphis_a{node=\"2\"} 1", "memphis_b{node=\"1\"} 2");
        assertThat(NodePages.merge(List.of(monitor(1).metrics(), "", monitor(2).metrics())))
                .containsOnlyOnce("# HELP memphis_a")
                .containsOnlyOnce("# TYPE memphis_b");
    }

    @Test
    void theTrafficOfClosedConnectionsStaysInTheCounters() {
        assertThat(ExporterPage.values(page.scrape(reading()), "memphis_connz_in_msgs"))
                .containsExactly(90.0, 90.0);
    }

    @Test
    void partitionsCanBeSummed() {
        ExporterPage summed =
                new ExporterPage(MetricsSettings.from(Map.of(MetricsSettings.SUM_PARTITIONS_VARIABLE, "true")));
        List<String> lines = summed.scrape(reading(station("orders", 11, 21)));
        assertThat(lines).noneMatch(line -> line.contains("partition=") || line.contains("orders$"));
        assertThat(ExporterPage.values(lines, "memphis_cg_lag_messages")).containsExactly(2.0);
    }

    @Test
    void emptyRaftGroupsAndPartitionsWithoutFiguresAreToldApart() {
        assertThat(page.scrape(reading()))
                .contains("memphis_raft_in_use{group=\"r3-1\"} 0.0", "memphis_partitions{state=\"unknown\"} 0.0");
        StationFigures silent =
                StationFigures.unmeasured(station("silent", 1, 1).facts());
        assertThat(page.scrape(reading(station("orders", 1), silent)))
                .contains(
                        "memphis_raft_in_use{group=\"r3-1\"} 1.0",
                        "memphis_partitions{state=\"known\"} 1.0",
                        "memphis_partitions{state=\"unknown\"} 2.0");
    }

    @Test
    void seriesBeyondTheLimitAreCountedAndHealthIsKept() {
        ExporterPage limited = new ExporterPage(new MetricsSettings(List.of("memphis"), true, 60, Optional.empty()));
        List<String> lines = limited.scrape(reading(
                IntStream.range(0, 30).mapToObj(i -> station("s" + i, 1)).toArray(StationFigures[]::new)));
        assertThat(lines).hasSizeLessThan(130).contains("memphis_node_up{node=\"3\"} 1.0", "memphis_metadata_up 1.0");
        assertThat(ExporterPage.values(lines, "memphis_exporter_series_dropped").getFirst())
                .isGreaterThan(500);
        assertThat(limited.scrape(reading())).contains("memphis_exporter_series_dropped 0.0");
    }

    @Test
    void aSecondPrefixRepeatsTheReferenceNames() {
        List<String> lines = new ExporterPage(
                        MetricsSettings.from(Map.of("STATIONMASTER_METRICS_PREFIXES", "memphis, nats")))
                .scrape(reading());
        assertThat(ExporterPage.values(lines, "nats_server_max_storage"))
                .isNotEmpty()
                .isEqualTo(ExporterPage.values(lines, "memphis_server_max_storage"));
        assertThatThrownBy(() -> MetricsSettings.from(Map.of("STATIONMASTER_METRICS_PREFIXES", "a-b")))
                .hasMessageStartingWith("STATIONMASTER_METRICS_PREFIXES is 'a-b', but must be");
    }
}
