package dev.stationmaster.engine.contract;

/// Changes the number of replicas of a station or a plain stream. A [MovesReply] lists the moves that this started;
/// they continue in the background. Repeating the request starts nothing new.
///
/// @param name of a station or, if no station has it, of a plain stream
/// @param dryRun whether to list the moves without starting them
public record ReplicasRequest(String name, int replicas, boolean dryRun) {
    public static final String SUBJECT = "$SM.API.STATION.REPLICAS";
}
