package dev.stationmaster.engine.group;

import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.time.WallClock;
import dev.stationmaster.engine.worker.Worker;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The clocks and threads of a [GroupLoop]. The deterministic simulation supplies its own, so code that runs on a loop
/// takes the time from here (or from [GroupScope#ticker]) and starts no thread by itself.
///
/// @param workers starts a worker; where it does not, the owner of the loop calls the `step` methods instead
/// @param background runs a named task that may block, outside the loop
record GroupRuntime(
        Ticker ticker, WallClock wallClock, Consumer<Worker> workers, BiConsumer<String, Runnable> background) {
    private static final String IDLE_NAME = "group background";

    /// A reader of a backlog has thousands of tasks a second, so threads are reused. The callers bound their number.
    private static final Executor THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            2,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name(IDLE_NAME).factory());

    static final GroupRuntime SYSTEM =
            new GroupRuntime(Ticker.system(), WallClock.system(), Worker::start, GroupRuntime::runNamed);

    private static void runNamed(String name, Runnable task) {
        THREADS.execute(() -> {
            Thread.currentThread().setName(name);
            task.run();
            Thread.currentThread().setName(IDLE_NAME);
        });
    }
}
