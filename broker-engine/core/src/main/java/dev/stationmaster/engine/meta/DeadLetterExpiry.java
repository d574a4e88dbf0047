package dev.stationmaster.engine.meta;

import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.DeadLetterSequences;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.UnreadReports;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Reports the dead letters that a sweep is about to delete, and warns of those in the last quarter of their
/// retention, a day at most. Blocks.
final class DeadLetterExpiry {
    private static final Duration NOTICE_MAX = Duration.ofDays(1);
    private static final Duration EVENT_INTERVAL = Duration.ofHours(1);
    private static final String EXPIRED = " reached the retention of ";
    private static final int ENTRIES_SEARCHED = 1_000;

    private final MetadataStores stores;
    private final Duration retention;
    private final Duration notice;
    private final Instant now;

    DeadLetterExpiry(MetadataStores stores, Duration retention, Instant now) {
        this.stores = stores;
        this.retention = retention;
        this.notice = retention.dividedBy(4).compareTo(NOTICE_MAX) < 0 ? retention.dividedBy(4) : NOTICE_MAX;
        this.now = now;
    }

    /// Called before the deletion, so that a failure in between repeats a report instead of losing it.
    ///
    /// @return the messages of the expired dead letters
    List<DeadLetterSequences> report() {
        Instant limit = now.minus(retention);
        if (stores.deadLetters().count(DeadLetterChoice.ALL, limit.plus(notice)) == 0) {
            return List.of();
        }
        List<AuditEntry> reports = new ArrayList<>();
        for (String station : stores.deadLetters().countByStation().keySet()) {
            DeadLetterChoice ofStation = DeadLetterChoice.ofStation(station);
            long expired = stores.deadLetters().count(ofStation, limit);
            long expiring = stores.deadLetters().count(ofStation, limit.plus(notice)) - expired;
            if (expired > 0) {
                String message = describe(expired, station)
                        + EXPIRED
                        + describe(retention)
                        + (expired == 1 ? " and was deleted" : " and were deleted");
                reports.add(
                        wasReported(station, UnreadReports.REMOVED, EXPIRED, EVENT_INTERVAL)
                                ? UnreadReports.removedAgain(station, message, now)
                                : UnreadReports.removed(station, false, message, now));
            }
            if (expiring > 0 && !wasReported(station, UnreadReports.EXPIRING, "", notice)) {
                String message = describe(expiring, station) + " will be deleted within " + describe(notice)
                        + ", unless resent or the dead-letter retention is raised";
                reports.add(UnreadReports.expiring(station, message, now));
            }
        }
        List<DeadLetterSequences> sequences = stores.deadLetters().sequences(DeadLetterChoice.ALL, limit);
        if (!reports.isEmpty()) {
            stores.audit().addAll(reports);
        }
        return sequences;
    }

    private boolean wasReported(String station, String action, String phrase, Duration within) {
        return stores.audit().ofStation(station, ENTRIES_SEARCHED).stream()
                .anyMatch(entry -> entry.action().equals(action)
                        && entry.message().contains(phrase)
                        && entry.at().isAfter(now.minus(within)));
    }

    private static String describe(long letters, String station) {
        return letters + (letters == 1 ? " dead letter" : " dead letters") + " of station " + station;
    }

    private static String describe(Duration time) {
        return time.toMinutesPart() == 0 ? time.toHours() + " h" : time.toMinutes() + " min";
    }
}
