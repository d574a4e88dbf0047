package dev.stationmaster.engine.group;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A periodic task of a group loop whose period varies. Confined to the loop.
final class RepeatingTimer {

    private final EventLoop events;
    private final LongSupplier periodNanos;
    private final Runnable task;
    private GroupScope.@Nullable Timer next;

    RepeatingTimer(EventLoop events, LongSupplier periodNanos, Runnable task) {
        this.events = events;
        this.periodNanos = periodNanos;
        this.task = task;
    }

    /// Schedules the next run one period from now, in place of the pending one.
    void restart() {
        if (next != null) {
            next.cancel();
        }
        next = events.schedule(periodNanos.getAsLong(), () -> {
            restart();
            task.run();
        });
    }
}
