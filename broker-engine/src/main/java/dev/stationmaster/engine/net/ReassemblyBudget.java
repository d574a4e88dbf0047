package dev.stationmaster.engine.net;

import java.util.concurrent.atomic.AtomicLong;

/// Bounds the bytes of partly received messages on a node's MQTT, AMQP and gRPC connections together. Thread-safe.
public final class ReassemblyBudget {
    private final long bytesMax;
    private final AtomicLong used = new AtomicLong();

    public ReassemblyBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// @return false, with nothing reserved, if that would exceed the limit
    public boolean tryReserve(long bytes) {
        if (used.addAndGet(bytes) > bytesMax) {
            used.addAndGet(-bytes);
            return false;
        }
        return true;
    }

    public void release(long bytes) {
        used.addAndGet(-bytes);
    }

    public long bytesMax() {
        return bytesMax;
    }

    public long usedBytes() {
        return used.get();
    }
}
