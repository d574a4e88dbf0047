package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.contract.StopTimeouts;
import dev.stationmaster.engine.worker.TimedStep;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/// What was started, closed in reverse order, each within a time: what hangs does not keep the rest from its end.
/// Thread-safe: what is started while this closes is closed at once.
final class Steps implements AutoCloseable {
    private static final Duration CLOSE_MAX = Duration.ofSeconds(3);

    /// For what holds files and leaderships. It has shorter times for its own steps.
    private static final Duration CLOSE_STREAMS_MAX = StopTimeouts.NODE_CLOSE;

    /// For all steps together. Those that are left then get a moment each, enough where nothing hangs.
    private static final Duration CLOSE_ALL_MAX = StopTimeouts.NODE_CLOSE;

    private static final Duration MOMENT = Duration.ofMillis(100);

    private final Deque<Step> started = new ArrayDeque<>();
    private boolean closed;
    private long closeBeforeNanos;

    private record Step(String name, Duration closeMax, AutoCloseable what) {}

    /// To be closed before all others.
    synchronized void add(String name, AutoCloseable what) {
        put(new Step(name, CLOSE_MAX, what), true);
    }

    /// To be closed before all others: streams with their groups.
    synchronized void addStreams(String name, AutoCloseable what) {
        put(new Step(name, CLOSE_STREAMS_MAX, what), true);
    }

    /// To be closed after all others.
    synchronized void addBelow(String name, AutoCloseable what) {
        put(new Step(name, CLOSE_STREAMS_MAX, what), false);
    }

    private void put(Step step, boolean first) {
        if (closed) {
            close(step);
        } else if (first) {
            started.addFirst(step);
        } else {
            started.addLast(step);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeBeforeNanos = System.nanoTime() + CLOSE_ALL_MAX.toNanos();
        while (!started.isEmpty()) {
            close(started.removeFirst());
        }
    }

    private void close(Step step) {
        Duration left = Duration.ofNanos(Math.max(MOMENT.toNanos(), closeBeforeNanos - System.nanoTime()));
        Duration longest = left.compareTo(step.closeMax()) < 0 ? left : step.closeMax();
        TimedStep.run("closing " + step.name(), longest, step.what()::close);
    }
}
