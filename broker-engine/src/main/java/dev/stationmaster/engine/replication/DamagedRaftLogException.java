package dev.stationmaster.engine.replication;

/// The only Raft log of a group has lost entries that may have been acknowledged.
public final class DamagedRaftLogException extends ReplicationException {
    public DamagedRaftLogException(String message) {
        super(message);
    }

    public DamagedRaftLogException(String message, Throwable cause) {
        super(message, cause);
    }
}
