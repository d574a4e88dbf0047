package dev.stationmaster.engine.storage;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Verifies, exports and rewrites entries of an [IdLog]. Its files have the same numbers and bytes on every replica.
/// Confined to the group loop.
public final class IdRepair {
    static final int RUN_ENTRIES_MAX = 2048;

    private final IdLog log;

    /// Consecutive entries of one file; the first entry of a file has position 0.
    public record Run(long file, int position, int entries) {
        long offset() {
            return FileHeader.SIZE + (long) position * IdLog.ENTRY;
        }

        int bytes() {
            return entries * IdLog.ENTRY;
        }
    }

    public IdRepair(IdLog log) {
        this.log = log;
    }

    /// Whether this replica has all entries of the run, intact or not.
    public boolean has(Run run) {
        return run.position() >= 0
                && run.entries() > 0
                && run.entries() <= RUN_ENTRIES_MAX
                && log.files().contains(run.file())
                && (long) run.position() + run.entries() <= log.entries(run.file());
    }

    /// Reads the run from disk and reports the damaged runs within it.
    void verify(Run run, byte[] buffer, Consumer<Run> damaged) {
        DirectFile.read(log.find(run.file()).path(), run.offset(), buffer, run.bytes());
        int intactEnd = 0;
        for (int entry = 0; entry <= run.entries(); entry++) {
            if (entry == run.entries() || isIntact(buffer, entry)) {
                if (intactEnd < entry) {
                    damaged.accept(new Run(run.file(), run.position() + intactEnd, entry - intactEnd));
                }
                intactEnd = entry + 1;
            }
        }
    }

    /// The entries, from the write buffer if it still has them; empty if any is missing or damaged.
    public byte[] export(Run run) {
        if (!has(run)) {
            return SegmentRecord.NOTHING;
        }
        byte[] bytes = new byte[run.bytes()];
        log.find(run.file()).read(run.offset(), bytes, bytes.length);
        return isIntact(run, bytes) ? bytes : SegmentRecord.NOTHING;
    }

    /// Overwrites the entries with a copy and fsyncs, unless the copy fails validation.
    public boolean tryRewrite(Run run, byte[] copy) {
        if (!has(run) || !isIntact(run, copy)) {
            return false;
        }
        DirectFile.overwriteDurably(log.find(run.file()).path(), run.offset(), copy);
        return true;
    }

    private static boolean isIntact(Run run, byte[] bytes) {
        boolean intact = bytes.length == run.bytes();
        for (int entry = 0; intact && entry < run.entries(); entry++) {
            intact = isIntact(bytes, entry);
        }
        return intact;
    }

    private static boolean isIntact(byte[] bytes, int entry) {
        int start = entry * IdLog.ENTRY;
        return ByteBuffer.wrap(bytes).getInt(start + IdLog.ENTRY - 4) == FileHeader.crc(bytes, start, IdLog.ENTRY - 4);
    }
}
