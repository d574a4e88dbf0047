package dev.stationmaster.gateway.contract;

import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// A message of a topic.
///
/// @param station into which it was published
/// @param partition 0 for a retained message, which also has no sequence
/// @param payload base64, of its beginning if that is shorter than `payloadBytes`
/// @param fields of a Protobuf or Avro message; only in a [TopicDetail]
public record TopicValue(
        String station,
        int partition,
        long sequence,
        long storedMillis,
        int payloadBytes,
        String payload,
        boolean truncated,
        @Nullable PayloadFields fields) {

    public byte[] decodePayload() {
        return Base64.getDecoder().decode(payload);
    }

    public TopicValue withPayload(String base64, @Nullable PayloadFields decoded) {
        return new TopicValue(station, partition, sequence, storedMillis, payloadBytes, base64, truncated, decoded);
    }
}
