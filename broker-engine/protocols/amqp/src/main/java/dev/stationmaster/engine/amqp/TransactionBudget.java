package dev.stationmaster.engine.amqp;

import java.util.concurrent.atomic.AtomicLong;

/// Bounds the memory of a node's uncommitted messages. Thread-safe.
final class TransactionBudget {
    static final long TRANSACTION_BYTES_MAX = 32L << 20;
    static final long NODE_BYTES_MAX = 64L << 20;

    private final AtomicLong reserved = new AtomicLong();

    /// @param heldBytes what the transaction has reserved before
    /// @throws AmqpException if a limit is reached; nothing is reserved then
    void reserve(long heldBytes, long bytes) {
        if (heldBytes + bytes > TRANSACTION_BYTES_MAX) {
            throw AmqpException.limit(
                    ReplyCode.PRECONDITION_FAILED,
                    "a transaction of " + (heldBytes + bytes) + " bytes exceeds the limit of " + TRANSACTION_BYTES_MAX
                            + " bytes and was rolled back; commit more often");
        }
        if (reserved.addAndGet(bytes) > NODE_BYTES_MAX) {
            release(bytes);
            throw AmqpException.limit(
                    ReplyCode.PRECONDITION_FAILED,
                    "the node's limit of " + NODE_BYTES_MAX
                            + " bytes for uncommitted messages is reached, and the transaction was rolled back; try again later");
        }
    }

    void release(long bytes) {
        reserved.addAndGet(-bytes);
    }
}
