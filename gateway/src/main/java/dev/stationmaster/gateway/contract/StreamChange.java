package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.contract.StreamLimits.Limit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `POST /api/console/stations/{name}/limits`: changes the [StreamLimits] that are not null, and keeps every other
/// setting. A limit of 0 removes it. Messages beyond a new limit are deleted at once.
///
/// @param replicas 1, 3 or 5. The stream moves in the background.
/// @param dryRun only reports what would be deleted and moved
public record StreamChange(
        @Nullable Long maxAgeMillis,
        @Nullable Long maxBytes,
        @Nullable Long maxMessages,
        @Nullable Long maxMessagesPerSubject,
        @Nullable Long maxMessageBytes,
        @Nullable Integer replicas,
        @Nullable Boolean dryRun) {
    /// @param limits after the change or, in a dry run, as they would be; `replicas` changes when the moves end
    /// @param loss in a dry run, what would be deleted; otherwise null
    /// @param moves that a change of replicas started or would start
    public record Done(StreamLimits limits, @Nullable MessageLoss loss, List<StreamMove> moves) {
        public Done {
            moves = List.copyOf(moves);
        }
    }

    public static StreamChange of(Map<Limit, Long> limits, @Nullable Integer replicas) {
        return new StreamChange(
                limits.get(Limit.MAX_AGE),
                limits.get(Limit.MAX_BYTES),
                limits.get(Limit.MAX_MESSAGES),
                limits.get(Limit.MAX_MESSAGES_PER_SUBJECT),
                limits.get(Limit.MAX_MESSAGE_BYTES),
                replicas,
                null);
    }

    /// The limits that are not null.
    public Map<Limit, Long> limits() {
        Map<Limit, Long> limits = new EnumMap<>(Limit.class);
        for (Limit limit : Limit.values()) {
            Long value = switch (limit) {
                case MAX_AGE -> maxAgeMillis;
                case MAX_BYTES -> maxBytes;
                case MAX_MESSAGES -> maxMessages;
                case MAX_MESSAGES_PER_SUBJECT -> maxMessagesPerSubject;
                case MAX_MESSAGE_BYTES -> maxMessageBytes;
            };
            if (value != null) {
                limits.put(limit, value);
            }
        }
        return limits;
    }

    public StreamChange asDryRun() {
        return new StreamChange(
                maxAgeMillis, maxBytes, maxMessages, maxMessagesPerSubject, maxMessageBytes, replicas, true);
    }

    public boolean changesNothing() {
        return limits().isEmpty() && replicas == null;
    }
}
