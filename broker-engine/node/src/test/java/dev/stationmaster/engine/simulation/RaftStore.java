package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.replication.LogReplica.Position;
import dev.stationmaster.engine.replication.Payloads;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// The part of a [SimulatedLog] that outlives its process. Term and vote are durable at once, entries after [#flush].
final class RaftStore {
    long term;
    int votedFor;

    private final List<Entry> entries = new ArrayList<>();
    private Position base = Position.NONE;
    private long flushedIndex = -1;

    /// @param header null for the empty entry that begins a term
    record Entry(long term, byte[] header, Payloads payload) {}

    /// The position before the first entry.
    Position base() {
        return base;
    }

    long lastIndex() {
        return base.index() + entries.size();
    }

    long flushedIndex() {
        return flushedIndex;
    }

    Entry get(long index) {
        return entries.get(slot(index));
    }

    /// @return -1 for an index that is neither in the log nor its base
    long termAt(long index) {
        if (index < base.index() || index > lastIndex()) {
            return -1;
        }
        return index == base.index() ? base.term() : get(index).term();
    }

    List<Entry> from(long index, int countMax) {
        return List.copyOf(entries.subList(slot(index), Math.min(entries.size(), slot(index) + countMax)));
    }

    void append(Entry entry) {
        entries.add(entry);
    }

    void flush() {
        flushedIndex = lastIndex();
    }

    void truncateFrom(long index) {
        entries.subList(slot(index), entries.size()).clear();
        flushedIndex = Math.min(flushedIndex, lastIndex());
    }

    void forgetUpTo(long index) {
        if (index > base.index()) {
            Position next = new Position(termAt(index), index);
            entries.subList(0, slot(index) + 1).clear();
            base = next;
            flushedIndex = Math.max(flushedIndex, index);
        }
    }

    /// Starts the log at a checkpoint that it does not contain.
    void continueFrom(Position checkpoint) {
        if (termAt(checkpoint.index()) != checkpoint.term()) {
            entries.clear();
            base = checkpoint;
            flushedIndex = checkpoint.index();
        }
    }

    /// @return whether entries were lost
    boolean losePower(RandomGenerator random) {
        long last = lastIndex();
        truncateFrom(random.nextLong(flushedIndex, last + 1) + 1);
        return lastIndex() < last;
    }

    private int slot(long index) {
        return (int) (index - base.index() - 1);
    }
}
