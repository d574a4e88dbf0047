package dev.stationmaster.gateway.backup;

import dev.stationmaster.gateway.Refusal;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/// Reads the entries of a [BackupFormat] file, and checks each frame before it returns any of its bytes. This stream
/// is the data of the current entry. A damaged file throws a [Refusal]. Confined to one thread.
final class BackupReader extends InputStream {

    /// @param position where [#at] finds it again
    record Entry(int kind, byte[] body, long position) {}

    private static final int FRAME_OVERHEAD = 9;

    private final DataInputStream in;
    private byte[] body = new byte[0];
    private int kind = BackupFormat.DATA;
    private int length;
    private int consumed;
    private int previous;
    private long frameStart;
    private long position;

    private BackupReader(InputStream in) {
        this.in = new DataInputStream(in);
    }

    /// Reads from the start of a file.
    static BackupReader open(InputStream in) throws IOException {
        byte[] magic = in.readNBytes(BackupFormat.MAGIC.length());
        if (magic.length == 0) {
            throw BackupFormat.invalid("is empty");
        }
        if (!BackupFormat.MAGIC.startsWith(new String(magic, StandardCharsets.ISO_8859_1))) {
            throw BackupFormat.invalid("is not a Stationmaster backup: it does not start with " + BackupFormat.MAGIC);
        }
        BackupReader reader = after(in, magic.length);
        if (reader.previous != BackupFormat.VERSION) {
            throw BackupFormat.invalid("has format version " + Integer.toUnsignedString(reader.previous)
                    + ", but this release supports version " + BackupFormat.VERSION
                    + "; it is damaged or requires a newer release");
        }
        return reader;
    }

    /// Reads from an [Entry#position]. Moves the file's position, and leaves the file open.
    static BackupReader at(FileChannel file, long position) throws IOException {
        long start = position - Integer.BYTES;
        return after(Channels.newInputStream(file.position(start)), start);
    }

    private static BackupReader after(InputStream in, long start) throws IOException {
        BackupReader reader = new BackupReader(in);
        reader.position = start;
        try {
            reader.previous = reader.in.readInt();
        } catch (EOFException _) {
            throw reader.truncated();
        }
        reader.position += Integer.BYTES;
        return reader;
    }

    /// Skips the rest of the current entry.
    Entry next() throws IOException {
        while (kind == BackupFormat.DATA) {
            readFrame();
        }
        Entry entry = new Entry(kind, Arrays.copyOf(body, length), frameStart);
        kind = BackupFormat.DATA;
        consumed = length;
        return entry;
    }

    /// The bytes of all frames read so far.
    long position() {
        return position;
    }

    void requireEndOfFile() throws IOException {
        if (in.read() >= 0) {
            throw BackupFormat.invalid(String.format(Locale.ROOT, "has unexpected data after byte %,d", position));
        }
    }

    @Override
    public int read() throws IOException {
        return hasData() ? body[consumed++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int wanted) throws IOException {
        if (wanted == 0) {
            return 0;
        }
        if (!hasData()) {
            return -1;
        }
        int count = Math.min(wanted, length - consumed);
        System.arraycopy(body, consumed, into, offset, count);
        consumed += count;
        return count;
    }

    private boolean hasData() throws IOException {
        while (kind == BackupFormat.DATA && consumed == length) {
            readFrame();
        }
        return kind == BackupFormat.DATA;
    }

    private void readFrame() throws IOException {
        frameStart = position;
        try {
            kind = in.readUnsignedByte();
            length = in.readInt();
            if (length < 0 || length > BackupFormat.BODY_BYTES_MAX) {
                throw damaged("has an invalid length");
            }
            if (body.length < length) {
                body = new byte[length];
            }
            in.readFully(body, 0, length);
            previous = BackupFormat.checksum(previous, kind, body, 0, length);
            if (in.readInt() != previous) {
                throw damaged("does not match its checksum");
            }
        } catch (EOFException _) {
            throw truncated();
        }
        consumed = 0;
        position += FRAME_OVERHEAD + length;
        if (kind == BackupFormat.FAILURE) {
            throw new Refusal(
                    Refusal.Kind.REFUSED,
                    "SM-BACKUP-FAILED",
                    "The backup failed: " + new String(body, 0, length, StandardCharsets.UTF_8));
        }
    }

    private Refusal damaged(String problem) {
        return BackupFormat.invalid(
                String.format(Locale.ROOT, "is damaged: the block at byte %,d %s", frameStart, problem));
    }

    private Refusal truncated() {
        return BackupFormat.invalid(
                String.format(Locale.ROOT, "is truncated or damaged: it is incomplete after byte %,d", position));
    }
}
