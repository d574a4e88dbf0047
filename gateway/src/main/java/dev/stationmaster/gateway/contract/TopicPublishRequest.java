package dev.stationmaster.gateway.contract;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/mqtt/publish`: one of `payload` (base64) and `text`.
///
/// @param topic a whole MQTT topic without wildcards, such as `devices/d1/set`
/// @param retain true to keep the message as the topic's retained message; an empty payload then clears that
/// @param headers become user properties
/// @param messageId a message with an ID that its topic has seen within the idempotency window is not stored again
/// @param timing a schedule or a TTL; not together with `retain`
/// @param repeated true from the second of many that are sent at once, so that the audit log has only the first
public record TopicPublishRequest(
        @Nullable String topic,
        @Nullable Boolean retain,
        @Nullable String payload,
        @Nullable String text,
        @Nullable Map<String, String> headers,
        @Nullable String messageId,
        @Nullable MessageTiming timing,
        @Nullable Boolean repeated) {}
