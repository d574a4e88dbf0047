package dev.stationmaster.engine.contract;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How a consumer delivers on one partition, in the statistics of its Raft group.
///
/// @param policy the consumer's order and retry settings, as in its metadata
/// @param keyOrder null unless it is ordered by key
/// @param passesOver whether messages below the delivered mark may still wait, behind their key or a higher priority
/// @param streamKeepsDeadLetters whether it reads a NATS stream that keeps dead letters; false in a station
/// @param atRetryLimit whether first deliveries are paused, because [#RETRYING_MAX] messages are being retried
/// @param awaitsDeadLetters whether first deliveries are paused, or just were, until dead letters have been stored
public record DeliveryStats(
        Map<String, String> policy,
        @Nullable KeyOrderStatus keyOrder,
        boolean passesOver,
        boolean streamKeepsDeadLetters,
        boolean atRetryLimit,
        boolean awaitsDeadLetters) {
    /// The delayed or redelivered messages of a consumer on one partition.
    public static final int RETRYING_MAX = 100_000;

    /// The dead letters that a node has still to store before the consumers that add to them are paused.
    public static final int WAITING_DEAD_LETTERS_MAX = 50_000;

    /// Not waiting for dead letters.
    public DeliveryStats(
            Map<String, String> policy,
            @Nullable KeyOrderStatus keyOrder,
            boolean passesOver,
            boolean streamKeepsDeadLetters,
            boolean atRetryLimit) {
        this(policy, keyOrder, passesOver, streamKeepsDeadLetters, atRetryLimit, false);
    }

    /// Below the retry limit.
    public DeliveryStats(
            Map<String, String> policy,
            @Nullable KeyOrderStatus keyOrder,
            boolean passesOver,
            boolean streamKeepsDeadLetters) {
        this(policy, keyOrder, passesOver, streamKeepsDeadLetters, false);
    }

    public DeliveryStats {
        policy = Map.copyOf(policy);
    }
}
