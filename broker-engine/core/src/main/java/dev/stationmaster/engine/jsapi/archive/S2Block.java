package dev.stationmaster.engine.jsapi.archive;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/// Decodes one compressed block: its length, then literals and copies of earlier output. The encoding is Snappy's,
/// except that a short copy with offset 0 repeats the previous offset and has a wider length.
final class S2Block {
    private static final int BYTES_MAX = 4 << 20;
    private static final int LITERAL = 0;
    private static final int SHORT_COPY = 1;
    private static final int MEDIUM_COPY = 2;
    private static final int INLINE_LITERAL_MAX = 59;

    private final ByteBuffer source;
    private final byte[] output;
    private int position;
    private long offset;

    private S2Block(ByteBuffer source, int length) {
        this.source = source;
        this.output = new byte[length];
    }

    static byte[] decode(ByteBuffer source) throws IOException {
        try {
            long length = Varints.read(() -> source.get() & 0xff);
            if (length < 0 || length > BYTES_MAX) {
                throw corrupt();
            }
            S2Block block = new S2Block(source, (int) length);
            while (source.hasRemaining()) {
                block.decodeElement(source.get() & 0xff);
            }
            if (block.position != length) {
                throw corrupt();
            }
            return block.output;
        } catch (BufferUnderflowException e) {
            throw corrupt();
        }
    }

    static IOException corrupt() {
        return new IOException("the archive is damaged: a block cannot be decompressed");
    }

    private void decodeElement(int tag) throws IOException {
        int value = tag >> 2;
        switch (tag & 3) {
            case LITERAL -> {
                int length = checked(1 + (value <= INLINE_LITERAL_MAX ? value : number(value - INLINE_LITERAL_MAX)));
                source.get(output, position, length);
                position += length;
            }
            case SHORT_COPY -> {
                long distance = ((long) (value >> 3) << 8) | number(1);
                if (distance == 0) {
                    copy(offset, repeatLength(value & 7));
                } else {
                    copy(distance, 4 + (value & 7));
                }
            }
            case MEDIUM_COPY -> copy(number(2), 1 + value);
            default -> copy(number(4), 1 + value);
        }
    }

    private long repeatLength(int code) {
        return switch (code) {
            case 5 -> 8 + number(1);
            case 6 -> 260 + number(2);
            case 7 -> 65_540 + number(3);
            default -> 4 + code;
        };
    }

    private void copy(long distance, long length) throws IOException {
        if (distance == 0 || distance > position) {
            throw corrupt();
        }
        offset = distance;
        int from = position - (int) distance;
        int end = position + checked(length);
        // The ranges may overlap, in which case the bytes repeat.
        while (position < end) {
            int count = Math.min(end - position, position - from);
            System.arraycopy(output, from, output, position, count);
            position += count;
        }
    }

    private int checked(long length) throws IOException {
        if (length > output.length - position) {
            throw corrupt();
        }
        return (int) length;
    }

    /// Reads an unsigned little-endian number.
    private long number(int bytes) {
        long number = 0;
        for (int i = 0; i < bytes; i++) {
            number |= (source.get() & 0xffL) << (8 * i);
        }
        return number;
    }
}
