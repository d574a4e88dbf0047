package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.contract.KeyOrderStatus;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.partition.StoredMessage;
import org.jspecify.annotations.Nullable;

/// Decides which message a consumer delivers next. Confined to the group loop.
interface DeliveryOrder {
    /// The message to deliver, or null. It remains a candidate until it is delivered.
    ///
    /// @throws dev.stationmaster.engine.storage.DamagedRecordException as reading a message does
    /// @throws dev.stationmaster.engine.partition.ReadPendingException likewise
    @Nullable
    StoredMessage next();

    /// False only if [#next] has no message.
    boolean hasCandidate();

    /// At least the number of messages that could be delivered now, redeliveries included.
    long available();

    /// Whether [#next] has not finished its search, and continues it in a later turn of the loop.
    default boolean isSearching() {
        return false;
    }

    /// A background read of the consumer has ended.
    default void onRead() {}

    /// Whether the delivery may be sent only once its progress record is applied.
    default boolean needsRecordFirst(long sequence) {
        return false;
    }

    /// Sends deliveries whose progress record is applied, now or later.
    default void sendRecorded(Runnable send) {
        send.run();
    }

    /// Sees a client's reply before it is applied, and returns the one to apply.
    default AckReply onReply(AckSubject subject, AckReply reply) {
        return reply;
    }

    /// The dead letter of this message is on its way to the database.
    default void onDeadLetterTaken(long sequence) {}

    /// Null unless messages are ordered by key.
    default @Nullable KeyOrderStatus status() {
        return null;
    }

    default void close() {}
}
