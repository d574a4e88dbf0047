package dev.stationmaster.gateway.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.broker.BrokerException;
import dev.stationmaster.gateway.broker.PubAck;
import dev.stationmaster.gateway.contract.ObjectsView;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/// Stores or deletes one object. Chunks are written first, so readers see the old object or the complete new one.
/// Used for one request.
public final class ObjectContentWriter {
    private static final Logger log = LoggerFactory.getLogger(ObjectContentWriter.class);

    private static final int CHUNK_BYTES = 128 * 1024;
    private static final int CHUNKS_IN_FLIGHT_MAX = 16;
    private static final int NAME_BYTES_MAX = 1024;

    private final BucketStream stream;
    private final ObjectIndex index;
    private final String name;
    private final Optional<ObjectMetadata> previous;
    private final Deque<CompletableFuture<PubAck>> inFlight = new ArrayDeque<>();

    private ObjectContentWriter(ObjectIndex index, String name, Optional<ObjectMetadata> previous) {
        this.stream = index.stream();
        this.index = index;
        this.name = name;
        this.previous = previous;
    }

    public static ObjectContentWriter open(BucketStream store, String name) {
        store.requireWritable();
        ObjectIndex index = new ObjectIndex(store);
        return new ObjectContentWriter(index, name, index.find(name));
    }

    public void requireAbsent() {
        if (existing().isPresent()) {
            throw new Refusal(
                    Refusal.Kind.EXISTS,
                    "SM-OBJECT-EXISTS",
                    "Object " + name + " already exists in object store " + stream.name());
        }
    }

    /// A replaced object keeps its description and headers.
    ///
    /// @param declaredDigest empty to accept any content
    public ObjectsView.StoredObject put(InputStream content, String declaredDigest) throws IOException {
        requireValidName();
        String chunkId = UUID.randomUUID().toString().replace("-", "");
        ObjectNode json = describe(existing()).put("nuid", chunkId);
        json.putObject("options").put("max_chunk_size", CHUNK_BYTES);
        long revision;
        boolean mayBeReferenced = false;
        try {
            writeChunks(content, chunkId, json);
            if (!declaredDigest.isEmpty()
                    && !ObjectDigest.matches(json.path("digest").asString(), declaredDigest)) {
                throw new Refusal(
                        Refusal.Kind.REFUSED,
                        "SM-OBJECT-DIGEST",
                        "The upload of " + name + " does not match its digest and was not stored");
            }
            mayBeReferenced = true;
            revision = commit(json);
        } catch (IOException | RuntimeException e) {
            // After a timeout the metadata may have been stored, and would then need the chunks.
            if (!mayBeReferenced || isDefiniteRejection(e)) {
                discard(chunkId);
            }
            throw e;
        }
        existing().flatMap(ObjectMetadata::chunkId).ifPresent(this::discard);
        return new ObjectMetadata(name, subject(), revision, System.currentTimeMillis(), json).view();
    }

    private static boolean isDefiniteRejection(Exception failure) {
        return failure instanceof Refusal
                || (failure instanceof BrokerException broker && broker.kind() == BrokerException.Kind.REFUSED);
    }

    private void requireValidName() {
        int bytes = name.getBytes(UTF_8).length;
        if (bytes > NAME_BYTES_MAX) {
            throw Refusal.invalid(
                    "Object name of " + bytes + " bytes exceeds the limit of " + NAME_BYTES_MAX + " bytes");
        }
        if (name.chars().anyMatch(Character::isISOControl)) {
            throw Refusal.invalid("An object name must not contain control characters");
        }
    }

    /// Adds the size, the number of chunks and the digest to the metadata.
    private void writeChunks(InputStream content, String chunkId, ObjectNode json) throws IOException {
        ObjectDigest digest = new ObjectDigest();
        long size = 0;
        long chunks = 0;
        for (byte[] chunk = content.readNBytes(CHUNK_BYTES);
                chunk.length > 0;
                chunk = content.readNBytes(CHUNK_BYTES)) {
            if (inFlight.size() == CHUNKS_IN_FLIGHT_MAX) {
                stream.awaitAck(inFlight.remove());
            }
            inFlight.add(stream.publish(index.chunkSubject(chunkId), List.of(), chunk));
            digest.update(chunk, 0, chunk.length);
            size += chunk.length;
            chunks++;
        }
        while (!inFlight.isEmpty()) {
            stream.awaitAck(inFlight.remove());
        }
        json.put("size", size).put("chunks", chunks).put("digest", digest.finish());
    }

    /// @param expected 0 for any revision
    public void delete(long expected) {
        ObjectMetadata object = existing().orElseThrow(() -> index.unknown(name));
        if (expected != 0 && expected != object.revision()) {
            throw BucketStream.conflict("Object " + name, expected);
        }
        ObjectNode json =
                describe(existing()).put("deleted", true).put("size", 0).put("chunks", 0);
        json.remove("digest");
        commit(json);
        object.chunkId().ifPresent(this::discard);
    }

    private Optional<ObjectMetadata> existing() {
        return previous.filter(object -> !object.isDeleted());
    }

    private ObjectNode describe(Optional<ObjectMetadata> base) {
        return base.map(object -> object.json().deepCopy())
                .orElseGet(Json.mapper()::createObjectNode)
                .put("name", name)
                .put("bucket", stream.name());
    }

    /// An object stays on the subject that its client chose.
    private String subject() {
        return previous.map(ObjectMetadata::subject).orElseGet(() -> index.metadataSubject(name));
    }

    private long commit(ObjectNode json) {
        long expected = previous.map(ObjectMetadata::revision).orElse(0L);
        return stream.tryPublish(subject(), List.of(BucketStream.ROLLUP), Json.bytes(json), expected)
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.EXISTS,
                        "SM-REVISION-CONFLICT",
                        "Object " + name + " was changed by another client in the meantime"));
    }

    /// Purges chunks that no object refers to. A failure only wastes space, so it is logged.
    private void discard(String chunkId) {
        // The purge must follow all chunks, and run even if the request was interrupted.
        inFlight.forEach(ack -> ack.exceptionally(_ -> null).join());
        boolean wasInterrupted = Thread.interrupted();
        try {
            stream.purge(index.chunkSubject(chunkId));
        } catch (BrokerException | Refusal e) {
            log.warn("Failed to purge the unused chunks on {}: {}", index.chunkSubject(chunkId), e.getMessage());
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
