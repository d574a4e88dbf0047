package dev.stationmaster.engine.deadletter;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.meta.StreamRef;

/// Counts messages that a schema rejected, whether or not they become dead letters. Thread-safe; never blocks.
@FunctionalInterface
public interface RejectionCounter {
    /// @param partition any partition of the station
    void countRejected(StreamRef partition, String producer, ClientIdentity from);
}
