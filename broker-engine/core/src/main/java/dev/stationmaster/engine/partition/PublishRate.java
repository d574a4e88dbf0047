package dev.stationmaster.engine.partition;

import java.util.concurrent.TimeUnit;

/// Bytes published to a stream in the last minute, estimated from two windows. Not replicated. Confined to the group
/// loop.
final class PublishRate {
    private static final long WINDOW_SECONDS = 60;
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(WINDOW_SECONDS);

    private long window;
    private long currentBytes;
    private long previousBytes;

    void add(long bytes, long timeNanos) {
        advance(timeNanos);
        currentBytes += bytes;
    }

    long bytesPerSecond(long timeNanos) {
        advance(timeNanos);
        double elapsed = (double) (timeNanos % WINDOW_NANOS) / WINDOW_NANOS;
        return (long) ((currentBytes + previousBytes * (1 - elapsed)) / WINDOW_SECONDS);
    }

    private void advance(long timeNanos) {
        long now = timeNanos / WINDOW_NANOS;
        if (now > window || now < window - 1) {
            previousBytes = now == window + 1 ? currentBytes : 0;
            currentBytes = 0;
            window = now;
        }
    }
}
