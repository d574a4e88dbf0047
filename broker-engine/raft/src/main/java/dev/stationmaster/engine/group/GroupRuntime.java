package dev.stationmaster.engine.group;

import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.time.WallClock;
import dev.stationmaster.engine.worker.Worker;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The clocks and threads of a [GroupLoop]. The deterministic simulation supplies its own, so code that runs on a loop
/// takes the time from here (or from [GroupScope#ticker]) and starts no thread by itself.
///
/// @param workers starts a worker; where it does not, the owner of the loop calls the `step` methods instead
/// @param background runs a named task that may block, outside the loop
record GroupRuntime(
        Ticker ticker, WallClock wallClock, Consumer<Worker> workers, BiConsumer<String, Runnable> background) {
    static final GroupRuntime SYSTEM = new GroupRuntime(
            Ticker.system(),
            WallClock.system(),
            Worker::start,
            (name, task) -> Thread.ofPlatform().daemon().name(name).start(task));
}
