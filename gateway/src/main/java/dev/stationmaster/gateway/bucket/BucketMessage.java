package dev.stationmaster.gateway.bucket;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.gateway.contract.KeyRevision;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/// A message of a bucket's stream.
///
/// @param keyOperation the value of [#OPERATION_HEADER], empty for none
/// @param payload may be only the beginning
/// @param size of the whole payload
record BucketMessage(String subject, long sequence, long storedMillis, String keyOperation, byte[] payload, int size) {
    static final String OPERATION_HEADER = "KV-Operation";
    static final String DELETE = "DEL";
    static final String PURGE = "PURGE";
    static final int PREVIEW_BYTES = 256;

    /// @param message of a response to `STREAM.MSG.GET`
    static BucketMessage of(JsonNode message) {
        byte[] payload = Base64.getDecoder().decode(message.path("data").asString(""));
        byte[] headers = Base64.getDecoder().decode(message.path("hdrs").asString(""));
        return new BucketMessage(
                message.path("subject").asString(),
                message.path("seq").asLong(),
                Instant.parse(message.path("time").asString()).toEpochMilli(),
                HeaderBlock.headers(headers).stream()
                        .filter(header -> header.name().equals(OPERATION_HEADER))
                        .map(header -> header.value())
                        .findFirst()
                        .orElse(""),
                payload,
                payload.length);
    }

    static BucketMessage of(BrowsePage.Message message) {
        return new BucketMessage(
                message.subject(),
                message.sequence(),
                TimeUnit.NANOSECONDS.toMillis(message.storedNanos()),
                message.headers().stream()
                        .filter(header -> header.name().equals(OPERATION_HEADER))
                        .map(BrowsePage.Header::value)
                        .findFirst()
                        .orElse(""),
                message.payload(),
                message.payloadBytes());
    }

    /// @param valueBytesMax how much of the value to include
    KeyRevision toRevision(String key, int valueBytesMax) {
        String operation = switch (keyOperation) {
            case DELETE -> KeyRevision.DELETE;
            case PURGE -> KeyRevision.PURGE;
            default -> KeyRevision.PUT;
        };
        byte[] value = payload.length <= valueBytesMax ? payload : Arrays.copyOf(payload, valueBytesMax);
        return new KeyRevision(
                key,
                sequence,
                storedMillis,
                operation,
                size,
                Base64.getEncoder().encodeToString(value));
    }
}
