package dev.stationmaster.engine.group;

import dev.stationmaster.engine.group.LoopQueue.Item;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.time.Ticker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the entries, tasks and timers of a [GroupLoop] on one thread, in turns. Entries wait in order while apply is
/// blocked, and each is released to the log whether or not it was applied.
final class EventLoop {
    /// One logger covers a replica and its loop.
    private static final Logger LOG = LoggerFactory.getLogger(GroupLoop.class);

    private static final int TURN_ITEMS_MAX = 256;

    /// One failed task in so many is written to the log.
    private static final int REPORTED_EACH = 1000;

    private final GroupId group;
    private final Ticker ticker;
    private final Handler handler;
    private final LoopQueue queue = new LoopQueue();
    private final LoopTimers timers = new LoopTimers();
    private final HeldEntries held;
    private final List<Item> items = new ArrayList<>(TURN_ITEMS_MAX);
    private final CountDownLatch stopped = new CountDownLatch(1);

    /// The thread that runs the turns. Any other reads null or this one, so it needs no fence.
    private @Nullable Thread thread;

    private long failedTasks;

    /// Called on the loop's thread.
    interface Handler {
        boolean isApplyBlocked();

        void apply(Item.Entry entry);

        /// Called before a task or timer can observe the entries applied so far.
        void finishEntries();

        void endOfTurn();

        /// The replica must not apply further entries.
        void onFailure(String reason);

        /// The thread is ending although the loop was not stopped.
        void onUnexpectedExit();
    }

    EventLoop(GroupId group, Ticker ticker, Handler handler) {
        this.group = group;
        this.ticker = ticker;
        this.handler = handler;
        this.held = new HeldEntries(handler::isApplyBlocked, ticker);
    }

    void startThread() {
        Thread.ofPlatform().daemon().name("group " + group).start(this::run);
    }

    void submit(Item.Entry entry) {
        if (!queue.putEntry(entry)) {
            entry.applied().run();
        }
    }

    /// @return false if the loop has stopped
    boolean execute(Runnable task) {
        return queue.putTask(task);
    }

    /// Runs the task after the entries submitted before it, including held ones.
    void executeAfterEntries(Runnable task) {
        queue.putTask(() -> {
            if (!held.tryHold(new Item.Task(task))) {
                task.run();
            }
        });
    }

    /// @return false if the queue did not accept the request
    boolean offerRequest(Runnable request) {
        return queue.offerRequest(request);
    }

    GroupScope.Timer schedule(long delayNanos, Runnable task) {
        return timers.add(ticker.nanos() + Math.max(0, delayNanos), task);
    }

    boolean inLoop() {
        return Thread.currentThread() == thread;
    }

    void runInLoop(Runnable task) {
        if (inLoop()) {
            task.run();
        } else {
            queue.putTask(task);
        }
    }

    boolean isHolding() {
        return held.isHolding();
    }

    void discardHeld() {
        held.discard();
    }

    /// Rejects further work and drops what is queued.
    void closeQueue() {
        skip(queue.close());
    }

    void markStopped() {
        stopped.countDown();
    }

    void awaitStopped() throws InterruptedException {
        stopped.await();
    }

    void awaitStopped(long timeoutMillis) throws InterruptedException {
        stopped.await(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    private void run() {
        thread = Thread.currentThread();
        boolean running = true;
        while (running && stopped.getCount() > 0) {
            running = turn(timers.nanosToNext(ticker.nanos()));
        }
        if (stopped.getCount() > 0) {
            handler.onUnexpectedExit();
        }
    }

    /// Runs one turn on the calling thread, without waiting. For a loop whose thread was not started.
    void step() {
        thread = Thread.currentThread();
        turn(0);
        thread = null;
    }

    /// Nanoseconds until [#step] has work, 0 when it has some now.
    long nanosToNextStep() {
        return queue.isEmpty() ? timers.nanosToNext(ticker.nanos()) : 0;
    }

    /// @return false when the loop cannot continue
    private boolean turn(long waitNanos) {
        int handled = 0;
        try {
            queue.take(items, TURN_ITEMS_MAX, waitNanos);
            while (handled < items.size() && stopped.getCount() > 0) {
                handle(items.get(handled++));
            }
            if (stopped.getCount() == 0) {
                return false;
            }
            handler.finishEntries();
            timers.run(ticker.nanos(), this::runTask);
            releaseHeld();
            handler.endOfTurn();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            handler.onFailure("the group's thread was interrupted");
        } catch (Throwable e) {
            LOG.error("[group {}] The event loop failed", group, e);
            handler.onFailure("the event loop failed: " + e);
        } finally {
            if (handled < items.size()) {
                skip(items.subList(handled, items.size()));
            }
            items.clear();
        }
        return false;
    }

    private void releaseHeld() {
        if (held.isTimedOut()) {
            handler.onFailure("a damaged record was not repaired within " + HeldEntries.TIMEOUT.toSeconds() + " s");
        }
        for (Item item = held.poll(); item != null; item = held.poll()) {
            process(item);
            handler.finishEntries();
        }
    }

    private void handle(Item item) {
        if (!(item instanceof Item.Entry) || !held.tryHold(item)) {
            process(item);
        }
    }

    private void process(Item item) {
        switch (item) {
            case Item.Entry entry -> {
                try {
                    handler.apply(entry);
                } finally {
                    queue.release(entry);
                    entry.applied().run();
                }
            }
            case Item.Task(Runnable run) -> {
                handler.finishEntries();
                runTask(run);
            }
        }
    }

    /// Only apply changes what is replicated, so a task that fails leaves that whole: it is reported, and the loop
    /// goes on with the others.
    void runTask(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            if (failedTasks++ % REPORTED_EACH == 0) {
                LOG.error("[group {}] A task failed ({} failures so far); continuing", group, failedTasks, e);
            }
        }
    }

    /// The log waits for each entry that it has handed over, also when it closes.
    private static void skip(Iterable<Item> unhandled) {
        for (Item item : unhandled) {
            if (item instanceof Item.Entry entry) {
                entry.applied().run();
            }
        }
    }
}
