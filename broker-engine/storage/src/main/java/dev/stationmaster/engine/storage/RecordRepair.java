package dev.stationmaster.engine.storage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Verifies, exports and rewrites single records of a [SegmentLog]. A record's bytes are the same on every replica,
/// wherever it lies in the files. Confined to the group loop.
public final class RecordRepair {
    private final SegmentLog log;
    private final RecordDamage damage;
    private final RecordFormat format = new RecordFormat();

    /// A record as this replica has it.
    ///
    /// @param bytes the whole record if it is intact; else its head if that is intact; else empty
    public record Copy(long sequence, boolean intact, byte[] bytes) {}

    /// @param records how many were rewritten
    /// @param indexIsWrong whether the index had taken a wrong subject or header flag from the damaged bytes
    public record Rewritten(int records, boolean indexIsWrong) {}

    private record Location(Segment segment, int slot, long offset, int length) {
        Path path() {
            return segment.file().path();
        }
    }

    public RecordRepair(SegmentLog log) {
        this.log = log;
        this.damage = log.damage();
    }

    public RecordDamage damage() {
        return damage;
    }

    /// Checks the record on disk. A damaged one becomes pending unless the write buffer still has it; one that is
    /// intact or gone is no longer pending.
    ///
    /// @param blocks whether no entry may be applied while it is damaged
    /// @return the length of a damaged record, else 0
    public int verify(long sequence, boolean blocks) {
        Location at = locate(sequence);
        if (at != null && !isIntact(DirectFile.read(at.path(), at.offset(), at.length()), sequence)) {
            byte[] buffered = at.segment().file().isBuffered(at.offset()) ? read(at) : SegmentRecord.NOTHING;
            if (!isIntact(buffered, sequence)) {
                damage.report(new DamagedRecordException(sequence, at.path(), at.offset()), blocks);
                return at.length();
            }
            DirectFile.overwriteDurably(at.path(), at.offset(), buffered);
        }
        if (damage.isPending(sequence)) {
            log.discardReadWindows();
            damage.resolve(sequence);
        }
        return 0;
    }

    /// The record for another replica, null if there is none. Damage that shows is reported.
    public @Nullable Copy export(long sequence) {
        Location at = locate(sequence);
        if (at == null) {
            return null;
        }
        byte[] bytes = read(at);
        if (isIntact(bytes, sequence)) {
            return new Copy(sequence, true, bytes);
        }
        damage.report(new DamagedRecordException(sequence, at.path(), at.offset()), false);
        boolean hasHead = isHead(bytes, sequence, at.length());
        return new Copy(sequence, false, Arrays.copyOf(bytes, hasHead ? RecordFormat.HEAD : 0));
    }

    /// Overwrites pending records with other replicas' copies and fsyncs. A copy that fails validation is ignored. Of a
    /// damaged copy the head is taken, so that all replicas know the same time of a lost message.
    public Rewritten rewrite(List<Copy> copies) {
        Set<Path> files = new LinkedHashSet<>();
        List<Long> repaired = new ArrayList<>();
        boolean indexIsWrong = false;
        for (Copy copy : copies) {
            long sequence = copy.sequence();
            Location at = damage.isPending(sequence) ? locate(sequence) : null;
            if (at == null || !isHead(copy.bytes(), sequence, at.length())) {
                continue;
            }
            if (isIntact(copy.bytes(), sequence)) {
                indexIsWrong |= !matchesIndex(copy.bytes(), at);
                repaired.add(sequence);
            } else if (copy.bytes().length != RecordFormat.HEAD
                    || Arrays.equals(copy.bytes(), DirectFile.read(at.path(), at.offset(), RecordFormat.HEAD))) {
                continue;
            }
            DirectFile.overwrite(at.path(), at.offset(), copy.bytes());
            files.add(at.path());
        }
        log.discardReadWindows();
        files.forEach(file -> new FlushTarget(file).flush());
        repaired.forEach(damage::resolve);
        return new Rewritten(repaired.size(), indexIsWrong);
    }

    private boolean matchesIndex(byte[] record, Location at) {
        boolean hasHeaders = (at.segment().entry(at.slot()) & SegmentIndex.HEADERS) != 0;
        return hasHeaders == RecordFormat.hasHeaders(record, 0)
                && log.subjectOf(RecordFormat.sequence(record, 0)).equals(RecordFormat.subject(record, 0));
    }

    private boolean isIntact(byte[] bytes, long sequence) {
        return isHead(bytes, sequence, bytes.length) && format.isWhole(bytes, 0, bytes.length);
    }

    private boolean isHead(byte[] bytes, long sequence, int length) {
        return bytes.length >= RecordFormat.HEAD
                && format.isHead(bytes, 0)
                && RecordFormat.sequence(bytes, 0) == sequence
                && RecordFormat.length(bytes, 0) == length;
    }

    private static byte[] read(Location at) {
        byte[] bytes = new byte[at.length()];
        at.segment().file().read(at.offset(), bytes, bytes.length);
        return bytes;
    }

    private @Nullable Location locate(long sequence) {
        Segment segment = log.segmentOf(sequence);
        if (segment == null) {
            return null;
        }
        int slot = segment.slot(sequence);
        return SegmentIndex.isAbsent(segment.entry(slot))
                ? null
                : new Location(segment, slot, segment.offset(slot), segment.recordLength(slot));
    }
}
