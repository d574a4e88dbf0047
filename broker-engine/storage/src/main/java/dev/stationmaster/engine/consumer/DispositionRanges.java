package dev.stationmaster.engine.consumer;

import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.message.Disposition;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A map from sequences to dispositions, as disjoint ranges in which equal neighbors are merged. Ranges include both
/// ends. Not thread-safe.
public final class DispositionRanges {
    public record Entry(long first, long last, Disposition disposition) {}

    private final TreeMap<Long, Entry> byFirst = new TreeMap<>();

    public int size() {
        return byFirst.size();
    }

    public boolean isEmpty() {
        return byFirst.isEmpty();
    }

    @Nullable
    Disposition get(long sequence) {
        Entry entry = floor(sequence);
        return entry == null || entry.last() < sequence ? null : entry.disposition();
    }

    /// Replaces what the range had.
    public void put(long first, long last, Disposition disposition) {
        if (first > last) {
            return;
        }
        remove(first, last);
        Entry before = floor(first - 1);
        Entry after = byFirst.get(last + 1);
        boolean joinsBefore = before != null && before.last() == first - 1 && before.disposition() == disposition;
        boolean joinsAfter = after != null && after.disposition() == disposition;
        if (joinsAfter) {
            byFirst.remove(last + 1);
        }
        insert(
                before != null && joinsBefore ? before.first() : first,
                after != null && joinsAfter ? after.last() : last,
                disposition);
    }

    void remove(long first, long last) {
        for (Entry entry = floor(last); entry != null && entry.last() >= first; entry = floor(last)) {
            byFirst.remove(entry.first());
            insert(entry.first(), first - 1, entry.disposition());
            insert(last + 1, entry.last(), entry.disposition());
        }
    }

    /// The parts of the range that have this disposition, ascending.
    List<Entry> matching(long first, long last, Disposition disposition) {
        List<Entry> parts = new ArrayList<>(0);
        for (Entry entry = floor(last); entry != null && entry.last() >= first; entry = floor(entry.first() - 1)) {
            if (entry.disposition() == disposition && first <= last) {
                parts.add(new Entry(Math.max(first, entry.first()), Math.min(last, entry.last()), disposition));
            }
        }
        return parts.reversed();
    }

    /// Removes and returns the lowest range; there must be one.
    public Entry removeFirst() {
        return byFirst.pollFirstEntry().getValue();
    }

    List<Entry> entries() {
        return List.copyOf(byFirst.values());
    }

    @Nullable
    Entry floor(long sequence) {
        Map.Entry<Long, Entry> found = byFirst.floorEntry(sequence);
        return found == null ? null : found.getValue();
    }

    private void insert(long first, long last, Disposition disposition) {
        if (first <= last) {
            byFirst.put(first, new Entry(first, last, disposition));
        }
    }

    /// @param entries ascending
    static void write(DataOutput out, List<Entry> entries) throws IOException {
        Fields.writeCount(out, entries.size());
        long previous = 0;
        for (Entry entry : entries) {
            Fields.writeCount(out, entry.first() - previous);
            Fields.writeCount(out, entry.last() - entry.first());
            Fields.writeEnum(out, entry.disposition());
            previous = entry.last();
        }
    }

    static List<Entry> read(DataInput in, int entriesMax) throws IOException {
        List<Entry> entries = new ArrayList<>();
        long previous = 0;
        for (int left = Fields.readSize(in, entriesMax); left > 0; left--) {
            long first = previous + Fields.readCount(in);
            previous = first + Fields.readCount(in);
            entries.add(new Entry(first, previous, Fields.readEnum(in, Disposition.class)));
        }
        return entries;
    }
}
