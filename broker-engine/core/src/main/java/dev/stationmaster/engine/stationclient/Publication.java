package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.message.HeaderBlock.Header;
import java.util.List;
import java.util.Optional;

/// A message to publish. The arrays are not copied, and nobody may change them.
///
/// @param key picks the partition by the SDKs' hash; without one, a client keeps to one partition
/// @param isTopicKey whether filters can select by the key, which costs heap for each distinct one
/// @param headers plain text; those that [MessageHeaders#isAllowed] refuses are left out, except for
///     [TimingProperties]
/// @param properties the protocol's own encoding of what headers cannot hold; empty for none
/// @param messageId deduplicates within the station's idempotency window; `""` for none
/// @param expiresAtMillis since 1970, after which it reaches no consumer; 0 for never. With a schedule, the time
///     that is left applies to each occurrence
/// @param awaitsDeadLetter whether a schema violation is reported only after writing its dead letter, even if the
///     station keeps none otherwise
/// @param queue has an effect only in a station whose group is a queue
public record Publication(
        String station,
        Optional<String> key,
        boolean isTopicKey,
        List<Header> headers,
        byte[] properties,
        byte[] payload,
        String messageId,
        long expiresAtMillis,
        boolean awaitsDeadLetter,
        QueueHeaders queue) {
    private static final byte[] NONE = new byte[0];

    public Publication(
            String station,
            Optional<String> key,
            boolean isTopicKey,
            List<Header> headers,
            byte[] properties,
            byte[] payload,
            String messageId,
            long expiresAtMillis,
            boolean awaitsDeadLetter) {
        this(
                station,
                key,
                isTopicKey,
                headers,
                properties,
                payload,
                messageId,
                expiresAtMillis,
                awaitsDeadLetter,
                QueueHeaders.NONE);
    }

    public static Publication of(String station, byte[] payload) {
        return new Publication(station, Optional.empty(), false, List.of(), NONE, payload, "", 0, false);
    }

    public static Publication of(TopicAddress topic, byte[] payload) {
        return new Publication(topic.station(), topic.key(), true, List.of(), NONE, payload, "", 0, false);
    }
}
