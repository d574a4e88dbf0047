package dev.stationmaster.gateway.http;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Bounds the heap that the requests of all listeners use together: their bodies, and what handlers make of them.
/// Parsed JSON is many times larger than its text, so a bound on bodies alone is not enough. Small requests have a
/// share that large ones cannot take. Thread-safe.
public final class RequestMemory {
    /// A body of up to this size is small.
    static final int SMALL_BODY_BYTES_MAX = 64 * 1024;

    /// Bodies of up to this size are bounded by the number of requests.
    private static final long UNCOUNTED_BODY_BYTES_MAX = Route.STRANGER_BODY_BYTES_MAX;

    /// A handler copies a body into strings, Base64 or a NATS message.
    private static final int COPIES = 3;

    /// The heap for one JSON value or container, with what a handler derives from it.
    private static final int VALUE_BYTES = 100;

    private static final int SMALL_KIBIBYTES_MAX = 512;

    private final long largeBodyBytesMax;
    private final AtomicLong largeBodyBytes = new AtomicLong();

    /// In KiB. Not fair, so that a request that fits passes one that waits for most of the share.
    private final Semaphore large;

    private final Semaphore small;
    private final int requestKibibytesMax;
    private final Duration waitMax;

    /// Heap that one request holds while its handler runs.
    interface Reservation {
        void release();
    }

    /// @param waitMax how long a request waits for others to finish
    public RequestMemory(long heapBytes, Duration waitMax) {
        int largeKibibytes = (int) Math.min(Integer.MAX_VALUE, heapBytes / 1024 / 3);
        this.largeBodyBytesMax = heapBytes / 4;
        this.large = new Semaphore(largeKibibytes);
        this.small = new Semaphore(Math.max(SMALL_KIBIBYTES_MAX, largeKibibytes / 6));
        // The largest requests run one at a time, and leave room for ordinary ones.
        this.requestKibibytesMax = largeKibibytes / 4 * 3;
        this.waitMax = waitMax;
    }

    static RequestMemory ofHeap() {
        return new RequestMemory(Runtime.getRuntime().maxMemory(), Duration.ofSeconds(10));
    }

    /// Counts bytes of a body that is not small.
    boolean tryHoldLarge(long bytes) {
        if (largeBodyBytes.addAndGet(bytes) > largeBodyBytesMax) {
            largeBodyBytes.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    void releaseLarge(long bytes) {
        largeBodyBytes.addAndGet(-bytes);
    }

    /// Waits until there is heap to handle this body.
    ///
    /// @throws BodyException 503 if there is none in time
    Reservation reserve(byte[] body) throws BodyException, InterruptedException {
        if (body.length <= UNCOUNTED_BODY_BYTES_MAX) {
            return () -> {};
        }
        long estimate = Math.ceilDiv(estimateBytes(body), 1024);
        Semaphore share = estimate <= SMALL_KIBIBYTES_MAX ? small : large;
        int kibibytes = (int) Math.min(estimate, requestKibibytesMax);
        if (!share.tryAcquire(kibibytes, waitMax.toNanos(), TimeUnit.NANOSECONDS)) {
            throw busy();
        }
        return () -> share.release(kibibytes);
    }

    static BodyException busy() {
        return new BodyException(503, "Too many concurrent requests with large bodies; try again later");
    }

    /// Counts without parsing, so text and binary data are overestimated.
    private static long estimateBytes(byte[] body) {
        long values = 0;
        for (byte b : body) {
            if (b == ',' || b == ':' || b == '{' || b == '[') {
                values++;
            }
        }
        return (long) COPIES * body.length + VALUE_BYTES * values;
    }
}
