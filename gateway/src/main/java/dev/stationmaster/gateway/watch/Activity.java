package dev.stationmaster.gateway.watch;

import java.time.Duration;
import java.util.function.LongSupplier;

/// Decides whether the cluster is idle: healthy, unchanged and without a viewer for a while. Thread-safe.
final class Activity {
    static final Duration IDLE_AFTER = Duration.ofSeconds(10);

    private final LongSupplier nanos;

    // Guarded by this.
    private Sample previous = Sample.NONE;
    private long activeNanos;

    Activity(LongSupplier nanos) {
        this.nanos = nanos;
        this.activeNanos = nanos.getAsLong();
    }

    synchronized void onViewed() {
        activeNanos = nanos.getAsLong();
    }

    synchronized void onSample(Sample sample) {
        boolean isQuiet = sample.isHealthy()
                && sample.stations().equals(previous.stations())
                && sample.streams().equals(previous.streams());
        if (!isQuiet) {
            activeNanos = nanos.getAsLong();
        }
        previous = sample;
    }

    synchronized boolean isIdle() {
        return nanos.getAsLong() - activeNanos >= IDLE_AFTER.toNanos();
    }
}
