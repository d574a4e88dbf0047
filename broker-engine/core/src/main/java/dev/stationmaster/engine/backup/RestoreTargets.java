package dev.stationmaster.engine.backup;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.jsapi.RequestBody;
import dev.stationmaster.engine.jsapi.StreamConfigJson;
import dev.stationmaster.engine.meta.Directory;
import dev.stationmaster.engine.meta.MetaClient;
import dev.stationmaster.engine.meta.MetaClient.Result;
import dev.stationmaster.engine.meta.SchemaRef;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.station.StationPlan;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.metadata.SchemaStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Creates and finds the sealed stations and streams that a backup is loaded into. Thread-safe; calls block.
public final class RestoreTargets {

    /// @param config what the stream has once it is complete
    record Target(StreamRef stream, StreamConfig config) {}

    private final Directory directory;
    private final MetaClient meta;
    private final SchemaStore schemas;

    public RestoreTargets(Directory directory, MetaClient meta, SchemaStore schemas) {
        this.directory = directory;
        this.meta = meta;
        this.schemas = schemas;
    }

    void createStation(StationsReply.Station station, RequestBody request) {
        StationRef.Settings settings = new StationRef.Settings(
                station.retentionType(),
                station.retentionValue(),
                station.storage(),
                station.replicas(),
                station.idempotencyWindowMs(),
                station.partitions().size(),
                station.dlsPoison(),
                station.dlsSchemaverse(),
                station.dlsStation(),
                false,
                station.schema(),
                station.enforced());
        String name = station.name();
        long createdNanos = Instant.EPOCH.until(station.createdInstant(), ChronoUnit.NANOS);
        StreamConfig template = streams(name, settings, request).getFirst();
        StationRef created = await(meta.restoreStation(name, settings, template, station.createdBy(), createdNanos));
        if (!station.schema().isEmpty()) {
            SchemaRef.read(schemas, station.schema()).ifPresent(schema -> await(meta.putSchema(schema)));
        }
        if (!station.terms().isEmpty()) {
            await(meta.restoreSchemaTerms(created, station.terms()));
        }
    }

    void createStream(RequestBody request) {
        await(meta.restoreStream(config(request)));
    }

    Target find(RequestBody request) {
        String name = request.string("stream");
        StreamRef stream = directory.stream(name);
        if (stream == null) {
            throw new RestoreException("stream " + name + " not found");
        }
        StationRef station = stream.station().isEmpty() ? null : directory.station(stream.station());
        return new Target(
                stream,
                station == null
                        ? config(request)
                        : streams(station.name(), station.settings(), request).get(stream.partition() - 1));
    }

    /// The station of an AMQP queue has limits that only the configuration of its stream shows.
    private static List<StreamConfig> streams(String name, StationRef.Settings settings, RequestBody request) {
        RequestBody archived = request.object("config");
        return archived == null || !settings.retentionType().equals("ack_based")
                ? StationPlan.streams(name, settings)
                : StationPlan.streams(
                        name,
                        settings,
                        Duration.ofNanos(archived.number("max_age", 0)),
                        archived.number("max_msgs", -1));
    }

    private static StreamConfig config(RequestBody request) {
        RequestBody config = request.object("config");
        if (config == null) {
            throw new RestoreException("the request has no stream configuration");
        }
        return StreamConfigJson.read(config);
    }

    private static <T> T await(CompletableFuture<Result<T>> change) {
        return switch (change.join()) {
            case Result.Done<T>(T value) -> value;
            case Result.Failed<T>(JetStreamError error) -> throw new RestoreException(error.description());
        };
    }
}
