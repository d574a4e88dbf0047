package dev.stationmaster.engine.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts failures of something that goes on, and tells each kind once with its stack; repeats are counted and told
/// once a minute, so that what fails a thousand times a second does not fill the disk. Thread-safe.
public final class FailureReport {
    private static final Logger LOG = LoggerFactory.getLogger(FailureReport.class);
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// Kinds are places in our code: there are few, and those beyond are not told apart.
    private static final int KINDS_MAX = 64;

    private static final String OTHERS = "others";

    private final String name;
    private final LongSupplier ticker;
    private final AtomicLong count = new AtomicLong();
    private final Map<String, Kind> kinds = new HashMap<>();

    private static final class Kind {
        long untold;
        long toldAt;
    }

    /// @param name of what fails, such as `dead letters`
    public FailureReport(String name) {
        this(name, System::nanoTime);
    }

    FailureReport(String name, LongSupplier ticker) {
        this.name = name;
        this.ticker = ticker;
    }

    public void onFailure(Throwable failure) {
        count.incrementAndGet();
        long repeats = toTell(kind(failure));
        if (repeats == 1) {
            LOG.error("Task '{}' failed; will retry", name, failure);
        } else if (repeats > 1) {
            LOG.error("Task '{}' failed {} more times; will retry: {}", name, repeats, failure.toString());
        }
    }

    /// Failures so far.
    public long count() {
        return count.get();
    }

    /// @return how many failures the next line stands for, 0 when it is too soon for one
    private synchronized long toTell(String name) {
        long now = ticker.getAsLong();
        Kind kind = kinds.get(kinds.size() < KINDS_MAX || kinds.containsKey(name) ? name : OTHERS);
        if (kind == null) {
            kind = new Kind();
            kind.toldAt = now - REPEAT_NANOS;
            kinds.put(kinds.size() < KINDS_MAX ? name : OTHERS, kind);
        }
        kind.untold++;
        if (now - kind.toldAt < REPEAT_NANOS) {
            return 0;
        }
        long told = kind.untold;
        kind.untold = 0;
        kind.toldAt = now;
        return told;
    }

    private static String kind(Throwable failure) {
        StackTraceElement[] stack = failure.getStackTrace();
        return failure.getClass().getName() + (stack.length == 0 ? "" : " at " + stack[0]);
    }
}
