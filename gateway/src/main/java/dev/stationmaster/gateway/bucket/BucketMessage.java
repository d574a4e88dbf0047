package dev.stationmaster.gateway.bucket;

import dev.stationmaster.engine.contract.BrowsePage;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.KeyRevision;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// A message of a bucket's stream.
///
/// @param headers the first value of each
/// @param payload may be only the beginning
/// @param size of the whole payload
record BucketMessage(
        String subject, long sequence, long storedMillis, Map<String, String> headers, byte[] payload, int size) {
    static final String OPERATION_HEADER = "KV-Operation";
    static final String DELETE = "DEL";
    static final String PURGE = "PURGE";
    static final int PREVIEW_BYTES = 256;

    /// On a marker that the brokers wrote.
    private static final String MARKER_HEADER = "Nats-Marker-Reason";

    private static final String EXPIRED = "MaxAge";

    /// @param message of a response to `STREAM.MSG.GET`
    static BucketMessage of(JsonNode message) {
        byte[] payload = Base64.getDecoder().decode(message.path("data").asString(""));
        byte[] headers = Base64.getDecoder().decode(message.path("hdrs").asString(""));
        return new BucketMessage(
                message.path("subject").asString(),
                message.path("seq").asLong(),
                Instant.parse(message.path("time").asString()).toEpochMilli(),
                HeaderBlock.headers(headers).stream()
                        .collect(Collectors.toMap(
                                header -> header.name(), header -> header.value(), (first, _) -> first)),
                payload,
                payload.length);
    }

    static BucketMessage of(BrowsePage.Message message) {
        return new BucketMessage(
                message.subject(),
                message.sequence(),
                TimeUnit.NANOSECONDS.toMillis(message.storedNanos()),
                message.headers().stream()
                        .collect(Collectors.toMap(
                                header -> header.name(), header -> header.value(), (first, _) -> first)),
                message.payload(),
                message.payloadBytes());
    }

    /// @param valueBytesMax how much of the value to include
    KeyRevision toRevision(String key, int valueBytesMax) {
        String reason = headers.getOrDefault(MARKER_HEADER, "");
        String operation = switch (headers.getOrDefault(OPERATION_HEADER, reason)) {
            case DELETE, "Remove" -> KeyRevision.DELETE;
            case PURGE, "Purge", EXPIRED -> KeyRevision.PURGE;
            default -> KeyRevision.PUT;
        };
        byte[] value = payload.length <= valueBytesMax ? payload : Arrays.copyOf(payload, valueBytesMax);
        return new KeyRevision(
                key,
                sequence,
                storedMillis,
                operation,
                size,
                Base64.getEncoder().encodeToString(value),
                reason.equals(EXPIRED),
                Optional.ofNullable(headers.get(TimingHeaders.TTL))
                        .flatMap(ttl -> TimingHeaders.expiryMillis(storedMillis, ttl))
                        .orElse(null));
    }
}
