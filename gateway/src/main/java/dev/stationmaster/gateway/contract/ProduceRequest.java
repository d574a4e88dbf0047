package dev.stationmaster.gateway.contract;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Body of `POST /api/console/stations/{name}/messages`: one of `payload` (base64) and `text`.
///
/// @param partition 0 or null: chosen by `key`, else by `messageId`, else round robin
/// @param repeated true from the second of many that are sent at once: the list of changes tells of the first
/// @param key the partition key; not together with `partition`, and not for a stream
/// @param messageId a message with an ID that was seen within the idempotency window is not stored again
/// @param subject only for a stream; optional if the stream has a single subject without wildcards
/// @param timing a schedule or a TTL; its times are UTC by default
public record ProduceRequest(
        @Nullable String payload,
        @Nullable String text,
        @Nullable Map<String, String> headers,
        @Nullable Integer partition,
        @Nullable Boolean repeated,
        @Nullable String key,
        @Nullable String messageId,
        @Nullable String subject,
        @Nullable MessageTiming timing) {
    public ProduceRequest(
            @Nullable String payload,
            @Nullable String text,
            @Nullable Map<String, String> headers,
            @Nullable Integer partition,
            @Nullable Boolean repeated,
            @Nullable String key,
            @Nullable String messageId,
            @Nullable String subject) {
        this(payload, text, headers, partition, repeated, key, messageId, subject, null);
    }

    public ProduceRequest(
            @Nullable String payload,
            @Nullable String text,
            @Nullable Map<String, String> headers,
            @Nullable Integer partition,
            @Nullable Boolean repeated) {
        this(payload, text, headers, partition, repeated, null, null, null);
    }

    public ProduceRequest(
            @Nullable String payload,
            @Nullable String text,
            @Nullable Map<String, String> headers,
            @Nullable Integer partition) {
        this(payload, text, headers, partition, null);
    }

    /// Where the message was stored.
    ///
    /// @param duplicate true if nothing was stored, because the message at `sequence` has the same message ID
    public record Produced(int partition, long sequence, boolean duplicate) {
        public Produced(int partition, long sequence) {
            this(partition, sequence, false);
        }
    }
}
