package dev.stationmaster.engine.worker;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/// A thread that does the same work again and again until it is closed, whatever happens in a turn: without it
/// publishers would wait for ever, or a log would be flushed no more, and nobody would know.
///
/// ```
/// waits for work ──▶ a turn ──▶ waits …
///        ▲             │ fails, with an error of the JVM too
///        └── a pause ◀─┘ 10 ms, doubled up to 1 s
/// ```
/// A failure is counted and reported by [FailureReport]. [#problem] tells when the work does not get on. Thread-safe.
public final class Worker implements AutoCloseable {
    private static final long PAUSE_MILLIS_MIN = 10;
    private static final long PAUSE_MILLIS_MAX = 1_000;

    /// A turn that takes longer hangs. Above the longest that the metadata's connections wait for an answer.
    private static final long TURN_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);

    /// Turns that fail in a row before it is said that the work does not get on.
    private static final int FAILED_TURNS_MAX = 3;

    /// How long after its last failure a worker counts as one that fails.
    private static final long FAILING_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final String name;
    private final Thread thread;
    private final LongSupplier ticker;
    private final FailureReport failures;

    /// Guarded by this, as are those below: only a thread that waits may be interrupted, since an interrupt closes the
    /// files that it writes.
    private boolean waits;

    private boolean closed;
    private long turnSince;
    private int failedInRow;
    private long failedAt;
    private String lastFailure = "";

    /// Whether nothing failed in the last turn. Confined to the thread.
    private boolean sound;

    /// Where work comes from.
    ///
    /// @param <T> one piece of work
    public interface Source<T> {
        /// Waits for the next piece, for as long as it takes.
        T next() throws InterruptedException;
    }

    /// What is done with a piece of work.
    ///
    /// @param <T> one piece of work
    public interface Turn<T> {
        /// @throws InterruptedException by [Worker#rest] alone: the worker is closed
        void run(T work) throws InterruptedException;
    }

    /// Waits between two turns.
    public interface Pause {
        void await() throws InterruptedException;
    }

    private interface Loop {
        void run(Worker worker);
    }

    private Worker(String name, LongSupplier ticker, Loop loop) {
        this.name = name;
        this.ticker = ticker;
        this.failures = new FailureReport(name, ticker);
        this.thread = Thread.ofPlatform().daemon().name(name).unstarted(() -> loop.run(this));
    }

    /// A worker that waits for what it has to do; it begins with [#start].
    public static <T> Worker of(String name, Source<T> source, Turn<T> turn) {
        return of(name, System::nanoTime, source, turn);
    }

    static <T> Worker of(String name, LongSupplier ticker, Source<T> source, Turn<T> turn) {
        return new Worker(name, ticker, worker -> worker.loop(source, turn));
    }

    /// A worker that does the same with pauses in between; it begins with [#start].
    ///
    /// @param first pause before the first turn
    /// @param pause at least a millisecond
    public static Worker every(String name, Duration first, Duration pause, Runnable turn) {
        if (pause.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "interval of task '" + name + "' is " + pause + ", below the minimum of 1 ms");
        }
        return paced(name, first, () -> Thread.sleep(pause), turn);
    }

    /// As [#every], with pauses of varying length.
    public static Worker paced(String name, Duration first, Pause pause, Runnable turn) {
        Pause[] next = {() -> Thread.sleep(first)};
        return of(
                name,
                () -> {
                    next[0].await();
                    next[0] = pause;
                    return pause;
                },
                rested -> turn.run());
    }

    public Worker start() {
        thread.start();
        return this;
    }

    private <T> void loop(Source<T> source, Turn<T> turn) {
        while (beginWait()) {
            try {
                T work = source.next();
                if (!beginTurn()) {
                    return;
                }
                sound = true;
                turn.run(work);
            } catch (InterruptedException stop) {
                // Closed, which ends the loop; or somebody else's interrupt, which must not.
            } catch (Throwable failure) {
                onFailure(failure);
                pause();
            }
        }
    }

    private synchronized boolean beginWait() {
        waits = true;
        turnSince = 0;
        failedInRow = sound ? 0 : failedInRow;
        return !closed;
    }

    private synchronized boolean beginTurn() {
        waits = false;
        turnSince = ticker.getAsLong();
        return !closed;
    }

    /// Runs a part of a turn whose failure must not keep the other parts from theirs.
    public void guard(Runnable part) {
        try {
            part.run();
        } catch (Throwable failure) {
            onFailure(failure);
        }
    }

    private void onFailure(Throwable failure) {
        sound = false;
        try {
            remember(failure);
            failures.onFailure(failure);
        } catch (Throwable unreported) {
            // Without memory or stack not even that works; the next one is tried again.
        }
    }

    private synchronized void remember(Throwable failure) {
        failedInRow++;
        failedAt = ticker.getAsLong();
        lastFailure = failure.toString();
    }

    private synchronized Duration pauseAfterFailure() {
        return Duration.ofMillis(Math.min(PAUSE_MILLIS_MAX, PAUSE_MILLIS_MIN << Math.min(failedInRow, 10)));
    }

    private void pause() {
        try {
            rest(pauseAfterFailure());
        } catch (InterruptedException stop) {
            // The loop looks whether it is closed.
        }
    }

    /// Waits within a turn, which does not count as hanging: for something outside that is away.
    ///
    /// @throws InterruptedException when the worker is closed
    public void rest(Duration pause) throws InterruptedException {
        if (!beginWait()) {
            throw new InterruptedException(name + " is closed");
        }
        Thread.sleep(pause);
        if (!beginTurn()) {
            throw new InterruptedException(name + " is closed");
        }
    }

    /// Lets a source go on that is parked by [LockSupport].
    public void wake() {
        LockSupport.unpark(thread);
    }

    /// Whether the caller is this worker.
    public boolean isHere() {
        return Thread.currentThread() == thread;
    }

    /// Turns and parts of turns that have failed.
    public long failures() {
        return failures.count();
    }

    /// Why the work does not get on, as a sentence; empty when it does, or when the worker is closed.
    public synchronized Optional<String> problem() {
        long now = ticker.getAsLong();
        if (closed || thread.getState() == Thread.State.NEW) {
            return Optional.empty();
        }
        if (!thread.isAlive()) {
            return Optional.of("task '" + name + "' has terminated");
        }
        if (turnSince != 0 && now - turnSince > TURN_NANOS_MAX) {
            return Optional.of(
                    "task '" + name + "' has been stuck for " + TimeUnit.NANOSECONDS.toSeconds(now - turnSince) + " s");
        }
        if (failedInRow >= FAILED_TURNS_MAX && now - failedAt < FAILING_NANOS) {
            return Optional.of("task '" + name + "' keeps failing: " + lastFailure);
        }
        return Optional.empty();
    }

    /// Ends it: at once while it waits, else after its turn. Does not wait for that.
    @Override
    public synchronized void close() {
        closed = true;
        if (waits) {
            thread.interrupt();
        }
    }

    /// Waits for the end after [#close].
    ///
    /// @return whether it has ended
    public boolean awaitEnd(Duration longest) {
        try {
            return thread.getState() == Thread.State.NEW || thread.join(longest);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
