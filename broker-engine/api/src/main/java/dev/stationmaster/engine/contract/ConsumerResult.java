package dev.stationmaster.engine.contract;

/// What became of a request that the product itself puts to the leader of a stream, about one of its consumers.
public enum ConsumerResult {
    DONE,
    UNKNOWN_STREAM,
    UNKNOWN_CONSUMER,
    /// Only the product itself and root may ask.
    NOT_ALLOWED,
    /// The request cannot be understood, or not for this consumer.
    INVALID,
    /// The leader could not do it now; ask again.
    FAILED
}
