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
public record DeliveryStats(
        Map<String, String> policy,
        @Nullable KeyOrderStatus keyOrder,
        boolean passesOver,
        boolean streamKeepsDeadLetters,
        boolean atRetryLimit) {
    /// The delayed or redelivered messages of a consumer on one partition.
    public static final int RETRYING_MAX = 100_000;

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
