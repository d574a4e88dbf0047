package dev.stationmaster.engine.contract;

/// Evens out the load of the Raft groups that have the same number of replicas. A [MovesReply] lists the moves that
/// this started; they continue in the background.
///
/// @param dryRun whether to list the moves without starting them
public record RebalanceRequest(boolean dryRun) {
    public static final String SUBJECT = "$SM.API.REBALANCE";
}
