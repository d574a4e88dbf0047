package dev.stationmaster.engine.jsapi.archive;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.stream.OriginCopy;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.stream.StreamSource;
import dev.stationmaster.engine.stream.StreamState;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/// Validates the messages of an archive, and collects what nats-server derives from them instead of storing it.
final class MessageSummary {
    private static final String SOURCE_HEADER = "Nats-Stream-Source";

    private final StreamConfig config;
    private final SequenceSet sequences = new SequenceSet();
    private final Map<String, Long> sourceMarks = new TreeMap<>();
    private long lastSequence;
    private long lastTimeNanos;

    MessageSummary(StreamConfig config) {
        this.config = config;
    }

    void add(StoredMessage message) throws IOException {
        requireSequence(message.sequence());
        if (message.sequence() <= lastSequence) {
            throw new IOException("message " + message.sequence() + " follows message " + lastSequence);
        }
        if (message.subject().isEmpty() || message.subject().chars().anyMatch(c -> " \t\r\n".indexOf(c) >= 0)) {
            throw new IOException(
                    "message " + message.sequence() + " has a subject that is empty or contains whitespace");
        }
        lastSequence = message.sequence();
        lastTimeNanos = message.timeNanos();
        sequences.add(lastSequence);
        if (!config.sources().isEmpty()) {
            String origin = HeaderBlock.value(HeaderBlock.orNone(message.headers()), SOURCE_HEADER);
            if (origin != null) {
                addSourceMark(origin.split(" ", -1));
            }
        }
    }

    static void requireSequence(long sequence) throws IOException {
        if (sequence < 0 || sequence > StreamState.SEQUENCE_MAX) {
            throw new IOException("sequence " + Long.toUnsignedString(sequence) + " exceeds the maximum of "
                    + StreamState.SEQUENCE_MAX);
        }
    }

    /// @param header `STREAM[:HASH] SEQUENCE [FILTERS DESTINATIONS ...]`; nats-server separates filters by form feeds
    private void addSourceMark(String[] header) {
        if (header.length < 2 || !header[1].matches("\\d{1,18}")) {
            return;
        }
        String stream = header[0].split(":", -1)[0];
        String subjects = header.length < 4 ? "" : " " + (header[2] + " " + header[3]).replace('\f', ',');
        for (StreamSource source : config.sources()) {
            if (source.name().equals(stream) && source.key().endsWith(subjects)) {
                sourceMarks.put(source.key(), Long.parseLong(header[1]));
            }
        }
    }

    boolean contains(long sequence) {
        return sequences.contains(sequence);
    }

    long lastSequence() {
        return lastSequence;
    }

    long lastTimeNanos() {
        return lastTimeNanos;
    }

    /// Where the mirror or each source continues in its origin stream.
    Map<String, Long> originMarks(long streamLastSequence) {
        return config.mirror() == null ? sourceMarks : Map.of(OriginCopy.MIRROR, streamLastSequence);
    }
}
