package dev.stationmaster.metadata;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes rows of the audit log. While the metadata is away they wait here, up to a bound; what can not be written goes
/// to the program's log. Thread-safe.
public final class AuditWriter implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AuditWriter.class);
    private static final int WAITING_MAX = 10_000;
    private static final long REST_MILLIS = 250;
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
        if (!tryWrite(entries)) {
            log.warn("The database is unavailable; audit log entries are queued and will be retried");
            synchronized (waiting) {
                delay(entries);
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
        while (true) {
            List<AuditEntry> late;
            synchronized (waiting) {
                try {
                    waiting.wait(REST_MILLIS);
                } catch (InterruptedException _) {
                    return;
                }
                late = List.copyOf(waiting);
            }
            boolean isWritten = tryWrite(late);
            synchronized (waiting) {
                if (isWritten) {
                    waiting.subList(0, late.size()).clear();
                }
                if ((isClosed && !isWritten) || waiting.isEmpty()) {
                    giveUp(waiting);
                    waiting.clear();
                    return;
                }
            }
        }
    }

    /// @return false when the same may be tried again
    private boolean tryWrite(List<AuditEntry> entries) {
        try {
            store.addAll(entries);
            return true;
        } catch (MetadataException e) {
            if (e.kind() == MetadataException.Kind.UNAVAILABLE) {
                return false;
            }
            log.error("Failed to write to the audit log", e);
            giveUp(entries);
            return true;
        }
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
