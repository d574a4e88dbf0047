package dev.stationmaster.gateway.backup;

import java.io.IOException;
import java.io.InputStream;

/// Passes everything that is read from a stream to a tap, to copy or count it.
public final class TappedInputStream extends InputStream {

    /// Must not keep the array.
    @FunctionalInterface
    public interface Tap {
        void accept(byte[] bytes, int offset, int length) throws IOException;
    }

    private final InputStream in;
    private final Tap tap;

    public TappedInputStream(InputStream in, Tap tap) {
        this.in = in;
        this.tap = tap;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int count = in.read(into, offset, length);
        if (count > 0) {
            tap.accept(into, offset, count);
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
