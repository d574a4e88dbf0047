package dev.stationmaster.metadata;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes rows of the audit log. While the database is unavailable or cannot be written, they wait here, up to a
/// bound. A row that it refuses goes to the program's log. Thread-safe.
public final class AuditWriter implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AuditWriter.class);
    private static final int WAITING_MAX = 10_000;
    private static final long REST_MILLIS = 250;
    private static final long REST_MILLIS_MAX = 2_000;
    private static final long CLOSE_MILLIS = 1_000;

    private final AuditStore store;

    /// Guarded by itself, as are the two fields below.
    private final List<AuditEntry> waiting = new ArrayList<>();

    private boolean isClosed;
    private @Nullable Thread writer;

    public AuditWriter(AuditStore store) {
        this.store = store;
    }

    /// Never blocks: the row is written a moment later.
    public void writeSoon(AuditEntry entry) {
        synchronized (waiting) {
            delay(List.of(entry));
        }
    }

    /// The rows are there when this returns, unless the metadata is away.
    public void write(List<AuditEntry> entries) {
        synchronized (waiting) {
            if (!waiting.isEmpty()) {
                delay(entries);
                return;
            }
        }
        int done = tryWrite(entries);
        if (done < entries.size()) {
            log.warn("The database cannot be written; audit log entries are queued and will be retried");
            synchronized (waiting) {
                delay(entries.subList(done, entries.size()));
            }
        }
    }

    /// Called with the lock.
    private void delay(List<AuditEntry> entries) {
        if (isClosed || waiting.size() + entries.size() > WAITING_MAX) {
            giveUp(entries);
            return;
        }
        if (waiting.isEmpty()) {
            writer = Thread.ofVirtual().name("audit").start(this::writeLate);
        }
        waiting.addAll(entries);
    }

    /// Ends when nothing waits any more.
    private void writeLate() {
        long restMillis = REST_MILLIS;
        while (true) {
            List<AuditEntry> late;
            synchronized (waiting) {
                try {
                    waiting.wait(isClosed ? 1 : restMillis);
                } catch (InterruptedException _) {
                    return;
                }
                late = List.copyOf(waiting);
            }
            int done = tryWrite(late);
            boolean isWritten = done == late.size();
            restMillis = isWritten ? REST_MILLIS : Math.min(2 * restMillis, REST_MILLIS_MAX);
            synchronized (waiting) {
                waiting.subList(0, done).clear();
                if ((isClosed && !isWritten) || waiting.isEmpty()) {
                    giveUp(waiting);
                    waiting.clear();
                    return;
                }
            }
        }
    }

    /// Writes the entries together, or one by one if the database refuses one of them.
    ///
    /// @return how many of the first entries are written or given up; the others may be tried again
    private int tryWrite(List<AuditEntry> entries) {
        try {
            store.addAll(entries);
            return entries.size();
        } catch (MetadataException e) {
            if (e.isTemporary()) {
                return 0;
            }
            if (entries.size() == 1) {
                log.error("Failed to write to the audit log", e);
                giveUp(entries);
                return 1;
            }
        }
        int done = 0;
        while (done < entries.size() && tryWrite(List.of(entries.get(done))) == 1) {
            done++;
        }
        return done;
    }

    private static void giveUp(List<AuditEntry> entries) {
        entries.forEach(
                entry -> log.error("Audit log entry was not stored: {} (user {})", entry.message(), entry.user()));
    }

    /// What still waits is tried once more; that is awaited for a second at most.
    @Override
    public void close() {
        Thread last;
        synchronized (waiting) {
            isClosed = true;
            waiting.notifyAll();
            last = writer;
        }
        try {
            if (last != null) {
                last.join(CLOSE_MILLIS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
