package dev.stationmaster.metadata;

import java.time.Instant;

/// Reports of unread messages and dead letters whose deletion no ledger can count, because it ends with them or never
/// had them. They are kept in the audit log, from which the gateway makes events. The target is the station.
public final class UnreadReports {
    public static final String REMOVED = "unread-removed";
    public static final String EXPIRING = "unread-expiring";

    /// A report that makes no event, because a recent one of the same kind did or the deletion is routine.
    private static final String REMOVED_AGAIN = "unread-removed-again";

    private UnreadReports() {}

    public static AuditEntry removedAgain(String station, String message, Instant at) {
        return new AuditEntry(0, station, REMOVED_AGAIN, station, message, "system", "", at);
    }

    public static AuditEntry withoutEvent(AuditEntry report) {
        return new AuditEntry(
                0, report.station(), REMOVED_AGAIN, report.target(), report.message(), "system", "", report.at());
    }

    /// @param isStationDeleted its entries are deleted with a station, so this one must not be among them
    public static AuditEntry removed(String station, boolean isStationDeleted, String message, Instant at) {
        return new AuditEntry(0, isStationDeleted ? "" : station, REMOVED, station, message, "system", "", at);
    }

    public static AuditEntry expiring(String station, String message, Instant at) {
        return new AuditEntry(0, station, EXPIRING, station, message, "system", "", at);
    }
}
