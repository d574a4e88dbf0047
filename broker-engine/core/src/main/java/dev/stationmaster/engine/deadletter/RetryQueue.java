package dev.stationmaster.engine.deadletter;

import dev.stationmaster.engine.worker.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;

/// Work that must be done however often it fails. One thread takes it in batches; what could not be done is tried again
/// after the others, with growing pauses while nothing gets on. Not bounded here: who adds sees to that. Thread-safe.
public final class RetryQueue<T> implements AutoCloseable {
    private static final long BATCH_BYTES = 8L << 20;
    private static final long PAUSE_MILLIS_MIN = 100;
    private static final long PAUSE_MILLIS_MAX = 10_000;

    private final int batchMax;
    private final ToLongFunction<T> bytes;
    private final Step<T> step;
    private final BlockingQueue<T> queue = new LinkedBlockingQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();
    private final Worker worker;

    /// Confined to the worker.
    private long pauseMillis = PAUSE_MILLIS_MIN;

    /// Does a batch, and may block.
    public interface Step<T> {
        /// @return what is to be tried again
        List<T> run(List<T> batch) throws InterruptedException;
    }

    /// @param batchMax how much a step gets at most
    /// @param bytes size of one, so that a step does not get too many large ones
    public RetryQueue(String name, int batchMax, ToLongFunction<T> bytes, Step<T> step) {
        this.batchMax = batchMax;
        this.bytes = bytes;
        this.step = step;
        this.worker = Worker.of(name, this::next, this::work);
    }

    public void start() {
        worker.start();
    }

    public void add(T work) {
        unfinished.incrementAndGet();
        queue.add(work);
    }

    /// The number of items that wait, without the running batch.
    public int size() {
        return queue.size();
    }

    /// The number of items that wait or are in the running batch.
    public int unfinished() {
        return unfinished.get();
    }

    public Worker worker() {
        return worker;
    }

    private void work(List<T> batch) throws InterruptedException {
        List<T> left = batch;
        try {
            left = step.run(batch);
        } finally {
            // After an unforeseen failure all of it.
            queue.addAll(left);
            unfinished.addAndGet(left.size() - batch.size());
        }
        if (left.size() == batch.size()) {
            worker.rest(Duration.ofMillis(pauseMillis));
            pauseMillis = Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX);
        } else {
            pauseMillis = PAUSE_MILLIS_MIN;
        }
    }

    private List<T> next() throws InterruptedException {
        List<T> batch = new ArrayList<>();
        long size = 0;
        T next = queue.take();
        while (next != null) {
            batch.add(next);
            size += bytes.applyAsLong(next);
            next = batch.size() < batchMax && size < BATCH_BYTES ? queue.poll() : null;
        }
        return batch;
    }

    /// Ends the thread; what is left is left undone.
    @Override
    public void close() {
        worker.close();
    }
}
