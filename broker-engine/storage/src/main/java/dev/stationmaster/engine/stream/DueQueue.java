package dev.stationmaster.engine.stream;

import dev.stationmaster.engine.image.Fields;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/// Sequences with a due time each, ordered by time and then by sequence, in 24 bytes an entry. Confined to the group
/// loop.
///
/// The entries are in arrays ordered by sequence, for lookup and for an image that does not depend on the order of
/// earlier removals. A binary heap of array indexes orders them by time.
public final class DueQueue {
    private static final int REMOVED = -1;
    private static final int CAPACITY_MIN = 16;
    private static final int ENTRY_BYTES = 24;

    /// One entry.
    public record Due(long sequence, long timeNanos) {}

    private long[] sequences = new long[0];
    private long[] times = new long[0];

    /// For each entry, its position in [#heap], or [#REMOVED].
    private int[] positions = new int[0];

    private int[] heap = new int[0];

    /// All entries before this index are removed.
    private int start;

    private int length;
    private int size;

    int size() {
        return size;
    }

    long heapBytes() {
        return (long) ENTRY_BYTES * sequences.length;
    }

    /// [Long#MAX_VALUE] if the queue is empty.
    long earliestNanos() {
        return size == 0 ? Long.MAX_VALUE : times[heap[0]];
    }

    /// The sequence of the earliest entry, which must exist.
    long earliestSequence() {
        return sequences[heap[0]];
    }

    /// The due time of the sequence, -1 if it is not in the queue.
    long timeOf(long sequence) {
        int index = find(sequence);
        return index < 0 ? -1 : times[index];
    }

    /// @param sequence higher than all that were added before
    void add(long sequence, long timeNanos) {
        if (length == sequences.length) {
            compact();
        }
        sequences[length] = sequence;
        times[length] = timeNanos;
        place(length++, size++);
        restoreOrder(size - 1);
    }

    /// Changes the time of a sequence that is in the queue.
    void reschedule(long sequence, long timeNanos) {
        int index = find(sequence);
        times[index] = timeNanos;
        restoreOrder(positions[index]);
    }

    /// All sequences, ascending.
    long[] sequences() {
        return IntStream.range(start, length)
                .filter(index -> positions[index] != REMOVED)
                .mapToLong(index -> sequences[index])
                .toArray();
    }

    void remove(long sequence) {
        int index = find(sequence);
        if (index >= 0) {
            removeAt(index);
            maybeShrink();
        }
    }

    void removeBelow(long sequence) {
        for (; start < length && sequences[start] < sequence; start++) {
            if (positions[start] != REMOVED) {
                removeAt(start);
            }
        }
        maybeShrink();
    }

    /// The earliest entries that are due at the time, in order.
    List<Due> earliest(int limit, long timeNanos) {
        List<Due> found = new ArrayList<>();
        PriorityQueue<Integer> candidates = new PriorityQueue<>(this::compare);
        if (size > 0) {
            candidates.add(heap[0]);
        }
        while (found.size() < limit && !candidates.isEmpty() && times[candidates.peek()] <= timeNanos) {
            int index = candidates.remove();
            found.add(new Due(sequences[index], times[index]));
            int left = 2 * positions[index] + 1;
            for (int child = left; child <= left + 1 && child < size; child++) {
                candidates.add(heap[child]);
            }
        }
        return found;
    }

    private int find(long sequence) {
        int index = size == 0 ? -1 : Arrays.binarySearch(sequences, start, length, sequence);
        return index >= 0 && positions[index] != REMOVED ? index : -1;
    }

    private void removeAt(int index) {
        int position = positions[index];
        positions[index] = REMOVED;
        if (position < --size) {
            place(heap[size], position);
            restoreOrder(position);
        }
    }

    private void restoreOrder(int from) {
        int index = heap[from];
        int position = from;
        while (position > 0 && compare(index, heap[(position - 1) / 2]) < 0) {
            place(heap[(position - 1) / 2], position);
            position = (position - 1) / 2;
        }
        for (int child = 2 * position + 1; child < size; child = 2 * position + 1) {
            int earlier = child + 1 < size && compare(heap[child + 1], heap[child]) < 0 ? child + 1 : child;
            if (compare(index, heap[earlier]) < 0) {
                break;
            }
            place(heap[earlier], position);
            position = earlier;
        }
        place(index, position);
    }

    private void place(int index, int position) {
        heap[position] = index;
        positions[index] = position;
    }

    private int compare(int index, int other) {
        int byTime = Long.compare(times[index], times[other]);
        return byTime != 0 ? byTime : Integer.compare(index, other);
    }

    private void maybeShrink() {
        if (sequences.length > CAPACITY_MIN && size < sequences.length / 4) {
            compact();
        }
    }

    /// Drops removed entries, and leaves room for half as many as remain.
    private void compact() {
        int kept = 0;
        for (int index = start; index < length; index++) {
            if (positions[index] != REMOVED) {
                sequences[kept] = sequences[index];
                times[kept] = times[index];
                place(kept++, positions[index]);
            }
        }
        start = 0;
        length = kept;
        int capacity = Math.max(CAPACITY_MIN, kept + kept / 2);
        sequences = Arrays.copyOf(sequences, capacity);
        times = Arrays.copyOf(times, capacity);
        positions = Arrays.copyOf(positions, capacity);
        heap = Arrays.copyOf(heap, capacity);
    }

    /// Writes the count, then for each entry the distance from the previous sequence and the time.
    void write(DataOutput out) throws IOException {
        Fields.writeCount(out, size);
        long previous = 0;
        for (int index = start; index < length; index++) {
            if (positions[index] != REMOVED) {
                Fields.writeCount(out, sequences[index] - previous);
                out.writeLong(times[index]);
                previous = sequences[index];
            }
        }
    }

    static DueQueue read(DataInput in) throws IOException {
        DueQueue queue = new DueQueue();
        long sequence = 0;
        for (long left = Fields.readCount(in); left > 0; left--) {
            sequence += Fields.readCount(in);
            queue.add(sequence, in.readLong());
        }
        return queue;
    }
}
