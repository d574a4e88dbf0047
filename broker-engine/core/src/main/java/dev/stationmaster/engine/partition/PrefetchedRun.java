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
        this.sequences = new long[records.size()];
        long bytes = OWN_BYTES;
        for (int i = 0; i < sequences.length; i++) {
            RecordHead head = this.records.get(i);
            sequences[i] = head.record().sequence();
            bytes += head.heapBytes();
        }
        this.heapBytes = bytes;
    }

    @Nullable
    RecordHead find(long sequence) {
        if (sequences.length == 0 || sequence < lowestSequence() || sequence > highestSequence()) {
            return null;
        }
        boolean hasGaps = highestSequence() - lowestSequence() >= sequences.length;
        int index = hasGaps ? Arrays.binarySearch(sequences, sequence) : (int) (sequence - lowestSequence());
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
