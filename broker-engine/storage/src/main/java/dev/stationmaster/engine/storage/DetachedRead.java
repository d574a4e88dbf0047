package dev.stationmaster.engine.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A read of records that is prepared on the group loop and runs once on another thread. It shares nothing that
/// changes with its segment, which may grow, be replaced or be deleted meanwhile.
final class DetachedRead implements Supplier<List<RecordHead>> {
    private static final Logger LOG = LoggerFactory.getLogger(DetachedRead.class);

    private final AppendFile file;
    private final IntUnaryOperator entries;
    private final long firstSequence;
    private final long lastSequence;
    private final long recordsEnd;
    private final long[] sequences;
    private final int payloadBytesMax;
    private final int bytesMax;
    private final RecordFormat format = new RecordFormat();
    private final ReadWindow window = new ReadWindow();
    private final HeadReader heads = new HeadReader(window, format);

    DetachedRead(Segment segment, long[] sequences, int payloadBytesMax, int bytesMax) {
        this.file = segment.file().readOnlyCopy();
        this.entries = segment.entriesFor(file);
        this.firstSequence = segment.firstSequence();
        this.lastSequence = segment.lastSequence();
        this.recordsEnd = segment.recordsEnd();
        this.sequences = sequences;
        this.payloadBytesMax = payloadBytesMax;
        this.bytesMax = bytesMax;
    }

    /// The records in the order of the request. Small ones are whole, however little of their payload was requested.
    ///
    /// The list ends before the first record that cannot be read. Nothing is reported here: the [SegmentLog] does
    /// that when it is asked for that record.
    @Override
    public List<RecordHead> get() {
        List<RecordHead> records = new ArrayList<>();
        try {
            try {
                collect(records);
            } finally {
                file.close();
            }
        } catch (RuntimeException e) {
            LOG.debug("A background read of {} ended after {} records", file.path(), records.size(), e);
        }
        return records;
    }

    private void collect(List<RecordHead> records) {
        long bytes = 0;
        for (int i = 0; i < sequences.length && bytes < bytesMax; i++) {
            RecordHead head = read(sequences[i]);
            if (head == null) {
                return;
            }
            records.add(head);
            bytes += head.heapBytes();
        }
    }

    private @Nullable RecordHead read(long sequence) {
        if (sequence < firstSequence || sequence > lastSequence) {
            return null;
        }
        int slot = (int) (sequence - firstSequence);
        int entry = entries.applyAsInt(slot);
        long offset = SegmentIndex.offset(entry);
        long end = sequence == lastSequence ? recordsEnd : SegmentIndex.offset(entries.applyAsInt(slot + 1));
        long limit = Math.min(recordsEnd, file.length());
        if (SegmentIndex.isAbsent(entry) || end > limit) {
            return null;
        }
        int length = (int) (end - offset);
        RecordHead head = heads.read(new HeadReader.Place(file, offset, length, limit), sequence, payloadBytesMax);
        if (head != null) {
            return head;
        }
        int at = window.at(file, offset, length, end, limit);
        SegmentRecord whole = format.get(window.bytes(), at, length, sequence, file.path(), offset);
        return new RecordHead(whole, whole.payload().length);
    }
}
