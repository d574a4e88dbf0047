package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.storage.OldestMessages;
import java.util.HashMap;
import java.util.Map;

/// One removal of the oldest messages of a segment, which counts them by subject. Confined to the group loop.
final class SegmentRemoval implements OldestMessages {
    private final MessageIndex index;
    private final StreamConfig.Storage storage;
    private final long toInclusive;
    private final long bytesWanted;
    private final RemovalCause cause;
    private final Map<String, Long> messagesBySubject = new HashMap<>();

    SegmentRemoval(
            MessageIndex index, StreamConfig.Storage storage, long toInclusive, long bytesWanted, RemovalCause cause) {
        this.index = index;
        this.storage = storage;
        this.toInclusive = toInclusive;
        this.bytesWanted = bytesWanted;
        this.cause = cause;
    }

    Map<String, Long> messagesBySubject() {
        return messagesBySubject;
    }

    @Override
    public long toInclusive() {
        return toInclusive;
    }

    @Override
    public long bytesWanted() {
        return bytesWanted;
    }

    @Override
    public long nextMessage(long fromInclusive) {
        return index.nextMessage(fromInclusive);
    }

    @Override
    public boolean countsAllBytes(long from, long to) {
        return storage == StreamConfig.Storage.FILE && index.countRange(from, to) == to - from + 1;
    }

    @Override
    public long accounted(int recordBytes, boolean hasHeaders) {
        return StoredSize.ofRecord(storage, recordBytes, hasHeaders);
    }

    @Override
    public void onSubject(String subject, long messages, long lastSequence) {
        messagesBySubject.put(subject, messages);
    }

    @Override
    public void beforeRemoval(Removed removed) {
        if (removed.messages() > 0) {
            index.beforeRemovalThrough(removed.lastSequence(), this::matching, cause);
        }
    }

    private long matching(SubjectFilter filter) {
        if (!filter.isAll() && filter.isLiteral()) {
            return filter.patterns().stream()
                    .distinct()
                    .mapToLong(subject -> messagesBySubject.getOrDefault(subject, 0L))
                    .sum();
        }
        return messagesBySubject.entrySet().stream()
                .filter(entry -> filter.test(entry.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
