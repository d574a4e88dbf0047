package dev.stationmaster.gateway.contract;

import com.fasterxml.jackson.annotation.JsonValue;

/// What can happen in a cluster, as far as people are told of it; [#word] is its name in JSON and on the wire.
public enum EventKind {
    NODE_DOWN("node-down"),
    NODE_UP("node-up"),
    /// Scaling removed a node from the cluster.
    NODE_REMOVED("node-removed"),
    /// A node responds but is not healthy: a replica is behind, damaged or stopped, or it refuses writes.
    NODE_DEGRADED("node-degraded"),
    NODE_RECOVERED("node-recovered"),
    /// No replica has an intact copy of some messages, so consumers skip them.
    MESSAGES_LOST("messages-lost"),
    /// Partitions got another leader, or the same one anew.
    LEADER("leader"),
    /// Some partitions have no quorum of in-sync replicas.
    QUORUM_LOST("quorum-lost"),
    QUORUM_BACK("quorum-back"),
    STATION_CREATED("station-created"),
    STATION_CHANGED("station-changed"),
    STATION_REMOVED("station-removed"),
    GROUP_CREATED("group-created"),
    GROUP_REMOVED("group-removed"),
    /// Retention is about to remove messages that a consumer group has not read.
    UNREAD_EXPIRING("unread-expiring"),
    /// Messages were removed before a consumer group acknowledged them.
    UNREAD_REMOVED("unread-removed"),
    CLIENT_CONNECTED("client-connected"),
    CLIENT_GONE("client-gone"),
    DEAD_LETTERS("dead-letters"),
    JOB("job"),
    /// Nobody watched for a while, so what came and went in that time is not among the events.
    UNWATCHED("unwatched");

    private final String word;

    EventKind(String word) {
        this.word = word;
    }

    @JsonValue
    public String word() {
        return word;
    }
}
