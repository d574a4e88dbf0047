package dev.stationmaster.metadata.memory;

import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.metadata.AuditStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The audit log in the order of writing.
final class MemoryAuditStore implements AuditStore {
    private final List<AuditEntry> entries = new ArrayList<>();
    private long lastId;

    @Override
    public synchronized void addAll(List<AuditEntry> added) {
        for (AuditEntry entry : added) {
            entries.add(copy(entry, ++lastId, entry.station(), entry.user()));
        }
    }

    @Override
    public synchronized List<AuditEntry> ofStation(String station, int limit) {
        return entries.reversed().stream()
                .filter(entry -> entry.station().equals(station))
                .sorted(Comparator.comparing(AuditEntry::at).reversed())
                .limit(limit)
                .toList();
    }

    @Override
    public synchronized List<AuditEntry> list(long below, int limit) {
        return entries.reversed().stream()
                .filter(entry -> entry.id() < below)
                .limit(limit)
                .toList();
    }

    @Override
    public synchronized int removeBefore(Instant limit) {
        int before = entries.size();
        entries.removeIf(entry -> entry.at().isBefore(limit));
        return before - entries.size();
    }

    synchronized void detachStation(String station) {
        entries.replaceAll(
                entry -> entry.station().equals(station) ? copy(entry, entry.id(), "", entry.user()) : entry);
    }

    synchronized void renameCreator(String user) {
        entries.replaceAll(entry ->
                entry.user().equals(user) ? copy(entry, entry.id(), entry.station(), user + "(deleted)") : entry);
    }

    private static AuditEntry copy(AuditEntry entry, long id, String station, String user) {
        return new AuditEntry(
                id, station, entry.action(), entry.target(), entry.message(), user, entry.address(), entry.at());
    }
}
