package dev.stationmaster.engine.stationclient;

import dev.stationmaster.engine.contract.ClientFlows;
import dev.stationmaster.engine.jsapi.ReadPage;
import dev.stationmaster.engine.jsapi.ReadRequest;
import dev.stationmaster.engine.meta.StationRef;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.partition.StoredMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Receives a station's matching messages without a group, in each partition's order and without gaps, also across
/// leader changes. It normally shares the node's [PartitionTail]. When its buffer is full it falls behind, and reads
/// for itself as its client polls, until it has caught up. Nothing arrives once the station is deleted.
///
/// The public methods are for the client's executor; the cursors are confined to the services' thread.
public final class TopicListener {
    private static final int BUFFER_BYTES_MAX = 1 << 20;

    /// While the node's listeners together buffer more than this, each gets [#SMALL_BUFFER_BYTES].
    private static final long NODE_BYTES_MAX = 32L << 20;

    private static final int SMALL_BUFFER_BYTES = 4096;
    private static final int CATCH_UP_BYTES = 128 * 1024;
    private static final int MESSAGE_OVERHEAD_BYTES = 128;
    private static final double SAMPLE_SECONDS_MIN = 2;
    private static final double SAMPLE_SECONDS_MAX = 15;

    private final StationClient client;
    private final StationServices services;
    private final StationRef station;
    private final Runnable onAvailable;
    private final AtomicLong nodeBytes;
    private final List<Cursor> cursors = new ArrayList<>(1);

    /// Cursors that read for themselves, in rotation.
    private final ArrayDeque<Cursor> behind = new ArrayDeque<>(1);

    private boolean isCatchingUp;
    /// Set on the client's executor.
    private volatile @Nullable Runnable onOvertaken;

    // Guarded by `this`.
    private final ArrayDeque<StationMessage> buffer = new ArrayDeque<>(1);
    private long bufferBytes;
    private boolean isAwaited = true;
    private boolean isBehind;
    private boolean isClosed;
    private long polledSinceSample;
    private long sampledNanos = System.nanoTime();
    private @Nullable Double perSecond;

    /// The listener's position in one partition.
    final class Cursor {
        final StreamRef partition;
        List<String> filters;
        private long next;
        private boolean isLive;
        /// The sequence of the last matching message that it has seen, unless that expires; otherwise 0.
        private long anchor;

        Cursor(StreamRef partition, List<String> filters, long next) {
            this.partition = partition;
            this.filters = filters;
            this.next = next;
        }

        void onLive(StoredMessage message) {
            if (!isLive || message.sequence() < next) {
                return;
            }
            if (hasRoom()) {
                anchor = 0;
                next = message.sequence() + 1;
                add(this, message);
            } else {
                next = message.sequence();
                anchorAt(this, message);
                fallBehind(this);
            }
        }
    }

    TopicListener(StationClient client, StationRef station, Runnable onAvailable) {
        this.client = client;
        this.services = client.services();
        this.station = station;
        this.onAvailable = onAvailable;
        this.nodeBytes = services.listenerBytes();
    }

    /// @param after for each partition, the sequence after which to begin
    /// @param last for each partition, its last sequence
    void open(List<KeyFilter> filters, List<Long> after, List<Long> last) {
        services.executor().execute(() -> {
            for (int i = 0; i < station.partitions().size(); i++) {
                StreamRef partition = station.partitions().get(i);
                Cursor cursor = new Cursor(partition, KeyFilter.subjects(filters, partition), after.get(i) + 1);
                cursors.add(cursor);
                services.attach(cursor, last.get(i));
                place(cursor);
            }
        });
    }

    /// Replaces the filters without a gap for the keys that both match. The new ones apply to everything that is stored
    /// after this call, and possibly to earlier messages. Not after [#close].
    public void setFilters(List<KeyFilter> filters) {
        services.executor().execute(() -> {
            for (Cursor cursor : cursors) {
                services.detach(cursor);
                cursor.filters = KeyFilter.subjects(filters, cursor.partition);
                services.attach(cursor, cursor.next - 1);
            }
        });
    }

    /// Sets what runs on the client's executor when the station has removed messages up to the position of a listener
    /// that is behind, which has then probably missed some. It runs before any later message is returned.
    public void onOvertaken(Runnable action) {
        onOvertaken = action;
    }

    /// The next message. After an empty result, `onAvailable` runs when there is one.
    public Optional<StationMessage> poll() {
        while (true) {
            StationMessage message;
            synchronized (this) {
                message = buffer.pollFirst();
                if (message == null) {
                    isAwaited = true;
                    if (isBehind) {
                        services.executor().execute(this::catchUp);
                    }
                    return Optional.empty();
                }
                count(-sizeOf(message));
                polledSinceSample++;
            }
            if (!message.isExpired()) {
                return Optional.of(message);
            }
        }
    }

    /// Completes on the client's executor: whether [#poll] has returned all that matches up to these sequences.
    ///
    /// @param sequences one for each partition
    public CompletableFuture<Boolean> hasReturned(List<Long> sequences) {
        return client.onExecutor(CompletableFuture.supplyAsync(() -> isPast(sequences), services.executor()));
    }

    /// As [#hasReturned], but the messages may still be in the buffer, which outlasts the station.
    public CompletableFuture<Boolean> hasBuffered(List<Long> sequences) {
        return client.onExecutor(CompletableFuture.supplyAsync(() -> hasRead(sequences), services.executor()));
    }

    private boolean hasRead(List<Long> sequences) {
        for (int i = 0; i < cursors.size(); i++) {
            Cursor cursor = cursors.get(i);
            long read = Math.max(cursor.next - 1, cursor.isLive ? services.tailPosition(cursor.partition) : 0);
            if (read < sequences.get(i)) {
                return false;
            }
        }
        return true;
    }

    private synchronized boolean isPast(List<Long> sequences) {
        return hasRead(sequences)
                && buffer.stream().allMatch(message -> message.sequence() > sequences.get(message.partition() - 1));
    }

    public void close() {
        synchronized (this) {
            isClosed = true;
            buffer.clear();
            count(-bufferBytes);
        }
        client.onClosed(this);
        services.executor().execute(() -> {
            behind.clear();
            cursors.forEach(services::detach);
        });
    }

    long clientId() {
        return client.identity().clientId();
    }

    /// With the rate since the previous sample, which is unknown if that was long ago. Any thread.
    synchronized ClientFlows.Listening sample(long nowNanos) {
        double seconds = (nowNanos - sampledNanos) / 1e9;
        if (seconds >= SAMPLE_SECONDS_MIN) {
            perSecond = seconds <= SAMPLE_SECONDS_MAX || polledSinceSample == 0
                    ? (Double) (polledSinceSample / seconds)
                    : null;
            polledSinceSample = 0;
            sampledNanos = nowNanos;
        }
        return new ClientFlows.Listening(station.name(), perSecond);
    }

    private void place(Cursor cursor) {
        if (cursor.next > services.tailPosition(cursor.partition)) {
            cursor.isLive = true;
        } else {
            fallBehind(cursor);
        }
    }

    private void fallBehind(Cursor cursor) {
        cursor.isLive = false;
        behind.addLast(cursor);
        synchronized (this) {
            isBehind = true;
        }
        services.executor().execute(this::catchUp);
    }

    private void catchUp() {
        synchronized (this) {
            if (isClosed || isCatchingUp || !buffer.isEmpty()) {
                return;
            }
            isBehind = !behind.isEmpty();
        }
        Cursor cursor = behind.pollFirst();
        if (cursor == null) {
            return;
        }
        isCatchingUp = true;
        int bytes = nodeBytes.get() > NODE_BYTES_MAX ? SMALL_BUFFER_BYTES : CATCH_UP_BYTES;
        List<String> filters = cursor.filters;
        services.reader()
                .read(cursor.partition.id(), new ReadRequest(cursor.next, filters, bytes, 0))
                .thenComposeAsync(page -> checkAnchor(cursor, page).thenApply(_ -> page), services.executor())
                .whenCompleteAsync(
                        (page, failure) -> {
                            isCatchingUp = false;
                            if (!filters.equals(cursor.filters)) {
                                behind.addFirst(cursor);
                            } else if (failure == null) {
                                onPage(cursor, page);
                            } else if (StationException.of(failure).kind() != StationException.Kind.NOT_FOUND) {
                                behind.addLast(cursor);
                            }
                            catchUp();
                        },
                        services.executor());
    }

    /// A filtered page does not show a gap. But the oldest messages go first, so there is none while the anchor exists.
    private CompletableFuture<Void> checkAnchor(Cursor cursor, ReadPage page) {
        Runnable action = onOvertaken;
        long anchor = cursor.anchor;
        if (action == null || anchor == 0 || startsAt(page, cursor.next)) {
            return CompletableFuture.completedFuture(null);
        }
        return services.reader()
                .read(cursor.partition.id(), new ReadRequest(anchor, List.of(), 1, 0))
                .thenCompose(probe -> startsAt(probe, anchor) || probe.through() < anchor
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.runAsync(action, client.executor()));
    }

    private static boolean startsAt(ReadPage page, long sequence) {
        return !page.messages().isEmpty() && page.messages().getFirst().sequence() == sequence;
    }

    private void anchorAt(Cursor cursor, StoredMessage message) {
        boolean expires =
                StationClient.messageOf(station, cursor.partition, message).expiresAtMillis() != 0;
        cursor.anchor = expires ? 0 : message.sequence();
    }

    private void onPage(Cursor cursor, ReadPage page) {
        if (page.messages().isEmpty()) {
            cursor.anchor = 0;
        } else {
            anchorAt(cursor, page.messages().getLast());
        }
        page.messages().forEach(message -> add(cursor, message));
        cursor.next = page.through() + 1;
        place(cursor);
    }

    private synchronized boolean hasRoom() {
        return bufferBytes < (nodeBytes.get() > NODE_BYTES_MAX ? SMALL_BUFFER_BYTES : BUFFER_BYTES_MAX);
    }

    private synchronized void add(Cursor cursor, StoredMessage stored) {
        if (isClosed) {
            return;
        }
        StationMessage message = StationClient.messageOf(station, cursor.partition, stored);
        buffer.addLast(message);
        count(sizeOf(message));
        if (isAwaited) {
            isAwaited = false;
            client.executor().execute(onAvailable);
        }
    }

    private void count(long bytes) {
        bufferBytes += bytes;
        nodeBytes.addAndGet(bytes);
    }

    private static long sizeOf(StationMessage message) {
        return (long) MESSAGE_OVERHEAD_BYTES + message.size();
    }
}
