package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.meta.StationRef;
import java.time.Duration;

/// What a protocol needs to know of a station.
///
/// @param id differs from that of an earlier station with the same name
public record Station(
        long id, String name, int partitions, boolean isAckBased, boolean isInMemory, Duration idempotencyWindow) {
    static Station of(StationRef station) {
        StationRef.Settings settings = station.settings();
        return new Station(
                station.id(),
                station.name(),
                station.partitions().size(),
                isAckBased(station),
                settings.storage().equals("memory"),
                Duration.ofMillis(settings.idempotencyWindowMillis()));
    }

    static boolean isAckBased(StationRef station) {
        return station.settings().retentionType().equals("ack_based");
    }
}
