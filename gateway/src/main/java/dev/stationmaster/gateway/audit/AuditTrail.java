package dev.stationmaster.gateway.audit;

import dev.stationmaster.gateway.contract.ActivityView;
import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.metadata.AuditStore;
import dev.stationmaster.metadata.MetadataException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes and reads the audit log. Thread-safe.
///
/// A row is there before the call is answered. While the metadata is away rows wait here, up to a bound:
/// stopping a node must not wait for a database.
public final class AuditTrail implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(AuditTrail.class);
    private static final int PAGE_MAX = 1_000;
    private static final int WAITING_MAX = 10_000;
    private static final long RETRY_MILLIS = 1_000;

    private final AuditStore store;
    private final Clock clock;

    /// Guarded by itself, as is `isClosed`.
    private final List<AuditEntry> waiting = new ArrayList<>();

    private boolean isClosed;

    public AuditTrail(AuditStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    /// Writes what a call did.
    ///
    /// @param isCertain false where the call failed in a way that leaves open what became of it
    /// @param fields values of a field of the call, none where it has no such field
    public void write(
            Change change, String user, String address, boolean isCertain, Function<String, List<String>> fields) {
        Instant now = clock.instant();
        List<AuditEntry> entries = change.tell(fields).stream()
                .map(told -> new AuditEntry(
                        0,
                        told.station(),
                        told.action(),
                        told.target(),
                        isCertain ? told.message() : told.message() + " (it is not known whether that was done)",
                        user,
                        address,
                        now))
                .toList();
        synchronized (waiting) {
            if (!waiting.isEmpty()) {
                delay(entries);
                return;
            }
        }
        if (!tryWrite(entries)) {
            log.warn("the audit log waits for the metadata");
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
            Thread.ofVirtual().name("audit").start(this::writeLate);
        }
        waiting.addAll(entries);
    }

    /// Ends when nothing waits any more.
    private void writeLate() {
        while (true) {
            List<AuditEntry> late;
            synchronized (waiting) {
                try {
                    waiting.wait(RETRY_MILLIS);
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
                if (isClosed || waiting.isEmpty()) {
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
            log.error("the audit log takes no rows", e);
            giveUp(entries);
            return true;
        }
    }

    private static void giveUp(List<AuditEntry> entries) {
        entries.forEach(entry -> log.error("not in the audit log: {} by {}", entry.message(), entry.user()));
    }

    /// Newest first, below the id `before`.
    public ActivityView list(long before, int limit) {
        int rows = Math.clamp(limit, 1, PAGE_MAX);
        List<ActivityView.Entry> entries = store.list(before, rows).stream()
                .map(entry -> new ActivityView.Entry(
                        entry.id(),
                        entry.at().toEpochMilli(),
                        entry.user(),
                        entry.address(),
                        entry.action(),
                        entry.target(),
                        entry.message()))
                .toList();
        return new ActivityView(
                entries, entries.size() < rows ? null : entries.getLast().id());
    }

    /// What still waits is tried once more.
    @Override
    public void close() {
        synchronized (waiting) {
            isClosed = true;
            waiting.notifyAll();
        }
    }
}
