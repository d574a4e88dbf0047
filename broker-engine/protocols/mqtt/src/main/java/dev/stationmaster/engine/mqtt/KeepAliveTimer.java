package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.time.LateTimers;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Expires when a client has sent nothing for a time in which the server was reading. Confined to the event loop.
final class KeepAliveTimer {
    private final EventExecutor loop;
    private final BooleanSupplier isPaused;
    private @Nullable Future<?> timer;
    private long lastActivityNanos;

    /// @param isPaused whether the server has stopped reading from the client
    KeepAliveTimer(EventExecutor loop, BooleanSupplier isPaused) {
        this.loop = loop;
        this.isPaused = isPaused;
    }

    void start(Duration timeout, Runnable onExpiry) {
        onActivity();
        check(lastActivityNanos, timeout, onExpiry);
    }

    void onActivity() {
        lastActivityNanos = loop.ticker().nanoTime();
    }

    void stop() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void check(long dueNanos, Duration timeout, Runnable onExpiry) {
        long now = loop.ticker().nanoTime();
        if (isPaused.getAsBoolean() || LateTimers.isLate(dueNanos, now)) {
            lastActivityNanos = now;
        }
        long deadline = lastActivityNanos + timeout.toNanos();
        if (deadline - now > 0) {
            timer = loop.schedule(() -> check(deadline, timeout, onExpiry), deadline - now, TimeUnit.NANOSECONDS);
        } else {
            onExpiry.run();
        }
    }
}
