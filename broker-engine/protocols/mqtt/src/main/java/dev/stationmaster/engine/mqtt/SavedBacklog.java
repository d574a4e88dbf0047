package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationMessage;
import dev.stationmaster.engine.stationclient.StoredRecord;
import dev.stationmaster.engine.stationclient.TopicAddress;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads a resumed session's [SavedMessage]s, one page at a time, and deletes those that are acknowledged. Confined to
/// the event loop.
final class SavedBacklog {
    private static final Logger LOG = LoggerFactory.getLogger(SavedBacklog.class);

    private final SessionScope scope;
    private final @Nullable SessionRecord session;
    private final Runnable onProgress;
    private final ArrayDeque<StoredRecord> page = new ArrayDeque<>(0);
    private CompletableFuture<Void> deletions = CompletableFuture.completedFuture(null);
    private long through;
    private boolean isReading;
    private boolean hasMorePages;

    record Entry(SavedMessage saved, Receipt receipt) {}

    /// @param session null unless it is persistent
    /// @param onProgress runs when [#poll] should be called again
    SavedBacklog(SessionScope scope, @Nullable SessionRecord session, Runnable onProgress) {
        this.scope = scope;
        this.session = session;
        this.onProgress = onProgress;
        this.hasMorePages = session != null
                && session.saved() != null
                && scope.client().topics().mayReadSomeIn(TopicAddress.DEFAULT_STATION);
    }

    /// While this holds, newer messages must wait.
    boolean isActive() {
        return hasMorePages || !page.isEmpty();
    }

    /// Whether the copies replace this message of the session's group.
    boolean includes(long stationId, StationMessage message) {
        return session != null
                && message.partition() > 0
                && message.sequence() <= session.savedThrough(stationId, message.partition());
    }

    /// Completes when the deletions so far have ended. Never fails.
    CompletableFuture<Void> settled() {
        return deletions;
    }

    /// Null if there is none for now.
    @Nullable
    Entry poll() {
        if (session == null) {
            return null;
        }
        for (StoredRecord record = page.pollFirst(); record != null; record = page.pollFirst()) {
            SavedMessage saved;
            try {
                saved = SavedMessage.parse(record);
            } catch (StationException e) {
                LOG.warn("Skipped a saved message: {}", e.getMessage());
                continue;
            }
            long expiresAt = saved.message().expiresAtMillis();
            Receipt receipt = new Deletion(record.key());
            if (saved.isCommitted(session) && (expiresAt == 0 || expiresAt > System.currentTimeMillis())) {
                return new Entry(saved, receipt);
            }
            receipt.ack();
        }
        if (hasMorePages && !isReading) {
            read(session);
        }
        return null;
    }

    private void read(SessionRecord owner) {
        isReading = true;
        scope.client()
                .onExecutor(table().page(SavedMessage.filterOf(scope.name(), owner), through))
                .whenComplete((next, failure) -> {
                    if (failure != null) {
                        scope.connection().fail(failure);
                        return;
                    }
                    isReading = false;
                    page.addAll(next.records());
                    through = next.through();
                    hasMorePages = !next.isLast();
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
