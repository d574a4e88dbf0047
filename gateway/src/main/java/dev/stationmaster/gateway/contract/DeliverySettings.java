package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.message.DeliveryPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The order and retry settings of a consumer group, written as in a [GroupChange].
///
/// @param orderBy `off`, `key`, `subject`, `headers.NAME` or the path of a JSON field
/// @param onDeadLetter `continue` or `wait`
/// @param retryBackoff `off`, or delays such as `1s,10s,2m`
/// @param keepsDeadLetters whether the station does; if not, a key continues even with `wait`
/// @param differingPartitions whose settings, or strict order, are different: a change has reached only some
public record DeliverySettings(
        String orderBy,
        String onDeadLetter,
        String retryBackoff,
        boolean keepsDeadLetters,
        List<Integer> differingPartitions) {
    public DeliverySettings {
        differingPartitions = List.copyOf(differingPartitions);
    }

    public static DeliverySettings of(
            DeliveryPolicy policy, boolean keepsDeadLetters, List<Integer> differingPartitions) {
        Map<String, String> set = policy.toMetadata();
        return new DeliverySettings(
                set.getOrDefault(DeliveryPolicy.ORDER_BY, DeliveryPolicy.OFF),
                set.getOrDefault(DeliveryPolicy.ON_DEAD_LETTER, DeliveryPolicy.CONTINUE),
                set.getOrDefault(DeliveryPolicy.RETRY_BACKOFF, DeliveryPolicy.OFF),
                keepsDeadLetters,
                differingPartitions);
    }

    public boolean hasOrderKey() {
        return !orderBy.equals(DeliveryPolicy.OFF);
    }

    public boolean hasRetryBackoff() {
        return !retryBackoff.equals(DeliveryPolicy.OFF);
    }

    public boolean waitsForDeadLetters() {
        return onDeadLetter.equals(DeliveryPolicy.WAIT);
    }

    /// The settings once a valid change has reached all partitions.
    public DeliverySettings after(GroupChange change) {
        String keptKey = Boolean.TRUE.equals(change.strict()) ? DeliveryPolicy.OFF : orderBy;
        DeliveryPolicy policy = DeliveryPolicy.of(Map.of(
                DeliveryPolicy.ORDER_BY, Objects.requireNonNullElse(change.orderBy(), keptKey),
                DeliveryPolicy.ON_DEAD_LETTER, Objects.requireNonNullElse(change.onDeadLetter(), onDeadLetter),
                DeliveryPolicy.RETRY_BACKOFF, Objects.requireNonNullElse(change.retryBackoff(), retryBackoff)));
        return of(policy, keepsDeadLetters, List.of());
    }
}
