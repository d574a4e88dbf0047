package dev.stationmaster.metadata;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports that the database was replaced by an older copy. They are kept in the audit log, where `up` and `doctor`
/// find them.
public final class OlderDatabase {
    private static final Logger LOG = LoggerFactory.getLogger(OlderDatabase.class);
    private static final String ACTION = "database-older";
    private static final int ENTRIES_SEARCHED = 200;

    private OlderDatabase() {}

    /// Logs and records a report, unless a recent one has the same subject.
    ///
    /// @param subject identifies the finding, such as `users@12`
    /// @param effect full sentences: what changed, and the remedy
    public static void report(AuditStore audit, String subject, String effect) {
        if (recent(audit).noneMatch(entry -> entry.target().equals(subject))) {
            String message = "The metadata database is older than the cluster's other data. " + effect;
            audit.addAll(List.of(new AuditEntry(0, "", ACTION, subject, message, "system", "", Instant.now())));
            LOG.warn("{}", message);
        }
    }

    /// The reports since a time, oldest first.
    public static List<String> reports(AuditStore audit, Instant sinceInclusive) {
        return recent(audit)
                .filter(entry -> !entry.at().isBefore(sinceInclusive))
                .map(AuditEntry::message)
                .toList()
                .reversed();
    }

    /// Reads the reports over a connection of its own; empty if the database is unavailable.
    public static List<String> reports(MetadataConfig database, Instant sinceInclusive) {
        try (MetadataStores stores = MetadataStores.open(database)) {
            return reports(stores.audit(), sinceInclusive);
        } catch (MetadataException failure) {
            LOG.debug("Failed to read the audit log: {}", failure.getMessage());
            return List.of();
        }
    }

    private static Stream<AuditEntry> recent(AuditStore audit) {
        return audit.list(Long.MAX_VALUE, ENTRIES_SEARCHED).stream()
                .filter(entry -> entry.action().equals(ACTION));
    }
}
