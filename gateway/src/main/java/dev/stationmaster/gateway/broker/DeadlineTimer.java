package dev.stationmaster.gateway.broker;

import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Runs one task at the earliest of many deadlines. A timer for each request would wake its thread for every message.
/// A run clears all deadlines, so the task must set the next one. Thread-safe.
final class DeadlineTimer {
    /// Deadlines that are this close together share a run, which is late by as much.
    private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ScheduledExecutorService executor;
    private final Runnable task;

    // Guarded by `this`.
    private @Nullable Future<?> next;
    private long nextDeadlineNanos;

    DeadlineTimer(ScheduledExecutorService executor, Runnable task) {
        this.executor = executor;
        this.task = task;
    }

    /// @throws RejectedExecutionException if the executor has been shut down
    synchronized void runBy(long deadlineNanos) {
        Future<?> pending = next;
        if (pending != null && deadlineNanos - nextDeadlineNanos >= 0) {
            return;
        }
        next = executor.schedule(this::run, deadlineNanos - System.nanoTime() + TOLERANCE_NANOS, TimeUnit.NANOSECONDS);
        nextDeadlineNanos = deadlineNanos;
        if (pending != null) {
            pending.cancel(false);
        }
    }

    private void run() {
        synchronized (this) {
            if (next != null) {
                // This may be an earlier run that had begun when it was replaced.
                next.cancel(false);
                next = null;
            }
        }
        task.run();
    }
}
