package dev.stationmaster.engine.replication.ratis;

import dev.stationmaster.engine.image.UnsupportedFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The contents of a [HighWaterMark] file. It fits into one sector, so an overwrite is atomic.
///
/// Layout: `version:u8 | flags:u8 | acknowledged:i64 | committed:i64 | votedUpToTerm:i64 | files:i64 | boot:i64 |
/// sentinel:i64 | crc32c:u32`. Release 0.4.0 ignores `sentinel` and writes the record without it.
///
/// @param acknowledged the highest index that the replica has reported as stored
/// @param committed an index that the group is known to have committed
/// @param votedUpToTerm the replica may have voted in terms up to this one without a record of it
/// @param files see [Provenance#ofFiles]
/// @param boot see [Provenance#ofBoot]
/// @param sentinel see [Sentinel#identity]
record MarkRecord(
        int flags, long acknowledged, long committed, long votedUpToTerm, long files, long boot, long sentinel) {
    /// The log was closed and fsynced, so `acknowledged` is exact.
    static final int CLOSED = 1;
    /// Entries are acknowledged before their fsync.
    static final int SYNC_INTERVAL = 2;
    /// Acknowledged entries may be missing, until the replica is refilled.
    static final int ENTRIES_LOST = 4;
    /// The term and the vote may be outdated, until the other members have reported their terms.
    static final int VOTE_LOST = 8;

    static final MarkRecord EMPTY =
            new MarkRecord(0, -1, -1, 0, Provenance.UNKNOWN, Provenance.UNKNOWN, Provenance.UNKNOWN);

    private static final int VERSION = 1;
    private static final int BYTES_MIN = 2 + 5 * Long.BYTES + Integer.BYTES;
    private static final int BYTES = BYTES_MIN + Long.BYTES;

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /// Whether no write can have been lost since this record was current.
    boolean isExact() {
        return has(CLOSED) || (boot != Provenance.UNKNOWN && boot == Provenance.ofBoot());
    }

    MarkRecord withIndexes(long newAcknowledged, long newCommitted) {
        return new MarkRecord(flags, newAcknowledged, newCommitted, votedUpToTerm, files, boot, sentinel);
    }

    MarkRecord withFlags(int newFlags) {
        return new MarkRecord(newFlags, acknowledged, committed, votedUpToTerm, files, boot, sentinel);
    }

    MarkRecord withVotesUpTo(long term) {
        return new MarkRecord(flags & ~VOTE_LOST, acknowledged, committed, term, files, boot, sentinel);
    }

    MarkRecord withProvenance(long newFiles, long newBoot) {
        return new MarkRecord(flags, acknowledged, committed, votedUpToTerm, newFiles, newBoot, sentinel);
    }

    MarkRecord withSentinel(long identity) {
        return new MarkRecord(flags, acknowledged, committed, votedUpToTerm, files, boot, identity);
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(BYTES).put((byte) VERSION).put((byte) flags);
        out.putLong(acknowledged)
                .putLong(committed)
                .putLong(votedUpToTerm)
                .putLong(files)
                .putLong(boot)
                .putLong(sentinel);
        return out.putInt(Checksums.crc32c(out.array(), 0, out.position())).array();
    }

    /// Empty if the file is damaged or missing.
    static Optional<MarkRecord> read(Path file) throws IOException {
        byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int checksumOffset = bytes.length - Integer.BYTES;
        if (bytes.length < BYTES_MIN || in.getInt(checksumOffset) != Checksums.crc32c(bytes, 0, checksumOffset)) {
            return Optional.empty();
        }
        int version = in.get();
        if (version != VERSION) {
            throw new UnsupportedFormatException("the file " + file, version, VERSION);
        }
        return Optional.of(new MarkRecord(
                in.get(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                bytes.length < BYTES ? Provenance.UNKNOWN : in.getLong()));
    }
}
