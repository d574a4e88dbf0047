package dev.stationmaster.engine.storage;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One pass over the files that a stream has when the pass begins, in steps between which the stream may change.
/// File headers and summaries are repaired here; damaged records go to the stream's [RecordDamage]. Confined to the
/// group loop.
public final class StreamScrub {
    /// Size of the buffer for [#step]. A step reads more only for one larger record, or to rewrite a summary.
    public static final int STEP_BYTES = 128 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(StreamScrub.class);
    private static final int STEP_SLOTS_MAX = 8192;

    /// What opening a file counts as, in bytes read.
    private static final int OPEN_COST = 4096;

    private final SegmentLog log;
    private final IdLog ids;
    private final Findings findings;
    private final RecordFormat format = new RecordFormat();
    private final long lastSequence;
    private final Deque<Long> idFiles;
    private long nextSequence = 1;
    private @Nullable Segment current;
    private @Nullable SummaryScrub summary;

    /// -1 while the header of the id file is not checked.
    private int idPosition = -1;

    /// Receives everything but damaged records.
    public interface Findings {
        /// A file header or a summary was rewritten.
        void onRepaired();

        void onDamagedIds(IdRepair.Run run);

        /// A summary stays damaged until records of its segment are repaired.
        void onPostponed(Path file);

        /// A file cannot be read, or cannot be repaired piece by piece.
        void onUnrepairable(StorageException cause);
    }

    public StreamScrub(SegmentLog log, IdLog ids, long lastSequence, Findings findings) {
        this.log = log;
        this.ids = ids;
        this.findings = findings;
        this.lastSequence = lastSequence;
        this.idFiles = new ArrayDeque<>(ids.files());
    }

    public boolean isDone() {
        return nextSequence > lastSequence && idFiles.isEmpty();
    }

    /// @return the cost of the step, in bytes read
    public long step(byte[] buffer) {
        return OPEN_COST + (nextSequence <= lastSequence ? stepSegments(buffer) : stepIds(buffer));
    }

    private long stepSegments(byte[] buffer) {
        Segment segment = log.segmentAtOrAfter(nextSequence);
        if (segment == null) {
            nextSequence = lastSequence + 1;
            return 0;
        }
        long cost;
        try {
            cost = step(segment, buffer);
        } catch (DamagedRecordException _) {
            // The index was rebuilt and the damage is reported; the next step uses the new index.
            cost = segment.recordsEnd();
        } catch (StorageException e) {
            findings.onUnrepairable(e);
            nextSequence = segment.lastSequence() + 1;
            segment.file().close();
            return segment.recordsEnd();
        }
        if (segment.isSealed() && nextSequence > segment.lastSequence()) {
            segment.release();
        }
        return cost;
    }

    private long step(Segment segment, byte[] buffer) {
        if (segment != current) {
            current = segment;
            verifyHeader(segment.file().path(), FileHeader.SEGMENT, segment.number());
            summary = segment.isSealed() ? new SummaryScrub(segment) : null;
            return 0;
        }
        SummaryScrub open = summary;
        if (open == null) {
            return verifyRecords(segment, buffer);
        }
        if (!open.isDone()) {
            return open.step(buffer);
        }
        summary = null;
        if (!open.isDamaged()) {
            return 0;
        }
        if (open.tryRewrite(log.damage())) {
            LOG.warn("Rewrote the damaged summary of segment {}", segment.file().path());
            findings.onRepaired();
        } else {
            findings.onPostponed(segment.file().path());
        }
        return segment.recordsEnd();
    }

    private long verifyRecords(Segment segment, byte[] buffer) {
        int first = segment.slot(Math.max(nextSequence, segment.firstSequence()));
        int limit = Math.min(segment.slot(segment.lastSequence()) + 1, first + STEP_SLOTS_MAX);
        long start = segment.offset(first);
        int size = segment.recordLength(first);
        int end = first + 1;
        while (end < limit && size + segment.recordLength(end) <= buffer.length) {
            size += segment.recordLength(end++);
        }
        byte[] bytes = size <= buffer.length ? buffer : new byte[size];
        DirectFile.read(segment.file().path(), start, bytes, size);
        for (int slot = first; slot < end; slot++) {
            long sequence = segment.firstSequence() + slot;
            int entry = segment.entry(slot);
            int at = (int) (SegmentIndex.offset(entry) - start);
            boolean intact = SegmentIndex.isAbsent(entry)
                    || (format.isWhole(bytes, at, segment.recordLength(slot))
                            && RecordFormat.sequence(bytes, at) == sequence);
            if (!intact) {
                onDamaged(segment, sequence, start + at);
            }
        }
        nextSequence = segment.firstSequence() + end;
        return size;
    }

    private void onDamaged(Segment segment, long sequence, long offset) {
        Path file = segment.file().path();
        if (!segment.file().isBuffered(offset)) {
            log.damage().report(new DamagedRecordException(sequence, file, offset), false);
        } else if (new RecordRepair(log).verify(sequence, false) == 0) {
            LOG.warn("Rewrote the damaged record of sequence {} in {} from memory", sequence, file);
            findings.onRepaired();
        }
    }

    private long stepIds(byte[] buffer) {
        long file = idFiles.getFirst();
        int left = ids.files().contains(file) ? ids.entries(file) - Math.max(0, idPosition) : 0;
        IdRepair.Run run = new IdRepair.Run(file, Math.max(0, idPosition), Math.min(left, IdRepair.RUN_ENTRIES_MAX));
        try {
            if (left > 0) {
                if (idPosition < 0) {
                    verifyHeader(ids.find(file).path(), FileHeader.IDS, file);
                }
                new IdRepair(ids).verify(run, buffer, findings::onDamagedIds);
            }
        } catch (StorageException e) {
            findings.onUnrepairable(e);
            left = 0;
        }
        idPosition = run.position() + run.entries();
        if (left <= run.entries()) {
            idFiles.removeFirst();
            idPosition = -1;
        }
        return run.bytes();
    }

    private void verifyHeader(Path file, int kind, long number) {
        byte[] expected = FileHeader.of(kind, log.damage().streamId(), number);
        if (!Arrays.equals(DirectFile.read(file, 0, FileHeader.SIZE), expected)) {
            FileHeader.rewrite(file, expected);
            findings.onRepaired();
        }
    }
}
