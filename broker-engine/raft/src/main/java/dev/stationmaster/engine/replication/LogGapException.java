package dev.stationmaster.engine.replication;

/// A log starts after the replica's checkpoint, so the entries in between can only come with a snapshot.
public final class LogGapException extends ReplicationException {
    /// For other state that only a snapshot can restore.
    public LogGapException(String message) {
        super(message);
    }

    public LogGapException(GroupId group, long checkpointIndex, long firstLogIndex) {
        super("the log of group " + group + " starts at index " + firstLogIndex + ", but "
                + (checkpointIndex < 0 ? "it has no checkpoint" : "its checkpoint is at index " + checkpointIndex));
    }
}
