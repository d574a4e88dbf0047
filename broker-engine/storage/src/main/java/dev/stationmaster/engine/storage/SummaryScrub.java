package dev.stationmaster.engine.storage;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Verifies the summary of a sealed segment in steps, and rewrites a damaged one from the records.
final class SummaryScrub {
    private final Segment segment;
    private final SegmentSummary.@Nullable Footer footer;
    private final CRC32C subjects = new CRC32C();
    private long offset;
    private boolean damaged;

    SummaryScrub(Segment segment) {
        this.segment = segment;
        this.footer = SegmentSummary.readFooter(segment.file());
        this.offset = segment.recordsEnd();
        this.damaged = footer == null;
    }

    boolean isDone() {
        return damaged || footer == null || offset == footer.footerAt();
    }

    boolean isDamaged() {
        return damaged;
    }

    /// @param buffer a multiple of the page size long
    /// @return bytes read
    int step(byte[] buffer) {
        if (footer == null) {
            return 0;
        }
        boolean inSubjects = offset < footer.entriesAt();
        int size = (int) Math.min(buffer.length, (inSubjects ? footer.entriesAt() : footer.footerAt()) - offset);
        DirectFile.read(segment.file().path(), offset, buffer, size);
        offset += size;
        if (inSubjects) {
            subjects.update(buffer, 0, size);
            damaged = offset == footer.entriesAt() && (int) subjects.getValue() != footer.subjectsCrc();
            return size;
        }
        int checked = SegmentSummary.PAGE_SIZE - 4;
        for (int page = 0; page < size; page += SegmentSummary.PAGE_SIZE) {
            damaged |= ByteBuffer.wrap(buffer).getInt(page + checked) != FileHeader.crc(buffer, page, checked);
        }
        return size;
    }

    /// Reads the whole segment at once.
    ///
    /// @return false if records have to be repaired first; they are reported
    /// @throws StorageException if the records cannot give the summary back
    boolean tryRewrite(RecordDamage damage) {
        AppendFile file = segment.file();
        SegmentScan scan =
                new SegmentScan(file, segment.recordsEnd()).run(segment.firstSequence(), segment.lastSequence());
        scan.forEachDamaged(record -> damage.report(record, false));
        long first = scan.damaged.first();
        if (first != 0 && !damage.isUnrecoverable(first)) {
            return false;
        }
        if (first != 0) {
            throw new StorageException(
                    "both the segment summary and the record of sequence " + first + " are damaged",
                    file.path(),
                    offset,
                    null);
        }
        AppendFile summary = new AppendFile(file.path(), segment.recordsEnd());
        try {
            SegmentSummary.append(summary, scan.index, scan.subjects);
            summary.flushWrites();
        } finally {
            summary.close();
        }
        if (summary.length() != file.length()) {
            throw new StorageException("the rebuilt segment summary has a different length", file.path(), offset, null);
        }
        new FlushTarget(file.path()).flush();
        file.release();
        return true;
    }
}
