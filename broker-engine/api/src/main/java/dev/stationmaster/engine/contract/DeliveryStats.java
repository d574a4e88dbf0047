package dev.stationmaster.engine.contract;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How a consumer delivers on one partition, in the statistics of its Raft group.
///
/// @param policy the consumer's order and retry settings, as in its metadata
/// @param keyOrder null unless it is ordered by key
/// @param passesOver whether messages below the delivered mark may still wait, behind their key or a higher priority
/// @param streamKeepsDeadLetters whether it reads a NATS stream that keeps dead letters; false in a station
public record DeliveryStats(
        Map<String, String> policy,
        @Nullable KeyOrderStatus keyOrder,
        boolean passesOver,
        boolean streamKeepsDeadLetters) {
    public DeliveryStats {
        policy = Map.copyOf(policy);
    }
}
