package dev.stationmaster.engine.worker;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Tells periodic tasks when they may back off: after [#DELAY] without activity, until the next activity. A task that
/// finds unfinished work reports that as activity. Thread-safe.
public final class IdleDetector {

    static final Duration DELAY = Duration.ofSeconds(2);

    private final Runnable onResume;

    /// Whether there was activity since the last [#update].
    private volatile boolean signalled = true;

    private volatile boolean idle;
    /// Confined to the caller of [#update].
    private long lastActiveNanos;

    /// @param onResume runs on the thread that ends an idle period; must not block
    public IdleDetector(Runnable onResume) {
        this.onResume = onResume;
    }

    /// For tasks that run without an owner that calls [#update].
    public static IdleDetector neverIdle() {
        return new IdleDetector(() -> {});
    }

    public boolean isIdle() {
        return idle;
    }

    /// Cheap enough to be called for each log entry.
    public void onActivity() {
        if (!signalled) {
            signalled = true;
            resume();
        }
    }

    /// Called periodically, by one thread.
    ///
    /// @param settled whether no work is pending; not evaluated while there is activity
    public void update(long nowNanos, BooleanSupplier settled) {
        if (signalled) {
            signalled = false;
            lastActiveNanos = nowNanos;
        } else if (nowNanos - lastActiveNanos >= DELAY.toNanos()) {
            if (!settled.getAsBoolean()) {
                onActivity();
                return;
            }
            idle = true;
            // A concurrent caller of onActivity may not have seen that write.
            if (signalled) {
                resume();
            }
        }
    }

    /// Sleeps for `period`, or for `idlePeriod` while idle. Returns at most one `period` after an activity.
    public void pause(Duration period, Duration idlePeriod) throws InterruptedException {
        if (awaitActivity(idlePeriod)) {
            Thread.sleep(period);
        }
    }

    private synchronized boolean awaitActivity(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toNanos(); idle && left > 0; left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return !idle;
    }

    private void resume() {
        if (idle) {
            synchronized (this) {
                idle = false;
                notifyAll();
            }
            onResume.run();
        }
    }
}
