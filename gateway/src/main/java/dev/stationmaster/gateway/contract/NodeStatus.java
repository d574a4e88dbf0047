package dev.stationmaster.gateway.contract;

/// The `state` of a node in [ClusterView] and [SupervisorStatus], parsed. JSON keeps the strings.
public enum NodeStatus {
    HEALTHY,
    DEGRADED,
    STARTING,
    /// It may be running, but does not respond. Also any state that this release does not know.
    UNKNOWN,
    STOPPED,
    KILLED,
    CRASHED,
    RESTARTING;

    public static NodeStatus of(String state) {
        return switch (state) {
            case "healthy" -> HEALTHY;
            case "degraded" -> DEGRADED;
            case "starting" -> STARTING;
            case "stopped" -> STOPPED;
            case "killed" -> KILLED;
            case "crashed" -> CRASHED;
            case "restarting" -> RESTARTING;
            default -> UNKNOWN;
        };
    }

    public boolean isServing() {
        return this == HEALTHY || this == DEGRADED;
    }

    /// Whether its process is known not to run.
    public boolean isDown() {
        return this == STOPPED || this == KILLED || this == CRASHED || this == RESTARTING;
    }

    /// The best state that a replica on such a node can have.
    public Quorum.State vote() {
        return isServing() ? Quorum.State.IN_SYNC : this == UNKNOWN ? Quorum.State.UNKNOWN : Quorum.State.NOT_VOTING;
    }
}
