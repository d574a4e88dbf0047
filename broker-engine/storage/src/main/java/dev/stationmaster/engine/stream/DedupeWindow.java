package dev.stationmaster.engine.stream;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;

/// Which message ids were stored within the window, found by a fingerprint of 32 bits that points into the id files.
///
/// ```
///  slots of one file's table:   | fingerprint:32 | position + 1:32 |     0: free
///
///  oldest ── file 7 ── file 8 ── file 9 ── newest       each holds an eighth of the window
/// ```
///
/// A fingerprint that fits is checked against the whole 128-bit hash in the file, so the table costs 16 to 32 bytes an
/// id on the heap. Ids leave one by one as group time passes (each is looked at with its own time), and their table and
/// file go when the last of them has left. A full window refuses new ids; it never forgets one early.
final class DedupeWindow {
    /// Ids that one stream remembers at most.
    static final int IDS_MAX = 4_000_000;

    private static final int FILES = 8;
    private static final long FILE_NANOS_MIN = 1_000_000_000L;

    private static final class Table {
        final long file;
        final long firstSequence;
        final long firstTime;
        long lastSequence;
        long lastTime;
        int size;
        long[] slots = new long[64];

        Table(long file, long firstSequence, long firstTime) {
            this.firstSequence = firstSequence;
            this.file = file;
            this.firstTime = firstTime;
            this.lastTime = firstTime;
        }

        void add(long hashHigh, long sequence, long timeNanos) {
            if (size >= slots.length / 2) {
                grow();
            }
            put(slots, fingerprint(hashHigh), size + 1);
            size++;
            lastSequence = sequence;
            lastTime = timeNanos;
        }

        private void grow() {
            long[] wider = new long[slots.length * 2];
            for (long slot : slots) {
                if (slot != 0) {
                    put(wider, (int) (slot >>> 32), (int) slot);
                }
            }
            slots = wider;
        }

        private static void put(long[] slots, int fingerprint, int position) {
            int mask = slots.length - 1;
            int at = fingerprint & mask;
            while (slots[at] != 0) {
                at = (at + 1) & mask;
            }
            slots[at] = ((long) fingerprint << 32) | position;
        }

        static int fingerprint(long hashHigh) {
            return (int) (hashHigh >>> 32);
        }
    }

    private final MessageIds ids;
    private final int idsMax;
    private final CorrectedTimes times;
    private final Deque<Table> tables = new ArrayDeque<>();
    private int size;

    DedupeWindow(MessageIds ids, int idsMax, CorrectedTimes times) {
        this.times = times;
        this.ids = ids;
        this.idsMax = idsMax;
    }

    int size() {
        return size;
    }

    long heapBytes() {
        long bytes = 0;
        for (Table table : tables) {
            bytes += 8L * table.slots.length;
        }
        return bytes;
    }

    /// The lowest sequence with an ID, [Long#MAX_VALUE] for none.
    long firstSequence() {
        return tables.isEmpty() ? Long.MAX_VALUE : tables.getFirst().firstSequence;
    }

    private long lastTimeOf(Table table) {
        return times.timeOf(table.lastSequence, table.lastTime);
    }

    boolean isFull() {
        return size >= idsMax;
    }

    boolean hasRoomFor(int ids) {
        return ids <= idsMax - size;
    }

    /// Sequence of the message that was stored with this id less than `windowNanos` before `timeNanos`, 0 for none.
    long find(long hashHigh, long hashLow, long timeNanos, long windowNanos) {
        for (Iterator<Table> newestFirst = tables.descendingIterator(); newestFirst.hasNext(); ) {
            Table table = newestFirst.next();
            if (timeNanos - lastTimeOf(table) >= windowNanos) {
                return 0;
            }
            long sequence = find(table, hashHigh, hashLow, timeNanos - windowNanos);
            if (sequence != 0) {
                return sequence;
            }
        }
        return 0;
    }

    private long find(Table table, long hashHigh, long hashLow, long afterTime) {
        int mask = table.slots.length - 1;
        int fingerprint = Table.fingerprint(hashHigh);
        for (int at = fingerprint & mask; table.slots[at] != 0; at = (at + 1) & mask) {
            long slot = table.slots[at];
            if ((int) (slot >>> 32) == fingerprint) {
                MessageIds.Entry entry = ids.read(table.file, (int) slot - 1);
                if (entry.hashHigh() == hashHigh
                        && entry.hashLow() == hashLow
                        && times.timeOf(entry.sequence(), entry.timeNanos()) > afterTime) {
                    return entry.sequence();
                }
            }
        }
        return 0;
    }

    void add(long hashHigh, long hashLow, long sequence, long timeNanos, long windowNanos) {
        Table newest = tables.peekLast();
        if (newest == null
                || timeNanos - times.timeOf(newest.firstSequence, newest.firstTime)
                        >= Math.max(windowNanos / FILES, FILE_NANOS_MIN)) {
            newest = new Table(ids.startFile(), sequence, timeNanos);
            tables.add(newest);
        }
        ids.append(hashHigh, hashLow, sequence, timeNanos);
        newest.add(hashHigh, sequence, timeNanos);
        size++;
    }

    /// Takes up an id that a file holds already; files oldest first, each in order.
    void restore(long file, MessageIds.Entry entry) {
        Table newest = tables.peekLast();
        if (newest == null || newest.file != file) {
            newest = new Table(file, entry.sequence(), entry.timeNanos());
            tables.add(newest);
        }
        newest.add(entry.hashHigh(), entry.sequence(), entry.timeNanos());
        size++;
    }

    /// Drops files of which every id has left the window.
    void expire(long timeNanos, long windowNanos) {
        for (Table oldest = tables.peek();
                oldest != null && timeNanos - lastTimeOf(oldest) >= windowNanos;
                oldest = tables.peek()) {
            tables.remove();
            size -= oldest.size;
            Arrays.fill(oldest.slots, 0);
            ids.dropFile(oldest.file);
        }
    }

    /// When the next file can be dropped; [Long#MAX_VALUE] for never.
    long nextDueNanos(long windowNanos) {
        Table oldest = tables.peek();
        return oldest == null ? Long.MAX_VALUE : lastTimeOf(oldest) + Math.min(windowNanos, Long.MAX_VALUE / 2);
    }
}
