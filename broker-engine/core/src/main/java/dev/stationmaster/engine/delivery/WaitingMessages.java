package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.partition.StoredMessage;
import org.jspecify.annotations.Nullable;

/// The messages that a consumer has yet to deliver, for [OrderByKey] to choose from. Methods that read messages throw
/// [dev.stationmaster.engine.storage.DamagedRecordException] and
/// [dev.stationmaster.engine.partition.ReadPendingException]; [#passOver] does not throw the latter. Confined to the
/// group loop.
interface WaitingMessages {
    /// The lowest one at or above the sequence; 0 for none. All lower ones must have been [passed over][#passOver].
    long nextFrom(long sequence);

    /// Moves the delivered mark to the result of [#nextFrom], which keeps waiting.
    ///
    /// @param isFirstOfKey whether an earlier leader could have delivered it
    void passOver(long sequence, boolean isFirstOfKey);

    /// Whether a message that was passed over still waits.
    boolean contains(long sequence);

    /// Reads a message in order to deliver it. Null if it is gone or has expired; it then waits no longer.
    @Nullable
    StoredMessage loadWaiting(long sequence);

    /// At least the number of waiting messages.
    long estimate();

    /// Whether members tell a new leader which messages they hold. Otherwise it knows only the delivered mark.
    boolean isReclaimedAfterFailover();
}
