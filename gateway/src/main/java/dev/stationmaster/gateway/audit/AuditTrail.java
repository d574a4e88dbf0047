package dev.stationmaster.gateway.audit;

import dev.stationmaster.gateway.contract.ActivityView;
import dev.stationmaster.gateway.endpoint.AuditEvent;
import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.metadata.AuditStore;
import dev.stationmaster.metadata.AuditWriter;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/// Writes and reads the audit log. Thread-safe.
///
/// A row is there before the call is answered. While the metadata is away rows wait, up to a bound:
/// stopping a node must not wait for a database.
public final class AuditTrail implements AutoCloseable {
    private static final int PAGE_MAX = 1_000;

    private final AuditStore store;
    private final Clock clock;
    private final AuditWriter writer;

    public AuditTrail(AuditStore store, Clock clock) {
        this.store = store;
        this.writer = new AuditWriter(store);
        this.clock = clock;
    }

    /// Writes what a call did.
    ///
    /// @param isCertain false where the call failed in a way that leaves open what became of it
    /// @param fields values of a field of the call, none where it has no such field
    public void write(
            AuditEvent event, String user, String address, boolean isCertain, Function<String, List<String>> fields) {
        write(event, user, address, isCertain, fields, (message, _) -> message);
    }

    /// @param labels rewrites a message, given its entry's station; the other fields keep their stored names
    public void write(
            AuditEvent event,
            String user,
            String address,
            boolean isCertain,
            Function<String, List<String>> fields,
            BinaryOperator<String> labels) {
        Instant now = clock.instant();
        List<AuditEntry> entries = new AuditTemplate(event, fields)
                .fill().stream()
                        .map(entry -> new AuditEntry(
                                0,
                                entry.station(),
                                entry.action(),
                                entry.target(),
                                labels.apply(entry.message(), entry.station())
                                        + (isCertain ? "" : " (outcome unknown)"),
                                user,
                                address,
                                now))
                        .toList();
        writer.write(entries);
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

    @Override
    public void close() {
        writer.close();
    }
}
