package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.ReplicationException;

/// A replica's checkpoint, or a file that it names, is damaged or missing.
final class UnrestorableReplicaException extends ReplicationException {
    UnrestorableReplicaException(RuntimeException cause) {
        super(String.valueOf(cause.getMessage()), cause);
    }
}
