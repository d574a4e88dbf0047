package dev.stationmaster.gateway.group;

import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.engine.message.DeliveryPolicy;
import dev.stationmaster.engine.message.OrderKey;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.GroupChange;
import java.util.Map;
import java.util.Objects;

/// A [DeliveryPolicy] as the API writes it, in its normal form.
public record PolicyText(String orderBy, String onDeadLetter, String retryBackoff) {
    public static final PolicyText NONE = of(DeliveryPolicy.NONE);

    public static PolicyText of(DeliveryPolicy policy) {
        return new PolicyText(
                policy.orderBy().map(OrderKey::toString).orElse(DeliveryPolicy.OFF),
                policy.waitsForDeadLetters() ? DeliveryPolicy.WAIT : DeliveryPolicy.CONTINUE,
                DeliveryPolicy.formatBackoff(policy.retryBackoff()));
    }

    /// With the settings that the change has.
    ///
    /// @throws Refusal `INVALID`
    public PolicyText with(GroupChange change) {
        String key = Boolean.TRUE.equals(change.strict()) ? DeliveryPolicy.OFF : orderBy;
        PolicyText next = new PolicyText(
                Objects.requireNonNullElse(change.orderBy(), key),
                Objects.requireNonNullElse(change.onDeadLetter(), onDeadLetter),
                Objects.requireNonNullElse(change.retryBackoff(), retryBackoff));
        try {
            return of(DeliveryPolicy.parse(next.toMetadata()));
        } catch (InvalidInputException e) {
            throw Refusal.invalid(String.valueOf(e.getMessage()));
        }
    }

    public boolean hasOrderKey() {
        return !orderBy.equals(DeliveryPolicy.OFF);
    }

    Map<String, String> toMetadata() {
        return Map.of(
                DeliveryPolicy.ORDER_BY,
                orderBy,
                DeliveryPolicy.ON_DEAD_LETTER,
                onDeadLetter,
                DeliveryPolicy.RETRY_BACKOFF,
                retryBackoff);
    }
}
