package dev.stationmaster.gateway.contract;

import java.util.List;

/// The keys of a consumer group that is ordered by key. The counts cover the messages that the leaders have looked at.
///
/// @param orderBy as in [DeliverySettings]
/// @param keys that have an unacknowledged message or wait for a dead letter
/// @param messages that wait for an earlier message of their key
/// @param deadLetterKeys that wait for a dead letter
/// @param lookAheadFull the partitions in which later messages wait, whatever their key
/// @param blocked the longest backlog first; at most 20 of a partition, and [#BLOCKED_MAX] in all
public record BlockedKeys(
        String orderBy, long keys, long messages, long deadLetterKeys, List<Integer> lookAheadFull, List<Key> blocked) {
    public static final int BLOCKED_MAX = 100;
    public static final String DEAD_LETTER = "dead-letter";

    public BlockedKeys {
        lookAheadFull = List.copyOf(lookAheadFull);
        blocked = List.copyOf(blocked);
    }

    /// @param key `""` for the messages that have none
    /// @param backlog the messages behind the first one
    /// @param sequence of the first message, which blocks them
    /// @param state of that message: `ready` for a member, `in-flight`, `retrying` or `dead-letter`
    /// @param deliveries of that message; 0 if none or unknown
    /// @param sinceMillis since when it blocks the key under this leader, since 1970
    public record Key(
            int partition, String key, long backlog, long sequence, String state, int deliveries, long sinceMillis) {}
}
