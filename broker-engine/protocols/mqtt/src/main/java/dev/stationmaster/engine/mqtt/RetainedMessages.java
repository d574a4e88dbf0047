package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.BlockingCalls;
import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The last retained message of each topic, in a record whose key is the topic: `length:u32 | JSON | payload`.
/// Thread-safe; futures complete on any thread.
final class RetainedMessages {
    static final String TABLE = "mqtt_retained";

    private static final long COUNT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final byte[] EMPTY = new byte[0];

    private final RecordTable table;
    private final int countMax;

    // Guarded by `this`.
    private long countedNanos = System.nanoTime() - COUNT_INTERVAL_NANOS;
    private long count;

    /// By topic, for those with a write in flight: the updates that wait for it. Guarded by `this`.
    private final Map<String, Waiting> writing = new HashMap<>();

    /// Of several updates, only the last is written.
    private static final class Waiting {
        final CompletableFuture<Long> written = new CompletableFuture<>();

        @Nullable
        Retained last;
    }

    /// @param position of the same message in its station
    record Retained(int version, MessagePosition position, ApplicationMessage message) {
        RecordTable.Order order() {
            return new RecordTable.Order(position.stationId() + "." + position.partition(), position.sequence());
        }

        byte[] toBytes() {
            byte[] json = RecordJson.write(new Retained(version, position, message.withPayload(EMPTY)));
            return ByteBuffer.allocate(Integer.BYTES + json.length + message.payload().length)
                    .putInt(json.length)
                    .put(json)
                    .put(message.payload())
                    .array();
        }

        static Retained parse(StoredRecord stored) {
            byte[] value = stored.value();
            int length =
                    value.length < Integer.BYTES ? -1 : ByteBuffer.wrap(value).getInt();
            if (length < 0 || length > value.length - Integer.BYTES) {
                throw new StationException(Kind.INVALID, "retained message " + stored.key() + " is not readable");
            }
            int end = Integer.BYTES + length;
            Retained head =
                    RecordJson.read(stored.key(), Arrays.copyOfRange(value, Integer.BYTES, end), Retained.class);
            return new Retained(
                    head.version,
                    head.position,
                    head.message.withPayload(Arrays.copyOfRange(value, end, value.length)));
        }
    }

    RetainedMessages(RecordTable table, int countMax) {
        this.table = table;
        this.countMax = countMax;
    }

    /// Call before publishing a message with the retain flag. It is usually complete at once, and fails with `LIMIT` if
    /// the topic would be one too many.
    ///
    /// @return whether [#update] must follow once the message is stored
    CompletableFuture<Boolean> admit(ApplicationMessage message) {
        boolean clears = message.payload().length == 0;
        if (!table.exists()) {
            return clears
                    ? CompletableFuture.completedFuture(false)
                    : table.create().thenApply(_ -> true);
        }
        if (count() < countMax) {
            return CompletableFuture.completedFuture(true);
        }
        return table.get(message.topic()).thenApply(existing -> {
            if (existing.isEmpty() && !clears) {
                throw new StationException(Kind.LIMIT, "the limit of " + countMax + " retained messages is reached");
            }
            return existing.isPresent();
        });
    }

    /// How many topics have a retained message, or had one in the last ten minutes. The count is refreshed in the
    /// background, so the limit can be overshot briefly.
    synchronized long count() {
        long now = System.nanoTime();
        if (now - countedNanos >= COUNT_INTERVAL_NANOS) {
            countedNanos = now;
            table.count().thenAccept(this::setCount);
        }
        return count;
    }

    private synchronized void setCount(long counted) {
        count = counted;
    }

    /// Completes when the topic has this value, or that of a later message. An empty payload clears the topic.
    CompletableFuture<Long> update(ApplicationMessage message, MessagePosition position) {
        Retained update = new Retained(RecordJson.VERSION, position, message);
        synchronized (this) {
            Waiting waiting = writing.putIfAbsent(message.topic(), new Waiting());
            if (waiting != null) {
                if (waiting.last == null || !waiting.last.order().isAfter(update.order())) {
                    waiting.last = update;
                }
                return waiting.written;
            }
        }
        return write(update);
    }

    /// For a message that its station did not store.
    CompletableFuture<Long> clear(ApplicationMessage message) {
        return update(message, new MessagePosition(0, "", 0, 0));
    }

    private CompletableFuture<Long> write(Retained update) {
        ApplicationMessage message = update.message();
        Duration ttl = message.expiresAtMillis() == 0
                ? Duration.ZERO
                : Duration.ofMillis(Math.max(1, message.expiresAtMillis() - System.currentTimeMillis()));
        byte[] value = message.payload().length == 0 ? EMPTY : update.toBytes();
        return table.putInOrder(message.topic(), value, update.order(), ttl)
                .whenComplete((_, _) -> writeNext(message.topic()));
    }

    private void writeNext(String topic) {
        Waiting waiting;
        synchronized (this) {
            waiting = writing.remove(topic);
            if (waiting == null || waiting.last == null) {
                return;
            }
            writing.put(topic, new Waiting());
        }
        write(Objects.requireNonNull(waiting.last)).whenComplete((revision, failure) -> {
            if (failure == null) {
                waiting.written.complete(revision);
            } else {
                waiting.written.completeExceptionally(failure);
            }
        });
    }

    /// Deletes those that were published into the station. Blocks.
    void deleteOf(long stationId, String station) {
        RecordTable.Page page = new RecordTable.Page(List.of(), 0, false);
        while (!page.isLast()) {
            page = BlockingCalls.await(table.page(station + "/#", page.through()));
            page.records().stream()
                    .filter(record -> Retained.parse(record).position().isIn(stationId, station))
                    .map(record -> table.delete(record.key(), record.revision()))
                    .toList()
                    .forEach(BlockingCalls::await);
        }
    }

    CompletableFuture<Long> lastRevision() {
        return table.lastRevision();
    }

    CompletableFuture<RecordTable.Page> page(TopicFilter filter, long afterRevision) {
        return table.page(filter.pattern(), afterRevision);
    }
}
