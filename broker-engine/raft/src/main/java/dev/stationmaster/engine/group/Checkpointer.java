package dev.stationmaster.engine.group;

import dev.stationmaster.engine.worker.Worker;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;

/// The one thread of a node that waits for disks: flushes partition files and writes checkpoints
/// (architecture.md#threads). Each
/// group has at most one task here.
final class Checkpointer implements AutoCloseable {
    private static final Duration CLOSE_MAX = Duration.ofSeconds(1);

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final Worker worker = Worker.of("checkpointer", tasks::take, Runnable::run);

    void start() {
        worker.start();
    }

    void submit(Runnable task) {
        tasks.add(task);
    }

    /// Waits until the tasks that were submitted so far are done.
    void awaitSubmitted() throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        submit(done::countDown);
        done.await();
    }

    boolean hasWork() {
        return !tasks.isEmpty();
    }

    /// Runs the next task on the calling thread. For a checkpointer that was not started, when it [#hasWork].
    void step() {
        tasks.remove().run();
    }

    Worker worker() {
        return worker;
    }

    /// Waits only a moment: what is not written yet is in the log.
    @Override
    public void close() {
        worker.close();
        worker.awaitEnd(CLOSE_MAX);
    }
}
