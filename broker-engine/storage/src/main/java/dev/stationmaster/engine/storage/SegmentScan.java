package dev.stationmaster.engine.storage;

import dev.stationmaster.engine.sequence.SequenceSet;
import java.util.function.Consumer;

/// Reads all records of a segment from its first byte to make its index again.
///
/// A damaged record keeps its place, with the subject that its bytes show. Where its head is damaged, its end is where
/// the next sequence begins; damage that hides more than one record ends the scan with an
/// [UnreadableSegmentException].
final class SegmentScan {
    /// Indexed for a record whose subject cannot be located.
    private static final String UNKNOWN_SUBJECT = "_DAMAGED";

    private final AppendFile file;
    private final long recordsEnd;
    private final RecordFormat format = new RecordFormat();
    private final ReadWindow window = new ReadWindow();

    final MemoryIndex index = new MemoryIndex();
    final MemorySubjects subjects = new MemorySubjects();
    final SequenceSet damaged = new SequenceSet();
    private long firstSequence;

    SegmentScan(AppendFile file, long recordsEnd) {
        this.file = file;
        this.recordsEnd = recordsEnd;
    }

    /// Scans; the index then has exactly the slots of `firstSequence` to `lastSequence`.
    SegmentScan run(long firstSequence, long lastSequence) {
        this.firstSequence = firstSequence;
        long next = firstSequence;
        for (long offset = FileHeader.SIZE; offset < recordsEnd; ) {
            int at = window.at(file, offset, head(offset), offset, recordsEnd);
            long sequence = RecordFormat.sequence(window.bytes(), at);
            int length = RecordFormat.length(window.bytes(), at);
            if (!format.isHead(window.bytes(), at)) {
                sequence = next;
                length = (int) (endOfDamaged(offset, sequence, lastSequence) - offset);
            }
            if (sequence < next || sequence > lastSequence || offset + length > recordsEnd) {
                throw damagedHead(offset);
            }
            at = window.at(file, offset, length, offset + length, recordsEnd);
            if (!format.isWhole(window.bytes(), at, length)) {
                damaged.add(sequence);
            }
            for (; next < sequence; next++) {
                index.add(SegmentIndex.entry(offset, true, false), 0);
            }
            add(at, offset, length, (int) (sequence - firstSequence));
            next = sequence + 1;
            offset += length;
        }
        for (; next <= lastSequence; next++) {
            index.add(SegmentIndex.entry(recordsEnd, true, false), 0);
        }
        return this;
    }

    void forEachDamaged(Consumer<DamagedRecordException> action) {
        damaged.forEach(sequence -> action.accept(new DamagedRecordException(
                sequence, file.path(), SegmentIndex.offset(index.entry((int) (sequence - firstSequence))))));
    }

    private long endOfDamaged(long offset, long sequence, long lastSequence) {
        if (sequence == lastSequence) {
            return recordsEnd;
        }
        for (long end = offset + RecordFormat.OVERHEAD; end + RecordFormat.OVERHEAD <= recordsEnd; end++) {
            int at = window.at(file, end, RecordFormat.HEAD, end + 1, recordsEnd);
            if (RecordFormat.sequence(window.bytes(), at) == sequence + 1 && format.isHead(window.bytes(), at)) {
                return end;
            }
        }
        throw damagedHead(offset);
    }

    private StorageException damagedHead(long offset) {
        return new UnreadableSegmentException("a record header is damaged", file.path(), offset);
    }

    private int head(long offset) {
        if (recordsEnd - offset < RecordFormat.OVERHEAD) {
            throw new UnreadableSegmentException("the last record is truncated", file.path(), offset);
        }
        return RecordFormat.HEAD;
    }

    private void add(int at, long offset, int length, int slot) {
        int subjectEnd = RecordFormat.headersAt(window.bytes(), at);
        MemorySubjects.Name subject = subjectEnd + 4 <= length
                ? subjects.name(window.bytes(), at + RecordFormat.HEAD, at + subjectEnd)
                : subjects.name(UNKNOWN_SUBJECT);
        subjects.onRecord(subject, slot);
        index.add(SegmentIndex.entry(offset, false, RecordFormat.hasHeaders(window.bytes(), at)), subject.number);
    }
}
