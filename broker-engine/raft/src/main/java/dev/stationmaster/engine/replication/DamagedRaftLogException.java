package dev.stationmaster.engine.replication;

/// A Raft log has lost entries that may have been acknowledged, and the replica cannot be refilled as the same peer.
public final class DamagedRaftLogException extends ReplicationException {
    public DamagedRaftLogException(String message) {
        super(message);
    }

    public DamagedRaftLogException(String message, Throwable cause) {
        super(message, cause);
    }
}
