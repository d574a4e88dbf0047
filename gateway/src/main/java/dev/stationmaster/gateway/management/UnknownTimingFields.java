package dev.stationmaster.gateway.management;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.MessageTiming;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;

/// Refuses an unknown field of a [MessageTiming]. If it were ignored like other unknown fields, the message would be
/// published at another time than the caller meant.
final class UnknownTimingFields extends DeserializationProblemHandler {
    @Override
    public boolean handleUnknownProperty(
            DeserializationContext context,
            JsonParser parser,
            ValueDeserializer<?> deserializer,
            Object target,
            String name) {
        if (deserializer.handledType() == MessageTiming.class) {
            throw Refusal.invalid(
                    "Unknown field 'timing." + name + "'; expected delay, at, every, cron, timeZone or ttl");
        }
        return false;
    }
}
