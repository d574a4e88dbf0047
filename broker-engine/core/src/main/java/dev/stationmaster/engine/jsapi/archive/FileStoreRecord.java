package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.partition.StoredMessage;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// A record of a message block of nats-server's file store, little-endian:
/// `length:u32 | sequence:u64 | time:i64 | subject length:u16 | subject | [header length:u32 | headers] | payload |
/// hash:u64`. The hash is not validated, because the S2 stream has checksums.
///
/// @param tombstone whether the record states that an earlier message with this sequence was removed
/// @param message null for a tombstone and for an erased message
record FileStoreRecord(
        long sequence, boolean tombstone, @Nullable StoredMessage message) {
    private static final int FIXED_BYTES = 22;
    private static final int HASH_BYTES = 8;
    private static final long ERASED = 1L << 63;
    private static final long TOMBSTONE = 1L << 62;

    /// Returns null at the end of the block.
    static @Nullable FileStoreRecord read(InputStream block) throws IOException {
        ByteBuffer fixed = ByteBuffer.wrap(block.readNBytes(FIXED_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        if (!fixed.hasRemaining()) {
            return null;
        }
        if (fixed.remaining() < FIXED_BYTES) {
            throw new EOFException();
        }
        int length = fixed.getInt();
        boolean hasHeaders = length < 0;
        long rest = (long) (length & Integer.MAX_VALUE) - FIXED_BYTES - HASH_BYTES;
        long flagged = fixed.getLong();
        long sequence = flagged & ~(ERASED | TOMBSTONE);
        MessageSummary.requireSequence(sequence);
        StoredMessage message = null;
        if (flagged == sequence && sequence != 0) {
            long timeNanos = fixed.getLong();
            byte[] subject = EntryFields.read(block, fixed.getShort() & 0xffff);
            byte[] headers = hasHeaders ? readHeaders(block) : new byte[0];
            long payloadBytes = rest - subject.length - (hasHeaders ? Integer.BYTES + headers.length : 0);
            byte[] payload = EntryFields.read(block, payloadBytes);
            message = new StoredMessage(sequence, timeNanos, EntryFields.subject(sequence, subject), headers, payload);
        } else {
            EntryFields.read(block, rest);
        }
        EntryFields.read(block, HASH_BYTES);
        return new FileStoreRecord(sequence, (flagged & TOMBSTONE) != 0, message);
    }

    private static byte[] readHeaders(InputStream block) throws IOException {
        int length = ByteBuffer.wrap(EntryFields.read(block, Integer.BYTES)).getInt();
        return EntryFields.read(block, Integer.toUnsignedLong(Integer.reverseBytes(length)));
    }
}
