package dev.stationmaster.engine.session;

import dev.stationmaster.engine.time.LateTimers;
import io.netty.util.concurrent.EventExecutor;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Closes a connection that leaves an operation incomplete. The time starts again with each completed operation and
/// each [#PROGRESS_BYTES], so a large message may arrive slowly, but single bytes do not keep a connection open.
/// Confined to the session's event loop.
final class OperationTimeout {
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    static final int PROGRESS_BYTES = 16 * 1024;

    private final EventExecutor loop;
    private final BooleanSupplier readsPaused;
    private final Runnable onTimeout;
    private @Nullable Future<?> timer;
    private boolean partial;
    private long progressNanos;
    private long bytesSinceProgress;

    /// @param readsPaused whether the server holds the client's bytes back; that time does not count
    OperationTimeout(EventExecutor loop, BooleanSupplier readsPaused, Runnable onTimeout) {
        this.loop = loop;
        this.readsPaused = readsPaused;
        this.onTimeout = onTimeout;
    }

    /// @param completed whether the bytes completed an operation
    /// @param endsPartial whether they end in the middle of one
    void onRead(int bytes, boolean completed, boolean endsPartial) {
        bytesSinceProgress += bytes;
        if (endsPartial && (completed || !partial || bytesSinceProgress >= PROGRESS_BYTES)) {
            restart();
        }
        partial = endsPartial;
        if (partial && timer == null) {
            timer = loop.schedule(this::check, TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    void restart() {
        progressNanos = loop.ticker().nanoTime();
        bytesSinceProgress = 0;
    }

    void stop() {
        partial = false;
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void check() {
        timer = null;
        if (!partial) {
            return;
        }
        if (readsPaused.getAsBoolean()
                || LateTimers.isLate(
                        progressNanos + TIMEOUT.toNanos(), loop.ticker().nanoTime())) {
            restart();
        }
        long remainingNanos = progressNanos + TIMEOUT.toNanos() - loop.ticker().nanoTime();
        if (remainingNanos > 0) {
            timer = loop.schedule(this::check, remainingNanos, TimeUnit.NANOSECONDS);
        } else {
            onTimeout.run();
        }
    }
}
