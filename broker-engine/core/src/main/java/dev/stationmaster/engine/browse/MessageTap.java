package dev.stationmaster.engine.browse;

import dev.stationmaster.engine.partition.MessageHead;
import dev.stationmaster.engine.partition.MessageReader;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamTap;
import java.util.Arrays;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The newest messages of a watched queue, so that a page can include those that were removed once acknowledged. A
/// message that was deleted, purged or expired is never shown. Confined to the group loop.
final class MessageTap implements StreamTap {
    /// Keeps nothing, so all loops can share it.
    static final MessageTap NONE = new MessageTap();

    private static final int OVERHEAD_BYTES = 256;

    private final NavigableMap<Long, StoredMessage> kept = new TreeMap<>();
    private long bytes;
    private long bytesMax;

    /// Drops the oldest messages until the others fit.
    void limitTo(long limit) {
        bytesMax = limit;
        while (bytes > bytesMax && !kept.isEmpty()) {
            bytes -= sizeOf(kept.pollFirstEntry().getValue());
        }
    }

    @Override
    public void onDiscarded(long fromInclusive, long toInclusive) {
        Collection<StoredMessage> discarded =
                kept.subMap(fromInclusive, true, toInclusive, true).values();
        bytes -= discarded.stream().mapToLong(MessageTap::sizeOf).sum();
        discarded.clear();
    }

    @Override
    public void onStored(StoredMessage message) {
        if (sizeOf(message) <= bytesMax) {
            kept.put(message.sequence(), message);
            bytes += sizeOf(message);
            limitTo(bytesMax);
        }
    }

    private static long sizeOf(StoredMessage message) {
        return (long) OVERHEAD_BYTES + message.subject().length() + message.headers().length + message.payload().length;
    }

    /// As [PartitionView#nextMessage] or [PartitionView#previousMessage], including the acknowledged messages.
    long next(PartitionView stream, long fromInclusive, boolean up) {
        long stored = up ? stream.nextMessage(fromInclusive) : stream.previousMessage(fromInclusive);
        Long sequence = kept.isEmpty() ? null : up ? kept.ceilingKey(fromInclusive) : kept.floorKey(fromInclusive);
        if (sequence == null) {
            return stored;
        }
        return stored == 0 || (up ? sequence < stored : sequence > stored) ? sequence : stored;
    }

    /// As [PartitionView#sequenceAt].
    long sequenceAt(PartitionView stream, long timeNanos) {
        long stored = stream.sequenceAt(timeNanos);
        return kept.headMap(stored).values().stream()
                .filter(message -> message.timeNanos() >= timeNanos)
                .findFirst()
                .map(StoredMessage::sequence)
                .orElse(stored);
    }

    /// As [MessageReader#loadHead], for a sequence from [#next].
    @Nullable
    MessageHead loadHead(MessageReader reader, long sequence, int payloadBytesMax) {
        StoredMessage message = kept.isEmpty() || reader.stream().has(sequence) ? null : kept.get(sequence);
        if (message == null) {
            return reader.loadHead(sequence, payloadBytesMax);
        }
        byte[] whole = message.payload();
        byte[] head = whole.length <= payloadBytesMax ? whole : Arrays.copyOf(whole, payloadBytesMax);
        return new MessageHead(
                new StoredMessage(sequence, message.timeNanos(), message.subject(), message.headers(), head),
                whole.length);
    }
}
