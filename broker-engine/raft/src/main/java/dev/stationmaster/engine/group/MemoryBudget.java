package dev.stationmaster.engine.group;

/// The heap that replicated state may use, and how much of it is used. State machines report what they hold, so the
/// figure does not depend on garbage collection. Thread-safe.
public final class MemoryBudget {
    /// For connections, queues, Raft's caches and the code's own objects.
    private static final long RESERVED_BYTES = 128L << 20;

    /// Shared by all groups and accounts of this process, as the heap is.
    static final MemoryBudget PROCESS =
            new MemoryBudget(limitOfHeap(Runtime.getRuntime().maxMemory()));

    private final long limitBytes;
    private volatile MemoryStatus status;

    public MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
        this.status = new MemoryStatus(0, limitBytes, MemoryPressure.NONE);
    }

    /// Long-lived state has to fit into the old generation, which is two thirds of the heap.
    static long limitOfHeap(long heapBytes) {
        return Math.max(heapBytes / 8, (heapBytes - RESERVED_BYTES) / 5 * 3);
    }

    /// @param bytes negative when heap was freed
    synchronized void add(long bytes) {
        long used = status.usedBytes() + bytes;
        MemoryPressure pressure = MemoryPressure.NONE;
        if (reaches(used, limitBytes + limitBytes / 10, MemoryPressure.MESSAGES)) {
            pressure = MemoryPressure.MESSAGES;
        } else if (reaches(used, limitBytes, MemoryPressure.NEW_SUBJECTS)) {
            pressure = MemoryPressure.NEW_SUBJECTS;
        }
        status = new MemoryStatus(used, limitBytes, pressure);
    }

    /// A level that was reached lasts until the use is 5 % below its threshold, so that refusals do not flap.
    private boolean reaches(long used, long threshold, MemoryPressure level) {
        return used >= (status.pressure().compareTo(level) >= 0 ? threshold - threshold / 20 : threshold);
    }

    MemoryStatus status() {
        return status;
    }
}
