package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.sequence.SequenceSet;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;

/// Reads `msgs/index.db` of nats-server's file store, versions 1 to 4. Message blocks still contain removed messages;
/// the index states which ones remain.
///
/// @param remaining sequences that were not removed
record FileStoreIndex(long firstSequence, SequenceSet remaining) {
    private static final int MAGIC = 11;
    private static final int VERSION_MAX = 4;
    private static final int BITMAP_MAGIC = 22;
    private static final int BITMAP_VERSION = 2;
    private static final int WORDS_PER_NODE = 32;

    static FileStoreIndex read(InputStream input) throws IOException {
        DataInputStream in = new DataInputStream(input);
        int magic = in.readUnsignedByte();
        int version = in.readUnsignedByte();
        if (magic != MAGIC || version < 1 || version > VERSION_MAX) {
            throw new IOException(
                    "index.db in the archive has version " + version + "; supported are 1 to " + VERSION_MAX);
        }
        skipNumbers(in, 2); // messages, bytes
        long first = readSequence(in);
        skipNumbers(in, 3); // first time, last sequence, last time
        for (long subjects = Varints.read(in::read); subjects > 0; subjects--) {
            in.skipNBytes(Varints.read(in::read));
            long messages = Varints.read(in::read);
            skipNumbers(in, messages > 1 || version >= 4 ? 2 : 1); // first and last block
        }
        SequenceSet remaining = new SequenceSet();
        for (long blocks = Varints.read(in::read); blocks > 0; blocks--) {
            readBlock(in, version, remaining);
        }
        return new FileStoreIndex(first, remaining);
    }

    private static void readBlock(DataInputStream in, int version, SequenceSet remaining) throws IOException {
        skipNumbers(in, 2); // number, bytes
        long first = Math.max(1, readSequence(in));
        skipNumbers(in, 1); // first time
        long last = readSequence(in);
        skipNumbers(in, 1); // last time
        long deleted = Varints.read(in::read);
        skipNumbers(in, Math.min(version - 1, 2)); // messages with a TTL, with a schedule
        if (first <= last) {
            remaining.addRange(first, last);
        }
        if (deleted != 0) {
            removeDeleted(in, first, last, remaining);
        }
    }

    /// The deleted sequences of a block are little-endian bitmaps, each with a base sequence.
    private static void removeDeleted(DataInputStream in, long first, long last, SequenceSet remaining)
            throws IOException {
        if (in.readUnsignedByte() != BITMAP_MAGIC || in.readUnsignedByte() != BITMAP_VERSION) {
            throw new IOException("index.db in the archive has an unknown encoding of deleted messages");
        }
        int nodes = Integer.reverseBytes(in.readInt());
        in.skipNBytes(Integer.BYTES); // size
        for (; nodes > 0; nodes--) {
            long base = Long.reverseBytes(in.readLong());
            for (int word = 0; word < WORDS_PER_NODE; word++) {
                for (long bits = Long.reverseBytes(in.readLong()); bits != 0; bits &= bits - 1) {
                    long sequence = base + (long) word * Long.SIZE + Long.numberOfTrailingZeros(bits);
                    if (sequence >= first && sequence <= last) {
                        remaining.remove(sequence);
                    }
                }
            }
            in.skipNBytes(Short.BYTES); // height in the tree
        }
    }

    private static long readSequence(InputStream in) throws IOException {
        long sequence = Varints.read(in::read);
        MessageSummary.requireSequence(sequence);
        return sequence;
    }

    private static void skipNumbers(InputStream in, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Varints.read(in::read);
        }
    }
}
