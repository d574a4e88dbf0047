package dev.stationmaster.engine.nodeapi;

import dev.stationmaster.engine.contract.SchemaTerm;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.contract.StationsRequest;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.StationRef;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Stations as this node knows them, one or a page of them.
final class StationPages {
    private StationPages() {}

    static StationsReply page(Directory directory, StationsRequest request) {
        String name = request.name();
        if (name != null) {
            return new StationsReply(one(directory, name), null);
        }
        int limit = request.limit() == null
                ? StationsRequest.LIMIT_MAX
                : Math.clamp(request.limit(), 1, StationsRequest.LIMIT_MAX);
        String after = request.after() == null ? "" : request.after();
        boolean isPastStations = StationsReply.isStream(after);
        List<StationsReply.Station> found = new ArrayList<>();
        if (!isPastStations) {
            directory.stations().stream()
                    .filter(station -> station.name().compareTo(after) > 0)
                    .limit(limit + 1L)
                    .forEach(station -> found.add(form(station, List.of())));
        }
        if (Boolean.TRUE.equals(request.streams())) {
            String stream = isPastStations ? after.substring(StationsReply.STREAM.length()) : "";
            directory.plainStreams(stream, limit + 1 - found.size()).forEach(one -> found.add(ofStream(one)));
        }
        List<StationsReply.Station> page = found.subList(0, Math.min(limit, found.size()));
        return new StationsReply(page, found.size() > limit ? page.getLast().name() : null);
    }

    private static List<StationsReply.Station> one(Directory directory, String name) {
        return find(directory, name)
                .map(found ->
                        StationsReply.isStream(name) ? ofStream(found) : form(found, directory.schemaTerms(found)))
                .stream()
                .toList();
    }

    /// A station, or a stream that a NATS client made, by the name in a [StationsReply].
    static Optional<StationRef> find(Directory directory, String name) {
        return Optional.ofNullable(
                StationsReply.isStream(name)
                        ? directory.plainStream(name.substring(StationsReply.STREAM.length()))
                        : directory.station(name.toLowerCase(Locale.ROOT)));
    }

    private static StationsReply.Station ofStream(StationRef stream) {
        return form(stream, StationsReply.STREAM + stream.name(), stream.name(), List.of());
    }

    private static StationsReply.Station form(StationRef station, List<SchemaTerm> terms) {
        return form(station, station.name(), station.internalName(), terms);
    }

    private static StationsReply.Station form(
            StationRef station, String name, String internalName, List<SchemaTerm> terms) {
        StationRef.Settings settings = station.settings();
        return new StationsReply.Station(
                name,
                internalName,
                station.createdBy(),
                Instant.ofEpochMilli(station.createdNanos() / 1_000_000).toString(),
                settings.retentionType(),
                settings.retentionValue(),
                settings.storage(),
                settings.replicas(),
                settings.idempotencyWindowMillis(),
                settings.dlsPoison(),
                settings.dlsSchemaverse(),
                settings.dlsStation(),
                settings.schema(),
                settings.enforced(),
                station.partitions().stream()
                        .map(stream -> new StationsReply.Partition(
                                Math.max(1, stream.partition()),
                                stream.name(),
                                Long.toString(stream.id()),
                                stream.group().name()))
                        .toList(),
                terms);
    }
}
