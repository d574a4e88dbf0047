package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.jsapi.ReadPage;
import dev.stationmaster.engine.jsapi.ReadRequest;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.router.Subscription;
import java.nio.charset.StandardCharsets;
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
    private static final long PEER_TIMEOUT_MILLIS = 2000;
    private static final long CATCH_UP_TIMEOUT_SECONDS = 15;

    private final StationServices services;
    private final StationBackend backend;
    private final RecordTable table;
    private final String syncPrefix;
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

    RecordView(StationServices services, StationBackend backend, RecordTable table, String streamName) {
        this.services = services;
        this.backend = backend;
        this.table = table;
        this.syncPrefix = "_SM.SYNC." + streamName + ".";
    }

    void start() {
        backend.router().subscribe(syncPrefix + backend.node(), "", (_, request) -> onSyncRequest(request));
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

    /// As [#reached], and also waits up to 2 s for the other reachable nodes that have a view of the table.
    public CompletableFuture<Void> reachedEverywhere(long revision) {
        List<CompletableFuture<?>> all = new ArrayList<>(List.of(reached(revision)));
        backend.groups().nodes().forEach(member -> {
            if (member.node() != backend.node() && backend.router().hasInterest(syncPrefix + member.node())) {
                all.add(ask(syncPrefix + member.node(), revision));
            }
        });
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Boolean> ask(String subject, long revision) {
        CompletableFuture<Boolean> response = new CompletableFuture<>();
        String reply = services.newInbox() + "sync";
        // The link carries the interest before the request.
        Subscription inbox = backend.router().subscribe(reply, "", (_, _) -> response.complete(true));
        byte[] payload = Long.toString(revision).getBytes(StandardCharsets.US_ASCII);
        backend.router().deliver(subject, new Message(subject, reply, HeaderBlock.NONE, payload));
        return response.completeOnTimeout(false, PEER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .whenCompleteAsync((_, _) -> backend.router().unsubscribe(inbox), services.executor());
    }

    private void onSyncRequest(Message request) {
        String revision = new String(request.payload(), StandardCharsets.US_ASCII);
        if (revision.matches("\\d{1,18}") && request.hasReply()) {
            reached(Long.parseLong(revision))
                    .thenRun(() -> backend.router().deliver(request.reply(), Message.of(request.reply(), new byte[0])));
        }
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
