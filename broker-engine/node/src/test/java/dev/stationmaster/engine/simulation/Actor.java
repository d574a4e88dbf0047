package dev.stationmaster.engine.simulation;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// A thread of the product. It runs one step after a random latency whenever it has work.
final class Actor {
    static final long NEVER = Long.MAX_VALUE;

    private final Timeline timeline;
    private final Consumer<Runnable> process;
    private final LongSupplier nanosToStep;
    private final Runnable step;
    private final int latencyMillisMax;

    /// When the work is due for which a step is planned.
    private long plannedFor = NEVER;

    /// @param process runs a step unless the process has crashed
    Actor(
            Timeline timeline,
            Consumer<Runnable> process,
            LongSupplier nanosToStep,
            Runnable step,
            int latencyMillisMax) {
        this.timeline = timeline;
        this.process = process;
        this.nanosToStep = nanosToStep;
        this.step = step;
        this.latencyMillisMax = latencyMillisMax;
    }

    void plan() {
        if (plannedFor <= timeline.now()) {
            return;
        }
        long wait = nanosToStep.getAsLong();
        if (wait == NEVER || timeline.now() + wait >= plannedFor) {
            return;
        }
        long due = timeline.now() + wait;
        plannedFor = due;
        long latency = timeline.millis(0, latencyMillisMax + (timeline.oneIn(40) ? 60 : 0));
        timeline.after(wait + latency, () -> {
            if (plannedFor == due) {
                process.accept(this::stepIfDue);
            }
        });
    }

    private void stepIfDue() {
        plannedFor = NEVER;
        if (nanosToStep.getAsLong() == 0) {
            step.run();
        }
    }
}
