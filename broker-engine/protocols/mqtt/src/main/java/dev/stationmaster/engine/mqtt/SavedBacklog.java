package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads a session's [SavedMessage]s, one page at a time, and deletes those that are acknowledged. Confined to the
/// event loop.
final class SavedBacklog {
    private static final Logger LOG = LoggerFactory.getLogger(SavedBacklog.class);

    private final SessionScope scope;
    private final @Nullable SessionRecord session;
    private final String sessionId;
    private final Runnable onProgress;
    /// By station ID and partition: the highest sequence that the session's group has handed to this connection.
    private final Map<Long, Map<Integer, Long>> handedOver = new HashMap<>(0);
    /// The stations whose messages in flight still have their group's receipts. Their copies must stay untouched.
    private final Set<Long> delivering = new HashSet<>(0);
    /// The copies whose message this connection has sent, or has dealt with otherwise.
    private final Set<String> takenKeys = new HashSet<>(0);
    private final ArrayDeque<StoredRecord> page = new ArrayDeque<>(0);
    private CompletableFuture<Void> deletions = CompletableFuture.completedFuture(null);
    private long through;
    private boolean isReading;
    private boolean hasMorePages;
    private boolean mustRestart;

    record Entry(SavedMessage saved, Receipt receipt) {}

    /// @param session null unless it is persistent
    /// @param onProgress runs when [#poll] should be called again
    SavedBacklog(SessionScope scope, @Nullable SessionRecord session, Runnable onProgress) {
        this.scope = scope;
        this.session = session;
        this.onProgress = onProgress;
        this.sessionId = session == null ? scope.client().identity().connectionId() : session.id();
        this.hasMorePages = session != null && table().exists();
    }

    /// @param sequences a live view, by partition, of what the session's group on the station has handed over
    void track(long stationId, Map<Integer, Long> sequences) {
        handedOver.put(stationId, sequences);
        delivering.add(stationId);
    }

    /// Whether a message of this station can only be a copy from before this connection.
    boolean isFromEarlierConnection(long stationId) {
        return session != null && !handedOver.containsKey(stationId);
    }

    /// Whether the session's group has handed this message or a later one to this connection.
    boolean wasHandedOver(long stationId, StationMessage message) {
        Map<Integer, Long> sequences = handedOver.get(stationId);
        return sequences != null
                && message.partition() > 0
                && message.sequence() <= sequences.getOrDefault(message.partition(), 0L);
    }

    /// A copy of what the groups have handed to this connection.
    Map<Long, Map<Integer, Long>> handedOver() {
        Map<Long, Map<Integer, Long>> copy = new HashMap<>();
        handedOver.forEach((stationId, sequences) -> copy.put(stationId, Map.copyOf(sequences)));
        return copy;
    }

    boolean maybeSentEarlier(long stationId, StationMessage message) {
        return session != null
                && message.partition() > 0
                && session.sentEarlier().includes(stationId, message);
    }

    /// Reads again, because the copies from a station count once it is deleted.
    void restart(long deletedStationId) {
        delivering.remove(deletedStationId);
        if (table().exists()) {
            page.clear();
            hasMorePages = true;
            mustRestart = true;
        }
    }

    /// For a message in flight whose station was deleted: its acknowledgement now deletes its copy.
    Receipt receiptFor(MessagePosition at) {
        String key = SavedMessage.keyOf(scope.name(), sessionId, at.stationId(), at.partition(), at.sequence());
        takenKeys.add(key);
        return new Deletion(key);
    }

    /// While this holds, newer messages must wait.
    boolean isActive() {
        return hasMorePages || !page.isEmpty();
    }

    /// Whether the copies replace this message of the session's group. A resent message is never saved.
    boolean includes(long stationId, StationMessage message) {
        return session != null
                && message.partition() > 0
                && message.sequence() <= session.savedThrough(stationId, message.partition())
                && HeaderBlock.value(message.headerBlock(), ResentCopies.ORIGIN_HEADER) == null;
    }

    /// Completes when the deletions so far have ended. Never fails.
    CompletableFuture<Void> settled() {
        return deletions;
    }

    /// Null if there is none for now.
    @Nullable
    Entry poll() {
        for (StoredRecord record = page.pollFirst(); record != null; record = page.pollFirst()) {
            SavedMessage saved;
            try {
                saved = SavedMessage.parse(record);
            } catch (StationException e) {
                LOG.warn("Skipped a saved message: {}", e.getMessage());
                continue;
            }
            if (!isAvailable(saved) || !takenKeys.add(record.key())) {
                continue;
            }
            long expiresAt = saved.message().expiresAtMillis();
            Receipt receipt = new Deletion(record.key());
            if (isDue(saved) && (expiresAt == 0 || expiresAt > System.currentTimeMillis())) {
                return new Entry(saved, receipt);
            }
            receipt.ack();
        }
        if (hasMorePages && !isReading) {
            read();
        }
        return null;
    }

    private boolean isAvailable(SavedMessage saved) {
        String station = saved.message().station();
        return scope.client()
                        .topics()
                        .mayRead(station, saved.message().address().topic())
                && (saved.isOfDefaultStation()
                        || (!delivering.contains(saved.stationId())
                                && scope.client()
                                        .station(station)
                                        .filter(now -> now.id() == saved.stationId())
                                        .isEmpty()));
    }

    private boolean isDue(SavedMessage saved) {
        if (saved.isOfDefaultStation()) {
            return session != null && saved.isCommitted(session);
        }
        return !saved.share().isEmpty() || !wasHandedOver(saved.stationId(), saved.message());
    }

    private void read() {
        isReading = true;
        through = mustRestart ? 0 : through;
        mustRestart = false;
        scope.client()
                .onExecutor(table().page(SavedMessage.filterOf(scope.name(), sessionId), through))
                .whenComplete((next, failure) -> {
                    if (failure != null) {
                        scope.connection().fail(failure);
                        return;
                    }
                    isReading = false;
                    if (!mustRestart) {
                        page.addAll(next.records());
                        through = next.through();
                        hasMorePages = !next.isLast();
                    }
                    onProgress.run();
                });
    }

    private RecordTable table() {
        return scope.services().stations().table(SavedMessage.TABLE);
    }

    /// If it fails, the next connection sends the message again.
    private final class Deletion implements Receipt {
        private final String key;
        private @Nullable CompletableFuture<Void> deleted;

        Deletion(String key) {
            this.key = key;
        }

        @Override
        public void ack() {
            var _ = ackConfirmed();
        }

        @Override
        public CompletableFuture<Void> ackConfirmed() {
            if (deleted == null) {
                deleted = scope.client()
                        .onExecutor(table().delete(key, RecordTable.ANY))
                        .thenRun(() -> {});
                deletions = CompletableFuture.allOf(deletions, deleted.exceptionally(_ -> null));
            }
            return deleted;
        }
    }
}
