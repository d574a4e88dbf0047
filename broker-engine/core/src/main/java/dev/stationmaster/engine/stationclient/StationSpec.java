package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.message.MessageTopics;
import dev.stationmaster.engine.meta.StationRef;
import java.time.Duration;
import java.util.function.Supplier;

/// The settings of a station that a protocol creates. Each has one partition.
///
/// @param ageMax of an ack-based station's messages; zero for no limit
/// @param messagesMax of an ack-based station, beyond which the oldest are dropped; -1 for no limit
public record StationSpec(Kind kind, Duration ageMax, long messagesMax) {
    public static final StationSpec AUTOMATIC = new StationSpec(Kind.AUTOMATIC, Duration.ZERO, -1);
    public static final StationSpec TOPICS = new StationSpec(Kind.TOPICS, Duration.ZERO, -1);

    private static final long WINDOW_MILLIS = 120_000;

    public enum Kind {
        /// As the SDKs create it at its first use.
        AUTOMATIC,
        /// 1 GiB, up to three replicas.
        TOPICS,
        /// Ack-based, up to three replicas.
        QUEUE,
        /// Ack-based, in memory, one replica, on the node that creates it.
        TEMPORARY_QUEUE
    }

    StationRef.Settings settings(int replicasMax, Supplier<StationRef.Settings> defaults) {
        return switch (kind) {
            case AUTOMATIC -> defaults.get();
            case TOPICS -> settings("bytes", MessageTopics.DEFAULT_STATION_BYTES, "file", replicasMax);
            case QUEUE -> settings("ack_based", 0, "file", replicasMax);
            case TEMPORARY_QUEUE -> settings("ack_based", 0, "memory", 1);
        };
    }

    private StationRef.Settings settings(String retention, long value, String storage, int replicas) {
        long window = ageMax.isZero() ? WINDOW_MILLIS : Math.clamp(ageMax.toMillis(), 1, WINDOW_MILLIS);
        return new StationRef.Settings(
                retention, value, storage, replicas, window, 1, true, true, "", false, "", false);
    }
}
