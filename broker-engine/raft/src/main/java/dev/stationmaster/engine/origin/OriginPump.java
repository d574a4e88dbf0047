package dev.stationmaster.engine.origin;

import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.worker.IdleDetector;
import dev.stationmaster.engine.worker.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;

/// The one thread that sends for all origins of a node and answers their commands. What waits for it is bounded by the
/// origins' windows.
public final class OriginPump {
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long IDLE_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration STOP_MAX = Duration.ofSeconds(1);
    private static final String NODE_STOPPED = "this node is shutting down";
    private static final String GROUP_REMOVED = "the Raft group was removed";

    /// Replaces the thread after [#stop]. The delay paces a handler that retries at once.
    private static final Executor AFTER_STOP = CompletableFuture.delayedExecutor(
            PERIOD_NANOS,
            TimeUnit.NANOSECONDS,
            task -> Thread.ofVirtual().name("origins").start(task));

    private final Ticker ticker;
    private final IdleDetector idle;
    private final Worker worker = Worker.of("origins", this::rest, this::turn);
    private final ConcurrentLinkedQueue<LongConsumer> inbox = new ConcurrentLinkedQueue<>();
    private final Set<Origin> closedWithCommands = new CopyOnWriteArraySet<>();
    private final AtomicBoolean wanted = new AtomicBoolean();
    /// Guards the origins' state that is confined to the pump. Held during each turn, and by [#sendOrWake].
    private final ReentrantLock turnLock = new ReentrantLock();

    private volatile List<Origin> origins = List.of();
    private volatile Runnable everyTurn = () -> {};
    private volatile boolean isStopped;

    /// When the next turn is due though nobody wakes the pump. Confined to it.
    private long nextTurn;

    public OriginPump(Ticker ticker) {
        this(ticker, IdleDetector.neverIdle());
    }

    /// @param idle its owner wakes the pump when an idle period ends
    public OriginPump(Ticker ticker, IdleDetector idle) {
        this.idle = idle;
        this.ticker = ticker;
        this.nextTurn = ticker.nanos();
    }

    /// @param turn done at each turn, at least ten times a second unless the node is idle
    public void start(List<Origin> served, Runnable turn) {
        attach(served, turn);
        worker.start();
    }

    /// As [#start], without the thread: the caller runs each turn by [#step].
    public void attach(List<Origin> served, Runnable turn) {
        origins = List.copyOf(served);
        everyTurn = turn;
    }

    /// Serves these origins from now on. Commands that wait in a dropped one fail.
    public void replaceOrigins(List<Origin> served) {
        List<Origin> before = origins;
        origins = List.copyOf(served);
        execute(_ -> before.stream().filter(origin -> !served.contains(origin)).forEach(this::close));
    }

    /// Nanoseconds until the next turn is due, 0 when it is due now. Confined to the pump.
    public long nanosToNextStep() {
        return wanted.get() ? 0 : Math.max(0, nextTurn - ticker.nanos());
    }

    /// Runs one turn on the calling thread. For a pump that was not started.
    public void step() {
        turn(ticker.nanos());
    }

    public void wake() {
        if (!wanted.get() && wanted.compareAndSet(false, true)) {
            if (isStopped) {
                AFTER_STOP.execute(this::failWaiting);
            } else {
                worker.wake();
            }
        }
    }

    /// As [#wake], but sends the origin's command on the calling thread if that needs no turn. Never blocks. An idle
    /// node takes a turn first, to check its disk and clock.
    public void sendOrWake(Origin origin) {
        if (origin.isClosed()) {
            closedWithCommands.add(origin);
            // A handler's retry waits for the next periodic turn, or it would keep the thread busy.
            if (isStopped || !turnLock.isHeldByCurrentThread()) {
                wake();
            }
        } else if (idle.isIdle() || wanted.get() || turnLock.isHeldByCurrentThread() || !trySendNow(origin)) {
            wake();
        }
    }

    private boolean trySendNow(Origin origin) {
        if (!turnLock.tryLock()) {
            return false;
        }
        try {
            return origin.trySendNow(ticker.nanos());
        } catch (RuntimeException | Error _) {
            // The pump sends the batch again, and reports a failure.
            return false;
        } finally {
            turnLock.unlock();
        }
    }

    /// Runs a task on the pump; it is given the ticker's time.
    public void execute(LongConsumer task) {
        inbox.add(task);
        wake();
    }

    /// Ends the thread. Commands that wait, and all later ones, fail; tasks still run.
    public void stop() {
        isStopped = true;
        worker.close();
        if (worker.awaitEnd(STOP_MAX)) {
            failWaiting();
        } else {
            AFTER_STOP.execute(this::failWaiting);
        }
    }

    private void failWaiting() {
        turnLock.lock();
        try {
            wanted.set(false);
            drain(ticker.nanos());
            origins.forEach(this::close);
        } finally {
            turnLock.unlock();
        }
    }

    private void close(Origin origin) {
        origin.close(isStopped ? NODE_STOPPED : GROUP_REMOVED);
    }

    public Worker worker() {
        return worker;
    }

    private Long rest() {
        long wait = nanosToNextStep();
        if (wait > 0) {
            LockSupport.parkNanos(this, wait);
        }
        return ticker.nanos();
    }

    private void turn(long now) {
        turnLock.lock();
        try {
            wanted.set(false);
            drain(now);
            worker.guard(everyTurn);
            nextTurn = now + (idle.isIdle() ? IDLE_PERIOD_NANOS : PERIOD_NANOS);
            for (Origin origin : origins) {
                worker.guard(() -> nextTurn = Math.min(nextTurn, origin.pump(ticker.nanos())));
            }
        } finally {
            turnLock.unlock();
        }
    }

    private void drain(long now) {
        for (LongConsumer task = inbox.poll(); task != null; task = inbox.poll()) {
            LongConsumer next = task;
            worker.guard(() -> next.accept(now));
        }
        // A command that a handler proposes during this loop waits for the next turn.
        for (Origin origin : List.copyOf(closedWithCommands)) {
            closedWithCommands.remove(origin);
            worker.guard(() -> close(origin));
        }
    }
}
