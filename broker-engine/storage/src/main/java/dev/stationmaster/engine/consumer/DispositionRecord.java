package dev.stationmaster.engine.consumer;

import dev.stationmaster.engine.consumer.DispositionRanges.Entry;
import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.message.Disposition;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The latest disposition of each message that has left one consumer's backlog (architecture.md#dispositions). Only
/// the exceptions are kept: a settled message without one was acknowledged. Ranges include both ends, and may cover
/// sequences that the consumer's filter excludes. Replicated state; confined to the group loop.
public final class DispositionRecord {
    /// Beyond this many, the lowest range is forgotten, and with it the acknowledgements below it.
    public static final int RANGES_MAX = 2_048;

    /// The same for an MQTT session that has saved messages, because a node can have very many.
    private static final int SESSION_RANGES_MAX = 64;

    private static final int RANGE_HEAP_BYTES = 104;
    private static final List<Disposition> COUNTED = List.of(Disposition.values());
    private static final List<Disposition> DEAD_LETTER_ENDS = List.of(
            Disposition.RESENT,
            Disposition.REPUBLISHED,
            Disposition.DROPPED,
            Disposition.DEAD_LETTER_EXPIRED,
            Disposition.DISCARDED);

    private final DispositionRanges exceptions = new DispositionRanges();
    private final Map<Disposition, Long> counts = new EnumMap<>(Disposition.class);

    /// Below this sequence, a message without an exception is not known to be acknowledged.
    private long recordedFrom;

    /// Every message up to here has a disposition. It keeps that while a reset offers it again.
    private long disposedThrough;

    /// No exception lies above this sequence, which keeps most acknowledgements out of the map.
    private long exceptionsThrough;

    /// @param recordedFrom the first sequence that the consumer cannot have settled yet
    public DispositionRecord(long recordedFrom) {
        this.recordedFrom = recordedFrom;
    }

    /// For a consumer that has not settled anything.
    public static DispositionRecord startingAt(long sequence) {
        DispositionRecord record = new DispositionRecord(0);
        record.put(1, sequence - 1, Disposition.BEFORE_START);
        record.disposedThrough = Math.max(0, sequence - 1);
        return record;
    }

    /// For a message that is not in the backlog.
    public Disposition of(long sequence) {
        Disposition exception = exceptions.get(sequence);
        if (exception != null) {
            return exception;
        }
        return sequence < recordedFrom ? Disposition.NOT_RECORDED : Disposition.ACKNOWLEDGED;
    }

    /// @param isAhead whether the consumer would be offered the message, if it still existed
    Disposition of(long sequence, boolean isAhead) {
        Disposition recorded = of(sequence);
        boolean isUnknown = recorded == Disposition.ACKNOWLEDGED && isAhead && sequence > disposedThrough;
        return isUnknown ? Disposition.NOT_RECORDED : recorded;
    }

    /// How many messages were forwarded, discarded or saved, or how many dead letters had that end.
    public long count(Disposition disposition) {
        return counts.getOrDefault(disposition, 0L);
    }

    long gapBefore(long sequence) {
        Entry previous = exceptions.floor(sequence);
        return previous == null ? 1 : Math.min(sequence, previous.last() + 1);
    }

    public int ranges() {
        return exceptions.size();
    }

    long heapBytes() {
        return (long) RANGE_HEAP_BYTES * exceptions.size();
    }

    void onAcknowledged(long sequence) {
        if (sequence < recordedFrom) {
            put(sequence, sequence, Disposition.ACKNOWLEDGED);
        } else if (sequence <= exceptionsThrough) {
            exceptions.remove(sequence, sequence);
            trim();
        }
    }

    void onSettled(long sequence, Disposition disposition) {
        counts.merge(disposition, 1L, Long::sum);
        put(sequence, sequence, disposition);
    }

    /// Messages leave the backlog without being settled. Those that were settled before a reset offered them again keep
    /// their disposition.
    void onAbandoned(long first, long last, Disposition disposition) {
        if (first <= disposedThrough) {
            exceptions
                    .matching(first, Math.min(last, disposedThrough), Disposition.SKIPPED)
                    .forEach(part -> put(part.first(), part.last(), disposition));
        }
        long from = Math.max(first, disposedThrough + 1);
        if (disposition == Disposition.SKIPPED && from <= last) {
            // A reset does not skip what was removed ahead of the consumer.
            for (Entry removed : exceptions.matching(from, last, Disposition.REMOVED)) {
                put(from, removed.first() - 1, disposition);
                from = removed.last() + 1;
            }
        }
        put(from, last, disposition);
    }

    /// After a reset has abandoned the backlog up to this sequence.
    void onReset(long through) {
        disposedThrough = Math.max(disposedThrough, through);
    }

    /// Up to here, the current filter does not show which messages were offered: another filter or "last per subject"
    /// chose them.
    public void onSelectionUnknown(long through) {
        recordedFrom = Math.max(recordedFrom, through + 1);
    }

    /// The previous filter also chose among the messages that a reset has put ahead of the consumer again.
    public void onFilterChanged(long deliveredThrough) {
        onSelectionUnknown(Math.max(deliveredThrough, disposedThrough));
    }

    /// Records the end of the dead letters in the range. Repeating it changes nothing.
    ///
    /// @param end [Disposition#DEAD_LETTERED] for the undo of a drop
    /// @return how many messages it applied to
    long resolve(long first, long last, Disposition end) {
        boolean isUndo = end == Disposition.DEAD_LETTERED;
        if (!isUndo && !DEAD_LETTER_ENDS.contains(end)) {
            return 0;
        }
        if (!isUndo && end != Disposition.DROPPED) {
            // The undo of a drop may not have been recorded.
            resolve(first, last, Disposition.DEAD_LETTERED);
        }
        long messages = 0;
        for (Entry part : exceptions.matching(first, last, isUndo ? Disposition.DROPPED : Disposition.DEAD_LETTERED)) {
            put(part.first(), part.last(), end);
            messages += part.last() - part.first() + 1;
        }
        counts.merge(isUndo ? Disposition.DROPPED : end, isUndo ? -messages : messages, Long::sum);
        return messages;
    }

    private void put(long first, long last, Disposition disposition) {
        exceptions.put(first, last, disposition);
        exceptionsThrough = Math.max(exceptionsThrough, last);
        trim();
    }

    private void trim() {
        int max = count(Disposition.SAVED) > 0 ? SESSION_RANGES_MAX : RANGES_MAX;
        while (exceptions.size() > max) {
            recordedFrom = Math.max(recordedFrom, exceptions.removeFirst().last() + 1);
        }
    }

    void write(DataOutput out) throws IOException {
        Fields.writeCount(out, recordedFrom);
        Fields.writeCount(out, disposedThrough);
        Fields.writeCount(out, COUNTED.size());
        for (Disposition disposition : COUNTED) {
            Fields.writeCount(out, count(disposition));
        }
        DispositionRanges.write(out, exceptions.entries());
    }

    static DispositionRecord read(DataInput in) throws IOException {
        DispositionRecord record = new DispositionRecord(Fields.readCount(in));
        record.disposedThrough = Fields.readCount(in);
        for (Disposition disposition : COUNTED.subList(0, Fields.readSize(in, COUNTED.size()))) {
            record.counts.put(disposition, Fields.readCount(in));
        }
        for (Entry entry : DispositionRanges.read(in, RANGES_MAX)) {
            record.put(entry.first(), entry.last(), entry.disposition());
        }
        return record;
    }
}
