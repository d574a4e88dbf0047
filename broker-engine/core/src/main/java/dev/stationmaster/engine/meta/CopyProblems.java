package dev.stationmaster.engine.meta;

import dev.stationmaster.metadata.AuditStore;
import dev.stationmaster.metadata.OlderDatabase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What a copier could not bring from the metadata to the nodes. Each problem is logged once and listed in the node's
/// report until it is resolved. Thread-safe.
public final class CopyProblems {
    private static final Logger log = LoggerFactory.getLogger(CopyProblems.class);

    private final Map<String, String> bySubject = new ConcurrentSkipListMap<>();
    private volatile @Nullable AuditStore audit;

    /// Sets where an older database is reported, besides the log.
    public void recordIn(AuditStore store) {
        audit = store;
    }

    /// Not a lasting problem: the copier makes the nodes follow the database. See [OlderDatabase#report].
    void reportOlderDatabase(String subject, String effect) {
        AuditStore store = audit;
        if (store == null) {
            log.warn("The metadata database is older than the nodes' data. {}", effect);
        } else {
            OlderDatabase.report(store, subject, effect);
        }
    }

    /// @param subject what was to be copied
    void report(String subject, String problem) {
        if (!problem.equals(bySubject.put(subject, problem))) {
            log.warn(problem);
        }
    }

    void resolve(String subject) {
        bySubject.remove(subject);
    }

    void resolveIf(Predicate<String> subject) {
        bySubject.keySet().removeIf(subject);
    }

    /// One sentence each.
    public List<String> all() {
        return List.copyOf(bySubject.values());
    }
}
