package dev.stationmaster.engine.stream;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/// Detects repeated message IDs in one stream, and keeps the ID of its last message. Confined to the group loop.
///
/// An ID is hashed once per append: [#remember] stores the hash that [#findOriginal] or [#prepare] computed last.
final class Deduplicator {
    private final Supplier<StreamConfig> config;
    private final DedupeWindow window;
    private final MessageIdHash hash = new MessageIdHash();
    private final long hashKey0;
    private final long hashKey1;
    private String lastMessageId = "";

    Deduplicator(Supplier<StreamConfig> config, MessageIds ids, CorrectedTimes times, long hashKey0, long hashKey1) {
        this.config = config;
        this.window = new DedupeWindow(ids, DedupeWindow.IDS_MAX, times);
        this.hashKey0 = hashKey0;
        this.hashKey1 = hashKey1;
    }

    /// Sequence of the message in the window that has the same ID, 0 for none.
    long findOriginal(PublishHeaders asked, long timeNanos) {
        if (!tracks(asked)) {
            return 0;
        }
        prepare(asked);
        return window.find(hash.high(), hash.low(), timeNanos, windowNanos());
    }

    /// Hashes the message's ID, if it has one.
    void prepare(PublishHeaders asked) {
        if (asked.messageId() != null) {
            hash.hash(hashKey0, hashKey1, asked.messageId().getBytes(StandardCharsets.UTF_8));
        }
    }

    void remember(PublishHeaders asked, long sequence, long timeNanos) {
        String id = asked.messageId();
        lastMessageId = id == null ? "" : id;
        if (id != null && windowNanos() > 0) {
            window.add(hash.high(), hash.low(), sequence, timeNanos, windowNanos());
        }
    }

    /// Remembers the ID of a message from an archive, if it is still within the window.
    void rememberRestored(byte[] headers, HeaderRules rules, long sequence, long storedNanos, long timeNanos) {
        if (headers.length == 0 || timeNanos - storedNanos >= windowNanos() || window.isFull()) {
            return;
        }
        PublishHeaders asked = PublishHeaders.parse(headers, rules);
        prepare(asked);
        remember(asked, sequence, storedNanos);
    }

    /// Whether the message has an ID that the window cannot take.
    boolean isFullFor(PublishHeaders asked) {
        return tracks(asked) && window.isFull();
    }

    boolean hasRoomFor(int idCount) {
        return window.hasRoomFor(idCount);
    }

    String lastMessageId() {
        return lastMessageId;
    }

    void restoreLastMessageId(String id) {
        lastMessageId = id;
    }

    void importId(MessageIds.Entry id) {
        window.add(id.hashHigh(), id.hashLow(), id.sequence(), id.timeNanos(), windowNanos());
    }

    void restoreId(long file, MessageIds.Entry entry) {
        window.restore(file, entry);
    }

    void expire(long timeNanos) {
        window.expire(timeNanos, windowNanos());
    }

    long nextDueNanos() {
        return window.nextDueNanos(windowNanos());
    }

    long firstSequence() {
        return window.firstSequence();
    }

    long heapBytes() {
        return window.heapBytes();
    }

    void writeHashKeys(DataOutput out) throws IOException {
        out.writeLong(hashKey0);
        out.writeLong(hashKey1);
    }

    private boolean tracks(PublishHeaders asked) {
        return asked.messageId() != null && windowNanos() > 0;
    }

    private long windowNanos() {
        return config.get().duplicateWindowNanos();
    }
}
