package dev.stationmaster.engine.group;

import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.storage.SnapshotFile;
import java.util.List;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// The [PeerRpc] methods with which a replica copies a snapshot from another one. Requests and the manifest are JSON;
/// chunks are plain bytes. The receiver chooses a random id for each transfer.
final class SnapshotProtocol {
    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private SnapshotProtocol() {}

    enum Method {
        /// [Open] → [Manifest]. Repeating it waits for the same snapshot.
        OPEN,
        /// [Chunk] → its bytes.
        READ,
        /// [Chunk] → its digest.
        DIGEST,
        /// [Close] → nothing. Sent to all replicas.
        CLOSE;

        String of(GroupId group) {
            return "snapshot/" + name() + "/" + group.name();
        }
    }

    /// @param minimumIndex an older snapshot is of no use to the receiver
    /// @param acceptsDamage whether a replica with damaged records will do
    record Open(long transfer, long minimumIndex, boolean acceptsDamage) {}

    /// @param membership the source's Raft configuration, since the snapshot may cover a change of it
    record Manifest(long index, byte[] membership, List<SnapshotFile> files) {
        long bytes() {
            return files.stream().mapToLong(SnapshotFile::length).sum();
        }
    }

    /// @param file position in the manifest
    record Chunk(long transfer, int file, long offset) {}

    record Close(long transfer) {}

    static byte[] encode(Record message) {
        return JSON.writeValueAsBytes(message);
    }

    static <T extends Record> T decode(byte[] bytes, Class<T> type) {
        return JSON.readValue(bytes, type);
    }
}
