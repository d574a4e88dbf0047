package dev.stationmaster.engine.jsapi.archive;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/// Decompresses an S2 stream and validates its checksums. S2 extends Snappy's framing format with larger blocks and
/// repeated offsets, which no Java library decodes. Not thread-safe.
final class S2InputStream extends InputStream {
    static final int IDENTIFIER = 0xff;

    private static final int COMPRESSED = 0;
    private static final int UNCOMPRESSED = 1;
    private static final int FIRST_SKIPPABLE = 0x80;
    private static final int CHECKSUM_BYTES = 4;

    private final InputStream in;
    private ByteBuffer block = ByteBuffer.allocate(0);

    S2InputStream(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        return fill() ? block.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(target, offset, count);
        return count;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /// Returns false at the end of the stream.
    private boolean fill() throws IOException {
        while (!block.hasRemaining()) {
            int type = in.read();
            if (type < 0) {
                return false;
            }
            ByteBuffer size = readExactly(3);
            ByteBuffer chunk = readExactly((size.getShort() & 0xffff) | ((size.get() & 0xff) << 16));
            if (type == IDENTIFIER) {
                String identifier = StandardCharsets.ISO_8859_1.decode(chunk).toString();
                if (!identifier.equals("S2sTwO") && !identifier.equals("sNaPpY")) {
                    throw new IOException("the archive is not an S2 stream");
                }
            } else if (type == COMPRESSED || type == UNCOMPRESSED) {
                block = decode(type, chunk);
            } else if (type < FIRST_SKIPPABLE) {
                throw new IOException("the archive has a block of unknown type " + type);
            }
        }
        return true;
    }

    private ByteBuffer readExactly(int count) throws IOException {
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException();
        }
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static ByteBuffer decode(int type, ByteBuffer chunk) throws IOException {
        if (chunk.remaining() < CHECKSUM_BYTES) {
            throw S2Block.corrupt();
        }
        int expected = chunk.getInt();
        ByteBuffer data = type == COMPRESSED ? ByteBuffer.wrap(S2Block.decode(chunk)) : chunk;
        CRC32C checksum = new CRC32C();
        checksum.update(data.duplicate());
        if (Integer.rotateRight((int) checksum.getValue(), 15) + 0xa282ead8 != expected) {
            throw new IOException("the archive is damaged: the checksum of a block does not match");
        }
        return data;
    }
}
