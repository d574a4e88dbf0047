package dev.stationmaster.engine.contract;

import java.util.List;

/// A loss of stored messages that a node has on record. `$SM.API.CLUSTER` lists them in `losses`.
///
/// @param kind [#LOST_MESSAGES] or [#RECREATED_STREAMS]; later releases may add others
/// @param group the Raft group
/// @param atMillis of the latest occurrence, since 1970
/// @param streams the first of the affected ones
public record DataLoss(String kind, int node, String group, long atMillis, long count, List<String> streams) {
    /// No replica has an intact copy of `count` messages.
    public static final String LOST_MESSAGES = "lost-messages";

    /// `count` streams were lost with the node's disk, and restarted empty.
    public static final String RECREATED_STREAMS = "recreated-streams";

    public DataLoss {
        streams = List.copyOf(streams);
    }
}
