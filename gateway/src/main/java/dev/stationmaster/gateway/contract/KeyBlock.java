package dev.stationmaster.gateway.contract;

/// Why a consumer group that is ordered by key lags. It has no key, because that may be part of a payload: the entry of
/// [BlockedKeys] with this partition and sequence names it.
///
/// @param cause one of the constants; later releases may add others
/// @param sequence of the message that blocks the key; 0 if no single key is the cause
/// @param backlog the messages that are known to wait behind it
public record KeyBlock(String cause, int partition, long sequence, long backlog) {
    /// One key has a large part of the lag.
    public static final String HOT_KEY = "hot-key";

    /// A key waits until its dead letter is resent or dropped.
    public static final String DEAD_LETTER = "dead-letter";

    /// So many messages wait that the partition delivers no later ones.
    public static final String LOOK_AHEAD_FULL = "look-ahead-full";
}
