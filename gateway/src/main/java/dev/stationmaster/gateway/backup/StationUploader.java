package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.RestoreSubjects;
import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerLink;
import dev.stationmaster.gateway.station.StationAdmin;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.LongConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Creates the stations and streams of a backup on the brokers, and loads their partitions. Thread-safe.
final class StationUploader {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int LOOKUPS_MAX = 500;
    private static final long LOOKUP_INTERVAL_MILLIS = 20;

    private final BrokerLink link;
    private final StationAdmin stations;

    StationUploader(BrokerLink link, StationAdmin stations) {
        this.link = link;
        this.stations = stations;
    }

    /// Returns the sealed station as it is in this cluster.
    ///
    /// @param config of one of its partitions
    StationsReply.Station create(StationsReply.Station wanted, ObjectNode config, int replicas, String dlsStation)
            throws InterruptedException {
        if (StationsReply.isStream(wanted.name())) {
            request(RestoreSubjects.CREATE_STREAM, Json.bytes(streamRequest(wanted.internalName(), config, replicas)));
        } else {
            ObjectNode station = Json.mapper().valueToTree(wanted);
            station.put("replicas", replicas).put("dlsStation", dlsStation).set("config", config);
            request(RestoreSubjects.CREATE_STATION, Json.bytes(station));
        }
        // The node that was asked may apply the change a moment after the meta group's leader.
        for (int lookup = 0;
                lookup < LOOKUPS_MAX && stations.find(wanted.name()).isEmpty();
                lookup++) {
            Thread.sleep(LOOKUP_INTERVAL_MILLIS);
        }
        return stations.get(wanted.name());
    }

    /// Loads and unseals one partition.
    ///
    /// @param request a [#streamRequest]
    /// @param onChunk receives the number of bytes of each chunk
    void load(RestoreScope.Target target, ObjectNode request, InputStream archive, LongConsumer onChunk)
            throws IOException {
        if (target.isRenamed()) {
            request.put("from", RestoreScope.subjectPrefix(target.original()))
                    .put("to", RestoreScope.subjectPrefix(target.wanted()));
        }
        String subject = request(
                        target.isRenamed() ? RestoreSubjects.LOAD_RENAMED : RestoreSubjects.LOAD, Json.bytes(request))
                .path("subject")
                .asString();
        byte[] chunk;
        do {
            chunk = archive.readNBytes(CHUNK_BYTES);
            request(subject, chunk);
            onChunk.accept(chunk.length);
        } while (chunk.length > 0);
    }

    /// Unseals a partition that the backup lacks.
    void loadNothing(ObjectNode request, long lastSequence) {
        request(RestoreSubjects.LOAD_NOTHING, Json.bytes(request.put("lastSequence", lastSequence)));
    }

    static ObjectNode streamRequest(String stream, ObjectNode config, int replicas) {
        return Json.mapper()
                .createObjectNode()
                .put("stream", stream)
                .set("config", config.put("num_replicas", replicas));
    }

    private JsonNode request(String subject, byte[] payload) {
        JsonNode response = Json.mapper().readTree(link.request(subject, payload, TIMEOUT));
        String error = response.path("error").asString("");
        if (!error.isEmpty()) {
            throw new Refusal(Refusal.Kind.REFUSED, "SM-RESTORE-FAILED", error);
        }
        return response;
    }
}
