package dev.stationmaster.engine.metrics;

/// The meters of a node. Prometheus appends `_seconds` to the name of a histogram or timer, and `_total` to that of a
/// counter. No label value comes from a client, so the number of series is bounded.
public enum NodeMeter {
    /// Label `durability`: `leader` for a group with one replica, `quorum` otherwise.
    PRODUCE_LATENCY(
            Type.HISTOGRAM,
            "memphis_produce_latency",
            "Time from receiving a message to its ack, for the oldest message of each batch"),
    FSYNC(Type.HISTOGRAM, "memphis_fsync", "Duration of an fsync of the log"),
    COMMIT(Type.HISTOGRAM, "memphis_commit", "Time from proposing a log entry until it is committed, on the leader"),
    ACK_LATENCY(
            Type.CLIENT_HISTOGRAM,
            "memphis_ack_latency",
            "Time from a delivery to its ack, sampled at most once a millisecond for each consumer"),

    /// Label `reason`.
    REJECTED_MESSAGES(
            Type.COUNTER, "memphis_rejected_messages", "Published messages that were not acknowledged as stored"),

    /// Labels `protocol` and `event`: `opened` or `closed`.
    PROTOCOL_CONNECTIONS(
            Type.COUNTER, "memphis_protocol_connections", "MQTT, AMQP and gRPC connections that were opened or closed"),
    /// Labels `protocol` and `direction`: `in` or `out`.
    PROTOCOL_MESSAGES(Type.COUNTER, "memphis_protocol_messages", "Messages from and to MQTT, AMQP and gRPC clients"),
    /// Labels `protocol` and `reason`.
    PROTOCOL_REFUSALS(Type.COUNTER, "memphis_protocol_refusals", "Refused requests of MQTT, AMQP and gRPC clients"),
    /// Label `outcome`: `dropped` or `returned`.
    AMQP_UNROUTABLE(Type.COUNTER, "memphis_amqp_unroutable_messages", "AMQP messages that matched no queue"),
    DISK_CAPACITY(Type.GAUGE, "memphis_node_disk_capacity_bytes", "Size of the volume that holds the node's data"),
    DISK_HEADROOM(Type.GAUGE, "memphis_node_disk_headroom_bytes", "Disk space left until the node rejects messages"),
    MEMORY_LIMIT(Type.GAUGE, "memphis_node_memory_limit_bytes", "Heap that the node's streams may use"),
    MEMORY_HEADROOM(Type.GAUGE, "memphis_node_memory_headroom_bytes", "Heap left until the node rejects new subjects"),

    // From Ratis, each with the label `group`.
    RAFT_ELECTIONS(Type.COUNTER, "memphis_raft_elections", "Elections that this replica started"),
    RAFT_ELECTION_TIMEOUTS(
            Type.COUNTER, "memphis_raft_election_timeouts", "Election timeouts without a heartbeat from a leader"),
    RAFT_LEADERSHIP_TRANSFERS(
            Type.COUNTER, "memphis_raft_leadership_transfers", "Leadership transfers that this replica started"),
    RAFT_APPENDED_ENTRIES(Type.COUNTER, "memphis_raft_appended_entries", "Entries appended to the Raft log"),
    RAFT_CACHE_HITS(Type.COUNTER, "memphis_raft_log_cache_hits", "Reads of the Raft log that were served from memory"),
    RAFT_CACHE_MISSES(
            Type.COUNTER, "memphis_raft_log_cache_misses", "Reads of the Raft log that were served from disk"),
    RAFT_LIMIT_HITS(
            Type.COUNTER, "memphis_raft_request_limit_hits", "Proposals rejected because the leader's queue was full"),
    RAFT_ELECTION_TIME(
            Type.TIMER, "memphis_raft_election_duration", "Duration of the elections that this replica started"),
    RAFT_FOLLOWER_APPEND(
            Type.TIMER, "memphis_raft_follower_append", "Time that this follower needed to append entries");

    enum Type {
        COUNTER,
        GAUGE,

        /// Count, sum and maximum, without buckets.
        TIMER,

        HISTOGRAM,

        /// With buckets for the time that clients need.
        CLIENT_HISTOGRAM
    }

    private final Type type;
    private final String meterName;
    private final String help;

    NodeMeter(Type type, String meterName, String help) {
        this.type = type;
        this.meterName = meterName;
        this.help = help;
    }

    Type type() {
        return type;
    }

    String meterName() {
        return meterName;
    }

    String help() {
        return help;
    }
}
