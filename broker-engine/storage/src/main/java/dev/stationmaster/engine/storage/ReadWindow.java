package dev.stationmaster.engine.storage;

import org.jspecify.annotations.Nullable;

/// The stretch of a file that was read last. Who reads on in order, or back from record to record, has 64 KB read at
/// once, so that going through old messages costs one system call for many. A repair in place must release the window.
final class ReadWindow {
    private static final int AHEAD = 64 * 1024;
    private static final int KEPT_MAX = 256 * 1024;

    private byte[] bytes = SegmentRecord.NOTHING;
    private @Nullable AppendFile file;
    private long start;
    private int size;
    private long expected = -1;
    private long asked = -1;

    /// Makes `[offset, offset + needed)` readable in [#bytes] and says where it begins there.
    ///
    /// @param next where a reader in order would come next
    /// @param limit end of what may be read
    int at(AppendFile from, long offset, int needed, long next, long limit) {
        boolean inOrder = from == file && offset == expected;
        boolean backwards = from == file && next == asked;
        if (from != file || offset < start || offset + needed > start + size) {
            if (backwards && needed < AHEAD && !from.isBuffered(offset)) {
                long first = Math.max(0, offset + needed - AHEAD);
                load(from, first, (int) (offset + needed - first), needed);
            } else {
                int wanted = inOrder && !from.isBuffered(offset) ? Math.max(needed, AHEAD) : needed;
                load(from, offset, (int) Math.min(wanted, limit - offset), needed);
            }
        }
        asked = offset;
        expected = next;
        return (int) (offset - start);
    }

    byte[] bytes() {
        return bytes;
    }

    void release() {
        bytes = SegmentRecord.NOTHING;
        file = null;
        size = 0;
    }

    private void load(AppendFile from, long offset, int wanted, int needed) {
        if (wanted < needed) {
            throw new StorageException(needed + " bytes extend past the last record", from.path(), offset, null);
        }
        file = null;
        if (bytes.length < wanted || bytes.length > KEPT_MAX) {
            bytes = new byte[Math.max(wanted, 4096)];
        }
        from.read(offset, bytes, wanted);
        file = from;
        start = offset;
        size = wanted;
    }
}
