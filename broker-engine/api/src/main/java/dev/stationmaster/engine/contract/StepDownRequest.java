package dev.stationmaster.engine.contract;

import java.util.List;

/// Asks a node to transfer the leadership of its replicated Raft groups. Any node answers, without waiting for the
/// transfers.
///
/// @param dryRun only list the groups
public record StepDownRequest(int node, boolean dryRun) {
    public static final String SUBJECT = "$SM.API.STEPDOWN";

    /// @param groups the node's replicated groups that no other node led when the request arrived
    /// @param error `""` for none
    public record Reply(List<String> groups, String error) {}
}
