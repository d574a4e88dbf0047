package dev.stationmaster.engine.storage;

import dev.stationmaster.engine.image.UnsupportedFormatException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// First bytes of each file: what it is, in which version, and whose.
///
/// ```
///  0      4         8           16         24     28     32
///  | kind | version | stream id | number   | zero | crc  |        all big-endian; crc is CRC-32C of the 28 before
/// ```
final class FileHeader {
    static final int SIZE = 32;
    static final int SEGMENT = 0x534D5347; // "SMSG"
    static final int IDS = 0x534D4944; // "SMID"
    private static final int VERSION = 1;
    private static final Logger LOG = LoggerFactory.getLogger(FileHeader.class);

    private FileHeader() {}

    static byte[] of(int kind, long streamId, long number) {
        ByteBuffer header = ByteBuffer.allocate(SIZE)
                .putInt(kind)
                .putInt(VERSION)
                .putLong(streamId)
                .putLong(number)
                .putInt(0);
        return header.putInt(crc(header.array(), 0, SIZE - 4)).array();
    }

    /// A header that fails its checksum is rewritten.
    ///
    /// @throws StorageException when the header is intact and that of another file or version
    static void check(AppendFile file, int kind, long streamId, long number) {
        Path path = file.path();
        byte[] header = new byte[SIZE];
        file.read(0, header, SIZE);
        ByteBuffer fields = ByteBuffer.wrap(header);
        if (fields.getInt(SIZE - 4) != crc(header, 0, SIZE - 4)) {
            rewrite(path, of(kind, streamId, number));
            return;
        }
        if (fields.getInt(0) != kind) {
            throw new StorageException("the file header has the wrong file type", path, 0, null);
        }
        if (fields.getInt(4) != VERSION) {
            throw new StorageException(
                    new UnsupportedFormatException("the file " + path, fields.getInt(4), VERSION), path, 4);
        }
        if (fields.getLong(8) != streamId || fields.getLong(16) != number) {
            throw new StorageException(
                    "the header identifies file " + fields.getLong(16) + " of stream " + fields.getLong(8)
                            + ", expected file " + number + " of stream " + streamId,
                    path,
                    8,
                    null);
        }
    }

    static void rewrite(Path file, byte[] header) {
        DirectFile.overwriteDurably(file, 0, header);
        LOG.warn("Rewrote the damaged header of {}", file);
    }

    static int crc(byte[] bytes, int from, int size) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, size);
        return (int) crc.getValue();
    }
}
