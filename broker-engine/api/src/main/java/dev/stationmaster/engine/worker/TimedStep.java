package dev.stationmaster.engine.worker;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Something that may never return, such as the close of a library's server: done on a thread of its own and waited for
/// no longer than it is worth. What is late is logged with what it waits for, interrupted and left behind.
public final class TimedStep {
    private static final Logger LOG = LoggerFactory.getLogger(TimedStep.class);
    private static final int FRAMES_MAX = 12;

    private final String name;
    private final Thread thread;
    private final long startNanos = System.nanoTime();

    /// Written by the thread before it ends, read after that.
    private @Nullable Throwable failure;

    /// What a step does.
    public interface Action {
        void run() throws Exception;
    }

    private TimedStep(String name, Action action) {
        this.name = name;
        this.thread = Thread.ofPlatform().daemon().name(name).unstarted(() -> {
            try {
                action.run();
            } catch (Throwable thrown) {
                failure = thrown;
            }
        });
    }

    /// Begins a step and goes on: several that were started together take as long as the slowest.
    ///
    /// @param name what it does, such as `closing the log of group meta`
    public static TimedStep start(String name, Action action) {
        TimedStep step = new TimedStep(name, action);
        step.thread.start();
        return step;
    }

    /// Begins a step and waits for its end.
    ///
    /// @return whether it ended in time and without a failure; the log tells what was wrong
    public static boolean run(String name, Duration longest, Action action) {
        return start(name, action).await(longest);
    }

    /// Waits for the end of the step.
    ///
    /// @param longest counted from the step's start
    /// @return whether it ended in time and without a failure; the log tells what was wrong
    public boolean await(Duration longest) {
        return await(longest, () -> false);
    }

    /// As [#await(Duration)], for a step whose last part is optional.
    ///
    /// @param isEnough asked if the step is late: whether its essential part is done, so that no warning is due
    public boolean await(Duration longest, BooleanSupplier isEnough) {
        boolean ended = false;
        try {
            ended = thread.join(longest.minusNanos(System.nanoTime() - startNanos));
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
        if (!ended && isEnough.getAsBoolean()) {
            LOG.debug("Skipping the rest of {} after {}. Stack trace: {}", name, longest, whereItIs());
            thread.interrupt();
            return true;
        }
        if (!ended) {
            LOG.warn("Timed out {} after {}; no longer waiting for it. Stack trace: {}", name, longest, whereItIs());
            thread.interrupt();
            return false;
        }
        Throwable thrown = failure;
        if (thrown != null) {
            LOG.warn("Error while {}", name, thrown);
        }
        return thrown == null;
    }

    private String whereItIs() {
        return Arrays.stream(thread.getStackTrace())
                .limit(FRAMES_MAX)
                .map(frame -> "at " + frame)
                .collect(Collectors.joining(", "));
    }
}
