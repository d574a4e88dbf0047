package dev.stationmaster.gateway.history;

import dev.stationmaster.gateway.format.FormatVersion;
import dev.stationmaster.gateway.format.NewerFormatException;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// Reads one file of the history up to its end, or to the first record that is not whole.
///
/// ```
///   record = type:u8 | length:u32 | body | crc32c:u32 of all before
///   VERSION  version:u32                                the first record; a file without it has version 1
///   NAMES    (figure:u8 | owner:utf | group:utf) …      one a column, after the columns of the NAMES before
///   ROW      second:i64 | value:u16 …                   one a column; see PackedFigure
/// ```
final class SegmentReader {
    static final FormatVersion FORMAT = new FormatVersion(1);
    static final byte NAMES = 1;
    static final byte ROW = 2;
    static final byte VERSION = 3;
    static final int HEAD_BYTES = 5;
    static final int CRC_BYTES = 4;
    private static final int BODY_BYTES_MAX = 16 << 20;
    private static final int BUFFER_BYTES = 64 * 1024;

    /// Is told of the records in their order.
    interface Visitor {
        void onColumns(List<Series> more);

        /// @param values two bytes a column, at position 0; only valid during the call
        void onRow(long second, ByteBuffer values);
    }

    private SegmentReader() {}

    /// Reads only the first record.
    ///
    /// @throws NewerFormatException if a newer release wrote the file
    static void checkVersion(Path file) throws IOException {
        int length = HEAD_BYTES + Integer.BYTES + CRC_BYTES;
        try (InputStream in = Files.newInputStream(file)) {
            byte[] record = in.readNBytes(length);
            if (record.length == length && record[0] == VERSION && isWhole(record, length)) {
                FORMAT.check(
                        file, Integer.toUnsignedLong(ByteBuffer.wrap(record).getInt(HEAD_BYTES)));
            }
        }
    }

    /// @return bytes of the records that are whole
    static long read(Path file, Visitor visitor) throws IOException {
        long whole = 0;
        byte[] record = new byte[4096];
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
            while (in.readNBytes(record, 0, HEAD_BYTES) == HEAD_BYTES) {
                int body = ByteBuffer.wrap(record).getInt(1);
                if (body < 0 || body > BODY_BYTES_MAX) {
                    return whole;
                }
                int length = HEAD_BYTES + body + CRC_BYTES;
                if (record.length < length) {
                    record = java.util.Arrays.copyOf(record, length);
                }
                int rest = length - HEAD_BYTES;
                if (in.readNBytes(record, HEAD_BYTES, rest) < rest || !isWhole(record, length)) {
                    return whole;
                }
                visit(record, body, visitor);
                whole += length;
            }
        }
        return whole;
    }

    private static boolean isWhole(byte[] record, int length) {
        return ByteBuffer.wrap(record).getInt(length - CRC_BYTES) == crc(record, length - CRC_BYTES);
    }

    static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    private static void visit(byte[] record, int body, Visitor visitor) throws IOException {
        ByteBuffer content = ByteBuffer.wrap(record, HEAD_BYTES, body).slice();
        if (record[0] == ROW) {
            long second = content.getLong();
            visitor.onRow(second, content.slice());
        } else if (record[0] == NAMES) {
            visitor.onColumns(names(record, body));
        }
    }

    private static List<Series> names(byte[] record, int body) throws IOException {
        List<Series> names = new ArrayList<>();
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(record, HEAD_BYTES, body));
        while (in.available() > 0) {
            try {
                names.add(new Series(Figure.of(in.readUnsignedByte()), in.readUTF(), in.readUTF()));
            } catch (EOFException e) {
                throw new IOException("Truncated name record in the metrics history", e);
            }
        }
        return names;
    }
}
