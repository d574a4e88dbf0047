package dev.stationmaster.engine.jsapi.archive;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;

/// Go's variable-length integers: seven bits in each byte, lowest first; signed values are zigzag-encoded.
final class Varints {
    /// Supplies the next byte, or -1 at the end.
    interface ByteSource {
        int read() throws IOException;
    }

    private Varints() {}

    static long read(ByteSource source) throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int next = source.read();
            if (next < 0) {
                throw new EOFException();
            }
            value |= (next & 0x7fL) << shift;
            if (next < 0x80) {
                return value;
            }
        }
        throw new IOException("the archive has a number of more than 64 bits");
    }

    static long readSigned(ByteSource source) throws IOException {
        long value = read(source);
        return (value >>> 1) ^ -(value & 1);
    }

    static void write(ByteArrayOutputStream out, long value) {
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }

    static void writeSigned(ByteArrayOutputStream out, long value) {
        write(out, (value << 1) ^ (value >> 63));
    }
}
