package dev.stationmaster.gateway.compat;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.metadata.Job;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.Station;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the database adds to stations in the Memphis.dev API. Empty while it is unavailable.
///
/// @param resending stations whose dead letters a job is resending
/// @param creators by station; unlike the brokers' copy, these mark a deleted user
record StationRows(Set<String> resending, Map<String, String> creators) {
    private static final int JOBS_MAX = 100;

    static StationRows ofAll(MetadataStores metadata) {
        return read(metadata, () -> metadata.stations().all().stream());
    }

    static StationRows of(MetadataStores metadata, String station) {
        return read(metadata, () -> metadata.stations().byName(station).stream());
    }

    private static StationRows read(MetadataStores metadata, Supplier<Stream<Station>> stations) {
        try {
            return new StationRows(
                    metadata.jobs().list(Long.MAX_VALUE, JOBS_MAX).stream()
                            .filter(job -> job.state() == Job.State.RUNNING)
                            .map(Job::station)
                            .collect(Collectors.toSet()),
                    stations.get().collect(Collectors.toMap(Station::name, Station::createdBy)));
        } catch (MetadataException _) {
            return new StationRows(Set.of(), Map.of());
        }
    }

    boolean isResending(StationsReply.Station station) {
        return resending.contains(station.name());
    }

    String creator(StationsReply.Station station) {
        return creators.getOrDefault(station.name(), Objects.requireNonNullElse(station.createdBy(), ""));
    }
}
