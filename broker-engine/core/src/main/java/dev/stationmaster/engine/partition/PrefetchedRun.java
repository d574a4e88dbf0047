package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.storage.RecordHead;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The records of one background read. Immutable.
final class PrefetchedRun {
    private static final int OWN_BYTES = 128;

    private final long requested;
    private final int payloadBytesMax;
    private final List<RecordHead> records;
    private final long[] sequences;
    private final long heapBytes;

    /// @param records those of the range that could be read, in its order
    PrefetchedRun(PartitionView.ReadRange range, List<RecordHead> records) {
        this.requested = range.first();
        this.payloadBytesMax = range.payloadBytesMax();
        this.records = range.isAscending() ? records : records.reversed();
        this.sequences = this.records.stream()
                .mapToLong(head -> head.record().sequence())
                .toArray();
        this.heapBytes =
                OWN_BYTES + records.stream().mapToLong(RecordHead::heapBytes).sum();
    }

    @Nullable
    RecordHead find(long sequence) {
        int index = Arrays.binarySearch(sequences, sequence);
        return index < 0 ? null : records.get(index);
    }

    boolean hasFailedAt(long sequence) {
        return sequence == requested && records.isEmpty();
    }

    /// Of a run that has records.
    long lowestSequence() {
        return sequences[0];
    }

    /// Of a run that has records.
    long highestSequence() {
        return sequences[sequences.length - 1];
    }

    int payloadBytesMax() {
        return payloadBytesMax;
    }

    long heapBytes() {
        return heapBytes;
    }
}
