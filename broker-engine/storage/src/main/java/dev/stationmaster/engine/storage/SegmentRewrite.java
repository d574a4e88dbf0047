package dev.stationmaster.engine.storage;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Copies the live records of adjacent segments into new, sealed ones, a bounded amount at a time.
///
/// ```
///  sources   | 1 . . 4 . . | . 8 . . . . . . . . . . . 20000 . |
///  outputs   | 1 4 8 |                               | 20000 |
/// ```
///
/// An output begins and ends with a record, like any segment, and a long gap starts the next one, because the index
/// takes space for every sequence. The stream keeps changing meanwhile: removals of copied messages are applied to the
/// outputs, and a growing source is followed to its end. Confined to the group loop.
final class SegmentRewrite {
    /// Sequences between two records of an output.
    static final int GAP_MAX = 8192;

    private static final int SLOTS_MAX = 1 << 22;

    /// What a record costs of a step's budget besides its bytes, and what a new file costs.
    private static final int RECORD_COST = 256;

    private static final int FILE_COST = 64 * 1024;

    private final SegmentLog log;
    private final List<Segment> sources;
    private final LongFunction<Segment> newOutput;
    private final List<Segment> outputs = new ArrayList<>();
    private final Set<Segment> erasedOutputs = new HashSet<>();
    private final RecordFormat format = new RecordFormat();

    /// Live messages below it are copied.
    private long cursor;

    /// @param newOutput creates a segment that starts at a sequence
    SegmentRewrite(SegmentLog log, List<Segment> sources, LongFunction<Segment> newOutput) {
        this.log = log;
        this.sources = List.copyOf(sources);
        this.newOutput = newOutput;
        this.cursor = sources.getFirst().firstSequence();
    }

    List<Segment> sources() {
        return sources;
    }

    /// Copies about `budgetBytes`. A record is verified as it is read, so damage never gets a new checksum.
    ///
    /// @return whether all are copied; [#finish] must then follow before the log changes
    /// @throws StorageException when a record is damaged or a file fails
    boolean copy(LiveMessages live, int budgetBytes) {
        for (long spent = 0; spent < budgetBytes; ) {
            long sequence = live.next(cursor);
            if (sequence == 0 || sequence > sources.getLast().lastSequence()) {
                return true;
            }
            SegmentRecord record = log.read(sequence);
            if (record == null) {
                throw new IllegalStateException("message " + sequence + " has no record");
            }
            if (!fitsLastOutput(sequence)) {
                sealLastOutput();
                outputs.add(newOutput.apply(sequence));
                spent += FILE_COST;
            }
            Segment output = outputs.getLast();
            spent += RECORD_COST + record.headers().length + record.payload().length;
            spent += Integer.BYTES * (sequence - output.lastSequence());
            output.append(
                    format,
                    sequence,
                    record.timeNanos(),
                    record.subject(),
                    record.headers(),
                    record.payload(),
                    live.accountedBytes(sequence));
            cursor = sequence + 1;
        }
        return false;
    }

    private boolean fitsLastOutput(long sequence) {
        if (outputs.isEmpty()) {
            return false;
        }
        Segment last = outputs.getLast();
        return sequence - last.lastSequence() <= GAP_MAX
                && sequence - last.firstSequence() < SLOTS_MAX
                && !last.hasSubjectsMax();
    }

    private void sealLastOutput() {
        if (!outputs.isEmpty()) {
            outputs.getLast().seal();
        }
    }

    /// Returns the sealed segments that replace the sources; none if no message is left.
    List<Segment> finish() {
        sealLastOutput();
        List<Long> copied = totals(outputs);
        if (!copied.equals(totals(sources))) {
            throw new IllegalStateException(
                    "the copy has " + copied + " messages and bytes; the segments have " + totals(sources));
        }
        outputs.stream().filter(output -> output.live() == 0).forEach(Segment::delete);
        return outputs.stream().filter(output -> output.live() > 0).toList();
    }

    private static List<Long> totals(List<Segment> segments) {
        return List.of(
                segments.stream().mapToLong(Segment::live).sum(),
                segments.stream().mapToLong(Segment::liveBytes).sum());
    }

    /// Deletes what was written.
    void abandon() {
        outputs.forEach(Segment::delete);
    }

    void onRemoved(long sequence, long accounted) {
        Segment output = outputOf(sequence);
        if (output != null) {
            output.onRemoved(1, accounted);
        }
    }

    /// The oldest messages of the sources were removed. Those that exceed the outputs were not copied yet.
    void onOldestRemoved(long messages, long accounted) {
        long messagesLeft = messages;
        long bytesLeft = accounted;
        for (Segment output : outputs) {
            long taken = Math.min(messagesLeft, output.live());
            long takenBytes = Math.min(bytesLeft, output.liveBytes());
            output.onRemoved(taken, takenBytes);
            messagesLeft -= taken;
            bytesLeft -= takenBytes;
        }
    }

    void onErased(long sequence) {
        Segment output = outputOf(sequence);
        if (output != null) {
            erasedOutputs.add(output);
        }
    }

    /// Whether a message was erased after it had been copied to this output.
    boolean hasErased(Segment output) {
        return erasedOutputs.contains(output);
    }

    private @Nullable Segment outputOf(long sequence) {
        for (Segment output : outputs) {
            if (output.holds(sequence)) {
                return output;
            }
        }
        return null;
    }
}
