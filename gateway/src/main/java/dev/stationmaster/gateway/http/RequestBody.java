package dev.stationmaster.gateway.http;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Body of one request on its way from the event loop, which offers, to the virtual thread, which takes.
///
/// A whole body gathers here until it is complete. Of a streamed one at most `WAITING_MAX` bytes wait (and one
/// read of the socket more): then the connection stops reading until half of them were read. [Admission] counts
/// what is held here when it has come, never when it is announced. Thread-safe.
final class RequestBody extends InputStream {
    static final int WAITING_MAX = 64 * 1024;

    private final Admission admission;
    private final long announced;
    private final long bytesMax;
    private final boolean isStreamed;
    private final Runnable onRoom;

    private byte[] waiting = new byte[0];
    private int from;
    private int to;
    private long total;
    private long held;
    private long heldLarge;
    private boolean isFull;
    private boolean isComplete;
    private boolean isReleased;
    private @Nullable BodyException failure;

    /// @param announced length that the caller told, 0 for none
    /// @param onRoom called when there is room again after `isFull`
    RequestBody(Admission admission, long announced, long bytesMax, boolean isStreamed, Runnable onRoom) {
        this.admission = admission;
        this.announced = announced;
        this.bytesMax = bytesMax;
        this.isStreamed = isStreamed;
        this.onRoom = onRoom;
    }

    /// Takes what has come.
    ///
    /// @throws BodyException 413 above the limit, 503 when all bodies together hold too much
    synchronized void offer(ByteBuf content) throws BodyException {
        int more = content.readableBytes();
        total += more;
        if (total > bytesMax) {
            throw tooLarge("at least ", total, bytesMax);
        }
        if (more == 0 || isReleased) {
            return;
        }
        if (to + more > waiting.length) {
            makeRoom(more);
        }
        content.readBytes(waiting, to, more);
        to += more;
        isFull = isStreamed && to - from >= WAITING_MAX;
        notifyAll();
    }

    /// Doubles the buffer, up to the announced length or, for a chunked body, the limit.
    private void makeRoom(int more) throws BodyException {
        int needed = to - from + more;
        long size = Math.max(needed, Math.min(2L * (to - from), announced > 0 ? announced : bytesMax));
        hold(size - waiting.length);
        byte[] larger = new byte[(int) size];
        System.arraycopy(waiting, from, larger, 0, to - from);
        waiting = larger;
        to -= from;
        from = 0;
    }

    /// Begins with the text that clients of the Memphis REST gateway match on.
    ///
    /// @param qualifier precedes the size when it is not the size of the whole body as sent
    static BodyException tooLarge(String qualifier, long bytes, long bytesMax) {
        return new BodyException(
                413,
                String.format(
                        Locale.ROOT,
                        "Request Entity Too Large: body of %s%,d bytes exceeds the limit of %,d bytes",
                        qualifier,
                        bytes,
                        bytesMax));
    }

    /// Counts bytes that were made from this body too, as by unpacking it.
    ///
    /// @throws BodyException 503 when all bodies together hold too much
    synchronized void hold(long bytes) throws BodyException {
        boolean isLarge = !isStreamed && held + bytes > RequestMemory.SMALL_BODY_BYTES_MAX;
        if (!admission.tryHold(bytes, isLarge)) {
            throw RequestMemory.busy();
        }
        held += bytes;
        heldLarge += isLarge ? bytes : 0;
    }

    synchronized void complete() {
        isComplete = true;
        notifyAll();
    }

    /// Nothing more will come; a reader hears why.
    synchronized void fail(BodyException reason) {
        if (!isComplete && failure == null) {
            failure = reason;
            notifyAll();
        }
    }

    /// Whether reading from the connection must wait.
    synchronized boolean isFull() {
        return isFull;
    }

    synchronized boolean isComplete() {
        return isComplete;
    }

    /// Bytes that have come so far.
    synchronized long total() {
        return total;
    }

    long bytesMax() {
        return bytesMax;
    }

    /// All of a complete body.
    synchronized byte[] whole() {
        if (to < waiting.length) {
            waiting = Arrays.copyOf(waiting, to);
        }
        return waiting;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        int count;
        boolean hasRoom;
        synchronized (this) {
            awaitBytes();
            if (from == to) {
                return -1;
            }
            count = Math.min(length, to - from);
            System.arraycopy(waiting, from, into, offset, count);
            from += count;
            hasRoom = isFull && to - from < WAITING_MAX / 2;
            isFull &= !hasRoom;
        }
        if (hasRoom) {
            onRoom.run();
        }
        return count;
    }

    /// Called with the lock. Nothing waits afterwards only at the end of the body.
    private void awaitBytes() throws IOException {
        while (from == to && !isComplete) {
            if (failure != null) {
                throw new BodyException(failure.status(), failure.text());
            }
            try {
                wait();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while reading the request body");
            }
        }
    }

    /// Counts and keeps nothing of it any longer: the request is over.
    synchronized void release() {
        isReleased = true;
        isFull = false;
        waiting = new byte[0];
        from = 0;
        to = 0;
        admission.release(held, heldLarge);
        held = 0;
        heldLarge = 0;
    }
}
