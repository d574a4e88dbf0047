package dev.stationmaster.gateway.broker;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Lets the requests of many callers leave in one write, so that a broker stores them with one flush. While several
/// are unanswered, the writer rests until as many have gathered. A few callers wait for nobody. Thread-safe.
final class Gathering {
    /// Unanswered requests from which the writer rests.
    static final int CROWD = 4;

    /// Half of the client's buffer: after such a write, more may be waiting that did not fit.
    static final int FULL_BYTES = 32 * 1024;

    private final long restNanosMax;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger gathered = new AtomicInteger();
    private volatile @Nullable Thread resting;

    /// @param restMax for which an answer that takes long holds up others
    Gathering(Duration restMax) {
        restNanosMax = restMax.toNanos();
    }

    /// A request was given to the writer.
    void asked() {
        open.incrementAndGet();
        gathered.incrementAndGet();
        wake();
    }

    /// A request was answered or given up.
    void ended() {
        open.decrementAndGet();
        wake();
    }

    /// On the writer's thread, after a write of so many bytes.
    void rest(int writtenBytes) {
        long endTicks = System.nanoTime() + restNanosMax;
        resting = Thread.currentThread();
        long left = writtenBytes < FULL_BYTES ? restNanosMax : 0;
        while (left > 0 && isWorthResting()) {
            LockSupport.parkNanos(left);
            left = endTicks - System.nanoTime();
        }
        resting = null;
        gathered.set(0);
    }

    private boolean isWorthResting() {
        int unsent = gathered.get();
        int unanswered = open.get() - unsent;
        return unanswered >= CROWD && unsent < unanswered;
    }

    private void wake() {
        Thread writer = resting;
        if (writer != null && !isWorthResting()) {
            LockSupport.unpark(writer);
        }
    }
}
