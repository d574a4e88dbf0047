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
import java.util.Map;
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
    /// @param header of its first partition
    StationsReply.Station create(
            StationsReply.Station original, BackupFormat.StreamHeader header, int replicas, String dlsStation)
            throws InterruptedException {
        if (StationsReply.isStream(original.name())) {
            request(RestoreSubjects.CREATE_STREAM, streamRequest(header, replicas));
        } else {
            ObjectNode station = Json.mapper().valueToTree(original);
            request(
                    RestoreSubjects.CREATE_STATION,
                    Json.bytes(station.put("replicas", replicas).put("dlsStation", dlsStation)));
        }
        // The node that was asked may apply the change a moment after the meta group's leader.
        for (int lookup = 0;
                lookup < LOOKUPS_MAX && stations.find(original.name()).isEmpty();
                lookup++) {
            Thread.sleep(LOOKUP_INTERVAL_MILLIS);
        }
        return stations.get(original.name());
    }

    /// Loads and unseals one partition.
    ///
    /// @param onChunk receives the number of bytes of each chunk
    void load(BackupFormat.StreamHeader header, int replicas, InputStream archive, LongConsumer onChunk)
            throws IOException {
        String subject = request(RestoreSubjects.LOAD, streamRequest(header, replicas))
                .path("subject")
                .asString();
        byte[] chunk;
        do {
            chunk = archive.readNBytes(CHUNK_BYTES);
            request(subject, chunk);
            onChunk.accept(chunk.length);
        } while (chunk.length > 0);
    }

    private static byte[] streamRequest(BackupFormat.StreamHeader header, int replicas) {
        ObjectNode config = header.config().deepCopy().asObject().put("num_replicas", replicas);
        return Json.bytes(Map.of("stream", header.stream(), "config", config));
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
