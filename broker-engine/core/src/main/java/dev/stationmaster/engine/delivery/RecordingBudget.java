package dev.stationmaster.engine.delivery;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// The heap that the delivery records of one node share, counted in events. Thread-safe.
///
/// A record may exceed its equal share while a quarter of the budget is free, and gives the excess back once less than
/// an eighth is. So a few busy streams keep a long history, and each of many still gets its share.
public final class RecordingBudget {
    private static final int HEAP_DIVISOR = 32;
    private static final long BYTES_MAX = 64L << 20;

    private final long eventsMax;
    private final boolean isOnByDefault;
    private final AtomicLong reserved = new AtomicLong();
    private final AtomicInteger records = new AtomicInteger();

    RecordingBudget(long eventsMax, boolean isOnByDefault) {
        this.eventsMax = eventsMax;
        this.isOnByDefault = isOnByDefault;
    }

    /// A thirty-second of this process's heap, and at most 64 MiB.
    ///
    /// @param isOnByDefault whether streams are recorded without a request
    public static RecordingBudget ofHeap(boolean isOnByDefault) {
        long bytes = Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
        return new RecordingBudget(bytes / DeliveryRecord.EVENT_BYTES, isOnByDefault);
    }

    boolean isOnByDefault() {
        return isOnByDefault;
    }

    long reservedEvents() {
        return reserved.get();
    }

    /// Reserves the first events of a record. This never fails, so that no stream is without a record.
    void join(int capacity) {
        records.incrementAndGet();
        reserved.addAndGet(capacity);
    }

    void leave(int capacity) {
        records.decrementAndGet();
        reserved.addAndGet(-capacity);
    }

    boolean tryGrow(int from, int to) {
        long limit = to <= share() ? eventsMax : eventsMax - eventsMax / 4;
        long added = (long) to - from;
        return reserved.getAndUpdate(now -> now + added <= limit ? now + added : now) + added <= limit;
    }

    void release(int events) {
        reserved.addAndGet(-events);
    }

    boolean mustShrink(int capacity) {
        return capacity > share() && reserved.get() > eventsMax - eventsMax / 8;
    }

    private long share() {
        return eventsMax / Math.max(1, records.get());
    }
}
