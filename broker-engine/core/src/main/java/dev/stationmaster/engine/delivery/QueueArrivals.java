package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.sequence.SequenceSet;
import java.util.List;
import java.util.function.LongConsumer;

/// The stored messages that a queue's leader has yet to look at, in order: first those that were pending when it took
/// over, then those above the delivered mark. Confined to the group loop.
final class QueueArrivals {
    private final PartitionView partition;
    private final List<String> selection;
    private final SequenceSet pending;

    /// Above `seenThrough`, but dealt with already.
    private final SequenceSet taken;

    private long seenThrough;

    /// The result of the last search, while it is valid.
    private long found;

    QueueArrivals(
            PartitionView partition,
            List<String> selection,
            SequenceSet pending,
            long deliveredMark,
            SequenceSet settled) {
        this.partition = partition;
        this.selection = selection;
        this.pending = pending;
        this.seenThrough = deliveredMark;
        this.taken = settled;
    }

    /// 0 for none. It remains the next one until it is [taken][#take].
    long next() {
        while (!pending.isEmpty()) {
            long first = pending.first();
            if (partition.has(first)) {
                return first;
            }
            pending.remove(first);
        }
        if (found > seenThrough && partition.has(found)) {
            return found;
        }
        while (seenThrough < partition.lastSequence()) {
            found = partition.next(seenThrough + 1, selection);
            if (found != 0 && !taken.contains(found)) {
                return found;
            }
            seenThrough = found == 0 ? partition.lastSequence() : found;
            taken.removeBelow(seenThrough + 1);
        }
        return 0;
    }

    /// @return whether the message was still to be looked at
    boolean take(long sequence) {
        if (sequence <= seenThrough) {
            return pending.remove(sequence);
        }
        if (sequence == found) {
            seenThrough = sequence;
            return true;
        }
        return taken.add(sequence);
    }

    boolean contains(long sequence) {
        return sequence <= seenThrough ? pending.contains(sequence) : !taken.contains(sequence);
    }

    long count() {
        if (seenThrough >= partition.lastSequence()) {
            return pending.count();
        }
        long count = pending.count() + partition.count(seenThrough + 1, selection);
        for (long at = taken.next(seenThrough + 1); at != 0; at = taken.next(at + 1)) {
            count -= partition.has(at) ? 1 : 0;
        }
        return count;
    }

    /// At least [#count], without looking at the stream.
    long estimate() {
        return pending.count() + Math.max(0, partition.lastSequence() - seenThrough);
    }

    void forEachPending(LongConsumer action) {
        pending.forEach(action);
    }

    /// How many of those that were pending at the takeover are left.
    long pendingCount() {
        return pending.count();
    }
}
