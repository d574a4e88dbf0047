package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.stream.StreamConfig;
import java.util.concurrent.TimeUnit;

/// Streams that NATS clients made, told in the words of stations.
final class PlainStreams {
    private PlainStreams() {}

    static StationRef asStation(MetaState.Owner owner) {
        return new StationRef(
                owner.id(),
                owner.name(),
                settings(owner.configOf(owner.streams().getFirst())),
                owner.streams(),
                owner.createdBy(),
                owner.createdNanos());
    }

    /// Of several limits the first one is told.
    private static StationRef.Settings settings(StreamConfig config) {
        if (config.retention() != StreamConfig.Retention.LIMITS) {
            return settings(config, "ack_based", 0);
        }
        if (config.maxAgeNanos() > 0) {
            return settings(config, "message_age_sec", TimeUnit.NANOSECONDS.toSeconds(config.maxAgeNanos()));
        }
        if (config.maxMessages() > 0) {
            return settings(config, "messages", config.maxMessages());
        }
        return config.maxBytes() > 0 ? settings(config, "bytes", config.maxBytes()) : settings(config, "", 0);
    }

    private static StationRef.Settings settings(StreamConfig config, String retentionType, long retentionValue) {
        return new StationRef.Settings(
                retentionType,
                retentionValue,
                config.storage() == StreamConfig.Storage.MEMORY ? "memory" : "file",
                config.replicas(),
                TimeUnit.NANOSECONDS.toMillis(config.duplicateWindowNanos()),
                1,
                false,
                false,
                "",
                false,
                "",
                false);
    }
}
