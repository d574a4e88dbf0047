package dev.stationmaster.gateway.export;

import static dev.stationmaster.gateway.export.ExporterPage.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.watch.ClusterReply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterMetricsTest {
    /// Node 1 runs an earlier release, node 2 installs a snapshot, and node 3 is down.
    private static final ClusterReply REPLY = Json.mapper().readValue("""
            {"nodes":[{"id":1,"up":true,"leads":4,"connections":9,"diskFull":false},
                      {"id":2,"up":true,"diskFull":true,"health":{
                         "clock":{"offsetMillis":-1500,"groupTimeAheadMillis":200},
                         "problems":[{"kind":"installing-snapshot","text":"it installs a snapshot"}],
                         "replicas":[{"group":"r3-1","state":"installing-snapshot","damagedRecords":2,
                           "repairedRecords":3,"lostMessages":4,"snapshotBytes":50,"snapshotBytesTotal":200,
                           "snapshotsInstalled":1,"diverged":true,"divergedCopies":["a","b"]}]}},
                      {"id":3,"up":false}],
             "groups":[{"id":"meta","leader":1,"term":5,"members":[
                         {"node":1,"state":"leader"},{"node":2,"state":"follower"},{"node":3,"state":"down"}]},
                       {"id":"r3-1","leader":1,"term":5,"members":[
                         {"node":1,"state":"leader","inSync":true},
                         {"node":2,"state":"follower","inSync":false,"lag":1},{"node":3,"state":"down"}]}]}
            """, ClusterReply.class);

    @Test
    void noNodeIsUpAndNoGroupHasAQuorumOnceTheBrokersStopResponding() {
        assertThat(page(CURRENT))
                .contains("memphis_node_up{node=\"1\"} 1.0", "memphis_raft_has_quorum{group=\"meta\"} 1.0")
                .anyMatch(line -> line.startsWith("memphis_server_total_messages"));
        List<String> stale = page(Duration.ofMinutes(1));
        assertThat(stale)
                .contains(
                        "memphis_node_up{node=\"1\"} 0.0",
                        "memphis_node_healthy{node=\"1\"} 0.0",
                        "memphis_raft_has_quorum{group=\"meta\"} 0.0",
                        "memphis_raft_leader{group=\"meta\"} 0.0",
                        "memphis_raft_in_sync_replicas{group=\"meta\"} 0.0");
        assertThat(stale)
                .extracting(line -> line.split("[{ ]", -1)[0])
                .as("measurements are left out")
                .containsOnly(
                        "memphis_cluster_nodes",
                        "memphis_exporter_series_dropped",
                        "memphis_metadata_up",
                        "memphis_metadata_writable",
                        "memphis_problems_checked",
                        "memphis_system_info",
                        "memphis_cluster_reading_age_seconds",
                        "memphis_node_up",
                        "memphis_node_healthy",
                        "memphis_raft_leader",
                        "memphis_raft_has_quorum",
                        "memphis_raft_replicas",
                        "memphis_raft_in_sync_replicas",
                        "memphis_replica_in_sync");
    }

    @Test
    void anOutdatedReportIsOmittedWhileAMonitoringPortResponds() {
        assertThat(page(Duration.ofMinutes(1), monitor("a", false), monitor("b", true)))
                .contains("memphis_up{monitor=\"b\"} 1.0")
                .noneMatch(line -> line.matches("memphis_(node|raft|replica)_.*"));
        assertThat(page(Duration.ofMinutes(1), monitor("a", false), monitor("b", false)))
                .contains("memphis_node_up{node=\"1\"} 0.0");
    }

    private static MonitorReading monitor(String address, boolean isUp) {
        return new MonitorReading(address, isUp, "", Map.of());
    }

    @Test
    void onlyReplicasThatAreInSyncMakeAQuorum() {
        assertThat(page(CURRENT))
                .contains(
                        "memphis_raft_has_quorum{group=\"r3-1\"} 0.0",
                        "memphis_raft_in_sync_replicas{group=\"r3-1\"} 1.0",
                        "memphis_replica_lag_entries{group=\"r3-1\",node=\"2\"} 1.0");
    }

    @Test
    void repairsAreExportedForNodesThatReportThem() {
        String replica = "{group=\"r3-1\",node=\"2\"} ";
        assertThat(page(CURRENT))
                .contains(
                        "memphis_node_healthy{node=\"1\"} 1.0",
                        "memphis_node_healthy{node=\"2\"} 0.0",
                        "memphis_node_refusing_writes{node=\"2\",reason=\"disk\"} 1.0",
                        "memphis_node_clock_offset_seconds{node=\"2\"} -1.5",
                        "memphis_node_group_time_ahead_seconds{node=\"2\"} 0.2",
                        "memphis_replica_damaged_records" + replica + 2.0,
                        "memphis_replica_repaired_records_total" + replica + 3.0,
                        "memphis_replica_lost_messages_total" + replica + 4.0,
                        "memphis_replica_diverged" + replica + 1.0,
                        "memphis_replica_diverged_copies" + replica + 2.0,
                        "memphis_replica_snapshot_received_bytes" + replica + 50.0,
                        "memphis_replica_snapshot_size_bytes" + replica + 200.0,
                        "memphis_replica_snapshots_installed_total" + replica + 1.0)
                .noneMatch(line -> line.matches("memphis_replica_damaged_records.*node=\"1\".*"));
    }

    private static List<String> page(Duration age, MonitorReading... monitors) {
        return new ExporterPage(MetricsSettings.DEFAULT)
                .scrape(new ClusterReading(
                        ExporterPage.picture(REPLY, age, List.of()),
                        new DatabaseProbe.Reading(true, Optional.empty()),
                        List.of(monitors),
                        Optional.empty()));
    }
}
