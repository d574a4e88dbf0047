package dev.stationmaster.engine.contract;

import java.util.List;

/// The keys of a consumer group that is ordered by key, on one partition. The counts cover the messages that the leader
/// has looked at: it looks further only when a member could take a message.
///
/// @param keys that have an unsettled message or wait for a dead letter
/// @param blockedMessages that wait for an earlier message of their key
/// @param isLookAheadFull whether later messages wait, whatever their key
/// @param deadLetterKeys that wait for a dead letter
/// @param blocked the keys that wait for a dead letter or have a backlog: the longest backlog first, at most
///     [#BLOCKED_MAX]
public record KeyOrderStatus(
        int keys, long blockedMessages, boolean isLookAheadFull, int deadLetterKeys, List<BlockedKey> blocked) {
    /// The unsettled messages and dead letters that a partition keeps track of.
    public static final int LOOK_AHEAD_MAX = 100_000;

    /// The keys that a partition keeps track of; more fill the look-ahead too.
    public static final int KEYS_MAX = 10_000;

    public static final int BLOCKED_MAX = 20;

    public KeyOrderStatus {
        blocked = List.copyOf(blocked);
    }

    /// What the first message of a key waits for.
    public enum State {
        /// A member that can take it.
        READY,
        /// Its ack.
        IN_FLIGHT,
        /// The end of its retry delay.
        RETRYING,
        /// The resend or drop of its dead letter.
        DEAD_LETTER
    }

    /// @param key `""` for the messages that have none
    /// @param backlog the messages behind the first one
    /// @param sequence of the first message, which blocks them
    /// @param deliveries of that message so far; 0 if none or unknown
    /// @param sinceMillis since when it is the first one under this leader, since 1970
    public record BlockedKey(String key, long backlog, long sequence, State state, int deliveries, long sinceMillis) {}
}
