package dev.stationmaster.engine.metrics;

import java.time.Instant;
import java.util.concurrent.atomic.LongAdder;

/// Counts the messages exchanged with another server. Thread-safe.
public final class TrafficCounter {
    private final LongAdder inMessages = new LongAdder();
    private final LongAdder inBytes = new LongAdder();
    private final LongAdder outMessages = new LongAdder();
    private final LongAdder outBytes = new LongAdder();
    private volatile long lastActivityMillis = System.currentTimeMillis();

    /// @param lastActivity time of the last message, or of the counter's creation
    public record Totals(long inMessages, long inBytes, long outMessages, long outBytes, Instant lastActivity) {}

    public void received(long bytes) {
        inMessages.increment();
        inBytes.add(bytes);
        touch();
    }

    public void sent(long bytes) {
        outMessages.increment();
        outBytes.add(bytes);
        touch();
    }

    public Totals totals() {
        return new Totals(
                inMessages.sum(),
                inBytes.sum(),
                outMessages.sum(),
                outBytes.sum(),
                Instant.ofEpochMilli(lastActivityMillis));
    }

    private void touch() {
        long now = System.currentTimeMillis();
        // At most one write per millisecond keeps the cache line shared between publishers.
        if (now != lastActivityMillis) {
            lastActivityMillis = now;
        }
    }
}
