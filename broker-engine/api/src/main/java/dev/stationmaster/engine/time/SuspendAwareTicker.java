package dev.stationmaster.engine.time;

import java.util.concurrent.TimeUnit;

/// A monotonic clock that also counts the time for which the machine was suspended, as a lease requires. The system's
/// monotonic clock stops during sleep on Linux and macOS, so forward steps of the wall clock are added to it. It may
/// therefore run ahead, but does not fall behind. Thread-safe.
public final class SuspendAwareTicker implements Ticker {
    /// Smaller differences come from the wall clock's resolution and from slewing.
    private static final long STEP_MILLIS_MIN = 20;

    private final Ticker ticker;
    private final WallClock wallClock;
    private long lastTicks;
    private long lastWallMillis;
    private long suspendedNanos;

    public SuspendAwareTicker(Ticker ticker, WallClock wallClock) {
        this.ticker = ticker;
        this.wallClock = wallClock;
        this.lastTicks = ticker.nanos();
        this.lastWallMillis = wallClock.now().toEpochMilli();
    }

    @Override
    public synchronized long nanos() {
        long ticks = ticker.nanos();
        long wallMillis = wallClock.now().toEpochMilli();
        long stepMillis = wallMillis - lastWallMillis - TimeUnit.NANOSECONDS.toMillis(ticks - lastTicks);
        if (stepMillis >= STEP_MILLIS_MIN) {
            suspendedNanos += TimeUnit.MILLISECONDS.toNanos(stepMillis);
        }
        lastTicks = ticks;
        lastWallMillis = wallMillis;
        return ticks + suspendedNanos;
    }
}
