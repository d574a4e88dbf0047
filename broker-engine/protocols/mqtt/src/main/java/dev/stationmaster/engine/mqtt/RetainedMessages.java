package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.RecordTable;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import dev.stationmaster.engine.stationclient.StoredRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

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

    /// @param position of the same message in its station
    record Retained(int version, MessagePosition position, ApplicationMessage message) {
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
        if (!isFull()) {
            return CompletableFuture.completedFuture(true);
        }
        return table.get(message.topic()).thenApply(existing -> {
            if (existing.isEmpty() && !clears) {
                throw new StationException(Kind.LIMIT, "the limit of " + countMax + " retained messages is reached");
            }
            return existing.isPresent();
        });
    }

    /// By a count that is refreshed in the background, so the limit can be overshot briefly.
    private synchronized boolean isFull() {
        long now = System.nanoTime();
        if (now - countedNanos >= COUNT_INTERVAL_NANOS) {
            countedNanos = now;
            table.count().thenAccept(this::setCount);
        }
        return count >= countMax;
    }

    private synchronized void setCount(long counted) {
        count = counted;
    }

    /// An empty payload clears the topic.
    CompletableFuture<Long> update(ApplicationMessage message, MessagePosition position) {
        if (message.payload().length == 0) {
            return clear(message.topic());
        }
        Duration ttl = message.expiresAtMillis() == 0
                ? Duration.ZERO
                : Duration.ofMillis(Math.max(1, message.expiresAtMillis() - System.currentTimeMillis()));
        byte[] value = new Retained(RecordJson.VERSION, position, message).toBytes();
        return table.put(message.topic(), value, RecordTable.ANY, ttl);
    }

    CompletableFuture<Long> clear(String topic) {
        return table.delete(topic, RecordTable.ANY);
    }

    CompletableFuture<RecordTable.Page> page(TopicFilter filter, long afterRevision) {
        return table.page(filter.pattern(), afterRevision);
    }
}
