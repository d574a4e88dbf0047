package dev.stationmaster.gateway.bucket;

import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.contract.BucketKind;
import dev.stationmaster.gateway.contract.ObjectsView;
import dev.stationmaster.gateway.contract.Rights;
import java.io.IOException;
import java.io.OutputStream;

/// Reads one object, a chunk at a time. Immutable.
public final class ObjectContentReader {
    private final ObjectIndex index;
    private final ObjectMetadata metadata;

    private ObjectContentReader(ObjectIndex index, String name) {
        this.index = index;
        this.metadata = index.get(name);
    }

    /// Follows a link, if the caller may read the store of its target.
    public static ObjectContentReader open(Buckets buckets, BucketStream store, String name, Rights rights) {
        ObjectContentReader reader = new ObjectContentReader(new ObjectIndex(store), name);
        String targetStore = reader.metadata.linkedStore();
        if (targetStore.isEmpty()) {
            return reader;
        }
        if (reader.metadata.linkedObject().isEmpty()) {
            throw unreadable("Object " + name + " is a link to the whole object store " + targetStore);
        }
        if (!rights.mayRead(BucketKind.OBJECT_STORE.station(targetStore))) {
            throw Refusal.forbidden("User " + rights.user() + " is not allowed to read object store " + targetStore);
        }
        ObjectContentReader target = new ObjectContentReader(
                new ObjectIndex(buckets.open(BucketKind.OBJECT_STORE, targetStore)), reader.metadata.linkedObject());
        if (!target.metadata.linkedStore().isEmpty()) {
            throw unreadable("Object " + name + " is a link to another link");
        }
        return target;
    }

    public ObjectsView.StoredObject view() {
        return metadata.view();
    }

    /// @param expected 0 for any revision
    public void requireRevision(long expected) {
        if (expected != 0 && expected != metadata.revision()) {
            throw BucketStream.conflict("Object " + metadata.name(), expected);
        }
    }

    /// @throws Refusal after some bytes were written, if the content is incomplete or does not match its digest
    public void copyTo(OutputStream out) throws IOException {
        ObjectDigest digest = new ObjectDigest();
        long sequence = 0;
        long copied = 0;
        while (copied < metadata.size()) {
            BucketMessage chunk = chunkAfter(sequence);
            digest.update(chunk.payload(), 0, chunk.size());
            out.write(chunk.payload());
            sequence = chunk.sequence();
            copied += chunk.size();
        }
        if (!ObjectDigest.matches(digest.finish(), metadata.digest())) {
            throw unreadable("Object " + metadata.name() + " does not match its digest");
        }
    }

    private BucketMessage chunkAfter(long sequence) {
        return metadata.chunkId()
                .flatMap(id -> index.stream().next(index.chunkSubject(id), sequence + 1))
                .orElseThrow(
                        () -> unreadable("Object " + metadata.name() + " is incomplete, or was replaced or deleted"));
    }

    private static Refusal unreadable(String message) {
        return new Refusal(Refusal.Kind.REFUSED, "SM-OBJECT-UNREADABLE", message);
    }
}
