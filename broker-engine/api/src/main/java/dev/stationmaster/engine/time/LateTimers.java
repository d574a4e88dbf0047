package dev.stationmaster.engine.time;

import java.util.concurrent.TimeUnit;

/// Recognizes a timer that fired late because this process did not run: it was stopped, or the machine slept and its
/// monotonic clock went on, as on Windows. A peer could not be heard during that time.
public final class LateTimers {
    private static final long DELAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private LateTimers() {}

    public static boolean isLate(long dueNanos, long nowNanos) {
        return nowNanos - dueNanos > DELAY_NANOS_MAX;
    }
}
