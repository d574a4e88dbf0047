package dev.stationmaster.gateway.export;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.gateway.watch.ClusterReply;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Objects;

/// The health of nodes, Raft groups and replicas as metrics.
///
/// A verdict such as `memphis_node_up` is 1 only if it is known to hold. A measurement that is unknown is left out.
final class HealthMetrics {
    private final ClusterReading reading;
    private final ClusterReply cluster;
    private final SampledMeters out;

    HealthMetrics(ClusterReading reading, ClusterReply cluster, SampledMeters out) {
        this.reading = reading;
        this.cluster = cluster;
        this.out = out;
    }

    void collect() {
        cluster.nodeList().forEach(this::node);
        cluster.groupList().forEach(this::group);
    }

    private void node(ClusterReply.Node node) {
        Tags labels = Tags.of("node", Integer.toString(node.id()));
        verdict("memphis_node_up", "Whether the node is reachable from the other nodes", labels, node.up());
        verdict(
                "memphis_node_healthy",
                "Whether the node is reachable and reports no problems",
                labels,
                node.up() && cluster.problem(node).isEmpty());
        if (node.diskFull() != null) {
            refusal(node, "disk", node.diskFull());
        }
        if (node.memoryRefusals() != null) {
            out.counter(
                    "memphis_node_memory_refused_messages",
                    "Messages rejected because the node was low on memory",
                    labels,
                    reading.sinceStart(node, node.memoryRefusals()));
        }
        for (ClusterReply.Recreation recreation :
                Objects.requireNonNullElse(node.recreations(), List.<ClusterReply.Recreation>of())) {
            if (recreation.count() > 0) {
                out.gauge(
                        "memphis_node_streams_recreated_timestamp_seconds",
                        "When streams of the Raft group restarted empty because their disk was lost",
                        labels(node.id(), "group", recreation.group()),
                        recreation.atMillis() / 1000.0);
            }
        }
        NodeHealth health = node.health();
        if (health != null) {
            refusal(node, "memory", health.has(NodeHealth.Finding.MEMORY_FULL));
            if (health.clock() != null) {
                clock(labels, health.clock());
            }
            if (health.certificate() != null) {
                out.gauge(
                        "memphis_node_certificate_expiry_timestamp_seconds",
                        "When the node's certificate, or that of its CA, expires",
                        labels,
                        health.certificate().expiryMillis() / 1000.0);
            }
            health.replicas().forEach(replica -> repairs(node, replica));
        }
    }

    private void clock(Tags labels, NodeHealth.ClockOffsets clock) {
        if (clock.offsetMillis() != null) {
            out.gauge(
                    "memphis_node_clock_offset_seconds",
                    "How far the node's clock is ahead of the majority's; negative if behind",
                    labels,
                    clock.offsetMillis() / 1000.0);
        }
        if (clock.groupTimeAheadMillis() != null) {
            out.gauge(
                    "memphis_node_group_time_ahead_seconds",
                    "How far the time of the node's Raft groups is ahead of the majority's clock",
                    labels,
                    clock.groupTimeAheadMillis() / 1000.0);
        }
    }

    private void refusal(ClusterReply.Node node, String reason, boolean refusing) {
        verdict(
                "memphis_node_refusing_writes",
                "Whether the node is rejecting writes because it is low on disk space or memory",
                labels(node.id(), "reason", reason),
                refusing);
    }

    private void repairs(ClusterReply.Node node, NodeHealth.Replica replica) {
        Tags labels = labels(node.id(), "group", replica.group());
        out.gauge(
                "memphis_replica_damaged_records",
                "Corrupt records not yet repaired",
                labels,
                replica.damagedRecords());
        out.counter(
                "memphis_replica_repaired_records",
                "Records restored from another replica",
                labels,
                reading.sinceStart(node, replica.repairedRecords()));
        out.counter(
                "memphis_replica_lost_messages",
                "Messages lost because they are corrupt on every replica; reported by each replica",
                labels,
                reading.sinceStart(node, replica.lostMessages()));
        out.counter(
                "memphis_replica_snapshots_installed",
                "Snapshots installed from another replica",
                labels,
                reading.sinceStart(node, replica.snapshotsInstalled()));
        out.gauge(
                "memphis_replica_snapshot_received_bytes",
                "Bytes received of the snapshot being installed",
                labels,
                replica.snapshotBytes());
        out.gauge(
                "memphis_replica_snapshot_size_bytes",
                "Size of the snapshot being installed, or 0 if none",
                labels,
                replica.snapshotBytesTotal());
        if (replica.diverged() != null) {
            verdict(
                    "memphis_replica_diverged",
                    "Whether the replica is known to differ from others and is not in a majority",
                    labels,
                    replica.diverged());
        }
        if (replica.divergedCopies() != null) {
            out.gauge(
                    "memphis_replica_diverged_copies",
                    "Directories kept from repairs of the diverged replica",
                    labels,
                    replica.divergedCopies().size());
        }
    }

    private void group(ClusterReply.Group group) {
        Tags labels = Tags.of("group", group.id());
        out.gauge("memphis_raft_leader", "Node ID of the Raft group's leader, or 0 if none", labels, group.leader());
        if (group.count(ClusterReply.Member::isUp) > 0) {
            out.gauge("memphis_raft_term", "Current term of the Raft group", labels, group.term());
        }
        verdict("memphis_raft_has_quorum", "Whether a majority of replicas is in sync", labels, group.hasQuorum());
        out.gauge(
                "memphis_raft_replicas",
                "Number of replicas in the Raft group",
                labels,
                group.memberList().size());
        out.gauge(
                "memphis_raft_in_sync_replicas",
                "Number of in-sync replicas",
                labels,
                group.count(ClusterReply.Member::isInSync));
        for (ClusterReply.Member member : group.memberList()) {
            Tags replica = labels(member.node(), "group", group.id());
            verdict("memphis_replica_in_sync", "Whether the replica is in sync", replica, member.isInSync());
            if (group.leader() != 0) {
                out.gauge("memphis_replica_lag_entries", "Log entries behind the leader", replica, member.lag());
            }
        }
    }

    private void verdict(String name, String help, Tags labels, boolean holds) {
        out.gauge(name, help, labels, holds ? 1 : 0);
    }

    private static Tags labels(int node, String name, String value) {
        return Tags.of("node", Integer.toString(node), name, value);
    }
}
