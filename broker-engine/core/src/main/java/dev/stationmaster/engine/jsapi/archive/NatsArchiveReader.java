package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.jsapi.ApiTimes;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.partition.StreamArchive;
import dev.stationmaster.engine.stream.StreamConfig;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Reads the decompressed format of nats-server 2.15: `NATSARC1`, then the entries `state.json`, `consumers/NAME` for
/// each consumer, one for each message, and an empty one.
///
/// An entry is `name length | time | sequence | header length | payload length | name | headers | payload`, with
/// [Varints] for the numbers. A message's name is its subject.
final class NatsArchiveReader implements ArchiveReader {
    static final String MAGIC = "NATSARC1";
    static final String STATE_FILE = "state.json";
    static final String CONSUMERS = "consumers/";

    /// In `state.json`, the exact positions of a mirror or of sources. nats-server ignores it.
    static final String MARKS_FIELD = "stationmaster_marks";

    private final InputStream in;
    private final StreamConfig config;
    private final JsonNode state;
    private final List<ArchivedConsumer> consumers = new ArrayList<>();

    NatsArchiveReader(InputStream in, StreamConfig config) throws IOException {
        this.in = in;
        this.config = config;
        in.skipNBytes(MAGIC.length());
        MetadataBudget budget = new MetadataBudget();
        state = budget.json(STATE_FILE, readFile(STATE_FILE));
        for (long left = state.path("consumer_count").asLong(0); left > 0; left--) {
            consumers.add(ArchivedConsumer.fromJson(budget.json("a consumer", readFile(CONSUMERS))));
        }
    }

    private byte[] readFile(String prefix) throws IOException {
        StoredMessage entry = readEntry();
        if (entry.sequence() != 0 || !entry.subject().startsWith(prefix)) {
            throw new IOException("the archive lacks the entry " + prefix);
        }
        return entry.payload();
    }

    private StoredMessage readEntry() throws IOException {
        long nameBytes = Varints.read(in::read);
        long timeNanos = Varints.readSigned(in::read);
        long sequence = Varints.read(in::read);
        long headerBytes = Varints.read(in::read);
        long payloadBytes = Varints.read(in::read);
        return EntryFields.readMessage(in, sequence, timeNanos, nameBytes, headerBytes, payloadBytes);
    }

    @Override
    public @Nullable StoredMessage next() throws IOException {
        StoredMessage entry = readEntry();
        if (entry.sequence() != 0) {
            return entry;
        }
        if (!entry.subject().isEmpty() || in.read() >= 0) {
            throw new IOException("unexpected data after the last message of the archive");
        }
        return null;
    }

    @Override
    public StreamArchive.Head head(MessageSummary messages) throws IOException {
        long last = Math.max(messages.lastSequence(), state.path("last_seq").asLong());
        Map<String, Long> marks = new TreeMap<>();
        if (state.has(MARKS_FIELD)) {
            state.get(MARKS_FIELD).forEachEntry((source, mark) -> marks.put(source, mark.asLong()));
        } else {
            marks.putAll(messages.originMarks(last));
        }
        long lastTimeNanos = last == messages.lastSequence()
                ? messages.lastTimeNanos()
                : ApiTimes.parse(state.path("last_ts").asString("0001-01-01T00:00:00Z"));
        return new StreamArchive.Head(
                config,
                state.path("first_seq").asLong(),
                last,
                lastTimeNanos,
                marks,
                ArchivedConsumer.images(consumers, config, messages, last));
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
