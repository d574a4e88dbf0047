package dev.stationmaster.engine.consumer;

import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.sequence.SequenceSet;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;

/// Which messages one consumer's [resent copies][dev.stationmaster.engine.message.ResentCopies] repeat. A copy is
/// open until the consumer has finished it or it has left the stream. Replicated state; confined to the group loop.
public final class Resends {
    private static final long[] NONE = new long[0];

    private final SequenceSet openOrigins = new SequenceSet();

    /// The origins of finished copies whose dead letters the leader has yet to delete.
    private SequenceSet finished = new SequenceSet();

    /// Ascending. An origin of 0 marks a copy that is no longer open.
    private long[] copies = NONE;

    private long[] origins = NONE;
    private int size;

    /// No copy before this index is open.
    private int start;

    /// Whether a copy of the message is open, or its dead letter is about to be deleted.
    public boolean covers(long origin) {
        return isOpen(origin) || finished.contains(origin);
    }

    public boolean isOpen(long origin) {
        return openOrigins.contains(origin);
    }

    /// 0 unless it is an open copy.
    public long originOf(long copy) {
        int at = Arrays.binarySearch(copies, start, size, copy);
        return at < 0 ? 0 : origins[at];
    }

    /// The first open copy at or above the sequence; 0 for none.
    public long nextCopy(long fromInclusive) {
        int found = Arrays.binarySearch(copies, start, size, fromInclusive);
        for (int at = found < 0 ? -found - 1 : found; at < size; at++) {
            if (origins[at] != 0) {
                return copies[at];
            }
        }
        return 0;
    }

    /// The open copy of a message, if it is at or below `through`; otherwise 0.
    public long copyOf(long origin, long through) {
        for (int at = start; at < size && copies[at] <= through; at++) {
            if (origins[at] == origin) {
                return copies[at];
            }
        }
        return 0;
    }

    /// Only for reading.
    public SequenceSet finished() {
        return finished;
    }

    /// @param copy above all earlier ones
    public void add(long copy, long origin) {
        if (size == copies.length) {
            compact();
        }
        copies[size] = copy;
        origins[size++] = origin;
        openOrigins.add(origin);
    }

    public void addFinished(long origin) {
        finished.add(origin);
    }

    /// Both ends belong to the range.
    public void removeFinished(long first, long last) {
        if (!finished.isEmpty()) {
            finished.removeRange(first, last);
        }
    }

    /// @return its origin; 0 if it was not an open copy
    public long close(long copy) {
        int at = Arrays.binarySearch(copies, start, size, copy);
        long origin = at < 0 ? 0 : origins[at];
        if (origin != 0) {
            closeAt(at);
            maybeShrink();
        }
        return origin;
    }

    void closeBelow(long sequence) {
        for (int at = start; at < size && copies[at] < sequence; at++) {
            closeAt(at);
        }
        maybeShrink();
    }

    private void closeAt(int index) {
        if (origins[index] != 0) {
            openOrigins.remove(origins[index]);
            origins[index] = 0;
        }
    }

    private void maybeShrink() {
        while (start < size && origins[start] == 0) {
            start++;
        }
        if (size > 0 && openOrigins.count() <= size / 4) {
            compact();
        }
    }

    /// Keeps the open copies, with room for as many more.
    private void compact() {
        int capacity = Math.toIntExact(2 * openOrigins.count() + 1);
        long[] keptCopies = new long[capacity];
        long[] keptOrigins = new long[capacity];
        int kept = 0;
        for (int at = start; at < size; at++) {
            if (origins[at] != 0) {
                keptCopies[kept] = copies[at];
                keptOrigins[kept++] = origins[at];
            }
        }
        copies = keptCopies;
        origins = keptOrigins;
        start = 0;
        size = kept;
    }

    boolean isEmpty() {
        return openOrigins.isEmpty() && finished.isEmpty();
    }

    long heapBytes() {
        return 2L * Long.BYTES * copies.length + openOrigins.heapBytes() + finished.heapBytes();
    }

    void write(DataOutput out) throws IOException {
        Fields.writeCount(out, openOrigins.count());
        long previous = 0;
        for (int at = start; at < size; at++) {
            if (origins[at] != 0) {
                Fields.writeCount(out, copies[at] - previous);
                Fields.writeCount(out, origins[at]);
                previous = copies[at];
            }
        }
        finished.write(out);
    }

    static Resends read(DataInput in) throws IOException {
        Resends resends = new Resends();
        long copy = 0;
        for (int left = Fields.readSize(in, Integer.MAX_VALUE); left > 0; left--) {
            copy += Fields.readCount(in);
            resends.add(copy, Fields.readCount(in));
        }
        resends.finished = SequenceSet.read(in);
        return resends;
    }
}
