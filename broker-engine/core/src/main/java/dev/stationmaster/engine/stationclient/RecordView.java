package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.jsapi.ReadPage;
import dev.stationmaster.engine.jsapi.ReadRequest;
import dev.stationmaster.engine.meta.StreamRef;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's copy of a [RecordTable], which follows the table's stream. It may skip values that were overwritten
/// quickly. Thread-safe; observers run and futures complete on the services' thread.
public final class RecordView {
    private static final Logger LOG = LoggerFactory.getLogger(RecordView.class);
    private static final long WAIT_MILLIS = 2000;
    private static final long ABSENT_POLL_MILLIS = 250;
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);
    private static final long CATCH_UP_TIMEOUT_SECONDS = 15;

    private final StationServices services;
    private final RecordTable table;
    private final PeerRequests peers;
    private final Map<String, StoredRecord> records = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();

    // Confined to the services' thread.
    private final List<Observer> observers = new ArrayList<>();
    private final NavigableMap<Long, CompletableFuture<Void>> awaited = new TreeMap<>();
    private long streamId;
    private long through;
    private long heardNanos = System.nanoTime();
    private boolean isReading;

    /// While everything is read again: the keys that have not come yet.
    private @Nullable Set<String> unconfirmed;

    /// Hears of changes. Must not block.
    public interface Observer {
        /// @param record empty if the key was deleted
        void onChange(String key, Optional<StoredRecord> record);
    }

    RecordView(StationServices services, RecordTable table, String streamName) {
        this.services = services;
        this.table = table;
        this.peers = services.servePeers(streamName, this::onSyncRequest);
    }

    void start() {
        services.executor().execute(this::read);
        services.scheduler()
                .scheduleWithFixedDelay(this::read, ABSENT_POLL_MILLIS, ABSENT_POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    public Optional<StoredRecord> get(String key) {
        return Optional.ofNullable(records.get(key));
    }

    /// A live view in no order.
    public Collection<StoredRecord> all() {
        return Collections.unmodifiableCollection(records.values());
    }

    /// The observer first hears of each record that is there.
    public void observe(Observer observer) {
        services.executor().execute(() -> {
            observers.add(observer);
            records.values().forEach(record -> observer.onChange(record.key(), Optional.of(record)));
        });
    }

    /// Completes once the table was read to its end and the observers have heard of it; waits as long as that takes.
    public CompletableFuture<Void> loaded() {
        return loaded.thenRunAsync(() -> {}, services.executor());
    }

    /// Completes when this node's observers have heard of a revision. Fails with a timeout if that takes long.
    public CompletableFuture<Void> reached(long revision) {
        return CompletableFuture.completedFuture(revision)
                .thenComposeAsync(
                        _ -> {
                            read();
                            return revision <= through
                                    ? CompletableFuture.<Void>completedFuture(null)
                                    : awaited.computeIfAbsent(revision, _ -> new CompletableFuture<>());
                        },
                        services.executor())
                .orTimeout(CATCH_UP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /// As [#reached] for everything that was written before this call.
    public CompletableFuture<Void> caughtUp() {
        return table.lastRevision().thenCompose(this::reached);
    }

    /// As [#reached], and also waits up to 2 s for the other reachable nodes that have a view of the table.
    public CompletableFuture<Void> reachedEverywhere(long revision) {
        byte[] request = Long.toString(revision).getBytes(StandardCharsets.US_ASCII);
        return CompletableFuture.allOf(reached(revision), peers.askOthers(request, PEER_TIMEOUT))
                .thenRunAsync(() -> {}, services.executor());
    }

    private CompletableFuture<byte[]> onSyncRequest(byte[] request) {
        String revision = new String(request, StandardCharsets.US_ASCII);
        return reached(revision.matches("\\d{1,18}") ? Long.parseLong(revision) : 0)
                .thenApply(_ -> new byte[0]);
    }

    private void read() {
        if (isReading) {
            return;
        }
        StreamRef stream = table.stream();
        if (stream == null) {
            streamId = 0;
            through = 0;
            List.copyOf(records.keySet()).forEach(key -> apply(key, null));
            loaded.complete(null);
            return;
        }
        // After a long outage, deletions may have left the stream unseen.
        if (stream.id() != streamId || System.nanoTime() - heardNanos > RecordTable.TOMBSTONE_TTL.toNanos() / 2) {
            streamId = stream.id();
            through = 0;
            heardNanos = System.nanoTime();
            unconfirmed = new HashSet<>(records.keySet());
        }
        isReading = true;
        long waitMillis = unconfirmed == null ? WAIT_MILLIS : 0;
        services.reader()
                .read(streamId, new ReadRequest(through + 1, List.of(), RecordTable.PAGE_BYTES, waitMillis))
                .whenCompleteAsync(
                        (page, failure) -> {
                            isReading = false;
                            if (failure == null) {
                                onPage(page);
                                read();
                            }
                        },
                        services.executor());
    }

    private void onPage(ReadPage page) {
        heardNanos = System.nanoTime();
        Set<String> missing = unconfirmed;
        for (StoredRecord record : table.recordsOf(page)) {
            if (missing != null) {
                missing.remove(record.key());
            }
            apply(record.key(), record.value().length == 0 ? null : record);
        }
        through = page.through();
        if (missing != null && through >= page.last()) {
            unconfirmed = null;
            missing.forEach(key -> apply(key, null));
            loaded.complete(null);
        }
        while (!awaited.isEmpty() && awaited.firstKey() <= through) {
            awaited.pollFirstEntry().getValue().complete(null);
        }
    }

    private void apply(String key, @Nullable StoredRecord record) {
        StoredRecord previous = record == null ? records.remove(key) : records.put(key, record);
        if (record == null ? previous == null : previous != null && previous.revision() == record.revision()) {
            return;
        }
        for (Observer observer : observers) {
            try {
                observer.onChange(key, Optional.ofNullable(record));
            } catch (RuntimeException e) {
                // One unreadable record must not hide the others.
                LOG.error("Failed to apply record {}", key, e);
            }
        }
    }
}
