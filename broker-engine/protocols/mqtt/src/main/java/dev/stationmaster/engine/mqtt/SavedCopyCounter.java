package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.contract.MqttSessionRequests.SavedCopies;
import dev.stationmaster.engine.stationclient.KeyFilter;
import dev.stationmaster.engine.stationclient.PartitionLog;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationServices;
import dev.stationmaster.engine.stationclient.StoredRecord;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Counts the [SavedMessage]s whose original is gone. The others still count as lag of their session's group.
/// Thread-safe; the methods block.
final class SavedCopyCounter {
    private static final long COUNT_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);
    private static final Set<KeyFilter> TOPICS = Set.of(KeyFilter.of("+/#"));

    private final StationServices stations;
    /// By session. The copies of an offline session change only together with its record.
    private final Map<String, Copies> cache = new ConcurrentHashMap<>();

    private record Partition(long stationId, int number) {}

    private record Original(Partition partition, long sequence) {}

    private record Copies(long revision, List<Original> originals) {}

    SavedCopyCounter(StationServices stations) {
        this.stations = stations;
    }

    /// Sessions that it does not reach in time are unknown; a later call gets further.
    SavedCopies countAll(List<StoredRecord> sessions) {
        cache.keySet().retainAll(sessions.stream().map(StoredRecord::key).collect(Collectors.toSet()));
        Map<String, Long> counts = new HashMap<>();
        Set<String> unknown = new HashSet<>();
        sessions.forEach(session -> unknown.add(session.key()));
        long deadline = System.nanoTime() + COUNT_NANOS_MAX;
        try {
            Map<Partition, Long> oldest = sessions.isEmpty() ? Map.of() : oldestSequences();
            for (StoredRecord session : sessions) {
                if (System.nanoTime() - deadline < 0) {
                    counts.put(
                            session.key(),
                            count(session.key(), SessionRecord.parse(session), session.revision(), oldest));
                    unknown.remove(session.key());
                }
            }
        } catch (StationException _) {
            // The remaining sessions are reported as unknown.
        }
        return new SavedCopies(counts, unknown);
    }

    long count(String name, SessionRecords.Revised session) {
        return session.record().saved() == null
                ? 0
                : count(name, session.record(), session.revision(), oldestSequences());
    }

    private long count(String name, SessionRecord session, long revision, Map<Partition, Long> oldest) {
        Copies copies = cache.get(name);
        if (copies == null || copies.revision() != revision || isDraining(session, copies)) {
            copies = new Copies(revision, read(name, session));
            cache.put(name, copies);
        }
        return copies.originals().stream()
                .filter(original -> original.sequence() < oldest.getOrDefault(original.partition(), Long.MAX_VALUE))
                .count();
    }

    private static boolean isDraining(SessionRecord session, Copies copies) {
        return session.presence().state() == SessionRecord.State.CONNECTED
                && !copies.originals().isEmpty();
    }

    private List<Original> read(String name, SessionRecord session) {
        List<Original> originals = new ArrayList<>();
        SavedMessage.forEach(stations.table(SavedMessage.TABLE), name, session, record -> {
            SavedMessage copy = SavedMessage.parse(record);
            if (copy.isCommitted(session)) {
                originals.add(new Original(
                        new Partition(copy.stationId(), copy.message().partition()),
                        copy.message().sequence()));
            }
        });
        return originals;
    }

    /// Of the messages with a topic: a pending schedule can be much older.
    private Map<Partition, Long> oldestSequences() {
        Map<Partition, Long> oldest = new HashMap<>();
        for (PartitionLog log : stations.partitionsOf(TopicAddress.DEFAULT_STATION)) {
            PartitionLog.Page page = log.read(0, TOPICS);
            oldest.put(
                    new Partition(log.stationId(), log.number()),
                    page.messages().isEmpty()
                            ? page.through() + 1
                            : page.messages().getFirst().sequence());
        }
        return oldest;
    }
}
