package dev.stationmaster.gateway.backup;

import dev.stationmaster.engine.contract.StationsReply;
import dev.stationmaster.gateway.Json;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.backup.BackupFormat.StreamHeader;
import dev.stationmaster.gateway.contract.BackupManifest;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// A backup that was read to its end and found complete, with the positions of its entries. Its size does not depend
/// on the number of messages or dead letters. Immutable once returned.
public final class VerifiedBackup {

    /// @param bytes of the entry in the file
    record StreamEntry(StreamHeader header, long position, long bytes) {}

    private final Map<String, StreamEntry> streams = new HashMap<>();
    private final Map<String, Long> deadLetterCounts = new HashMap<>();
    private final BackupManifest manifest;
    private final BackupMetadata metadata;
    private BackupFormat.Trailer trailer = new BackupFormat.Trailer(List.of(), null, null);

    /// The highest sequence of a dead letter, by station and partition.
    private final Map<Map.Entry<String, Integer>, Long> deadLetterSequences = new HashMap<>();

    private long deadLettersPosition;
    private Instant newestDeadLetter = Instant.EPOCH;
    private long bytes;

    private VerifiedBackup(BackupManifest manifest, BackupMetadata metadata) {
        this.manifest = manifest;
        this.metadata = metadata;
    }

    /// Reads the stream to its end.
    ///
    /// @param onManifest called as soon as the manifest is read
    /// @throws Refusal if it is not a complete and unaltered backup
    public static VerifiedBackup read(InputStream in, Consumer<BackupManifest> onManifest) throws IOException {
        BackupReader reader = BackupReader.open(in);
        try {
            require(reader.next(), BackupFormat.MANIFEST);
            BackupManifest manifest = Json.read(reader.readAllBytes(), BackupManifest.class);
            onManifest.accept(manifest);
            require(reader.next(), BackupFormat.METADATA);
            VerifiedBackup backup =
                    new VerifiedBackup(manifest, Json.read(reader.readAllBytes(), BackupMetadata.class));
            backup.readEntries(reader);
            backup.requireAllStreams();
            return backup;
        } catch (JacksonException e) {
            throw switch (e.getCause()) {
                case IOException cause -> throw cause;
                case Refusal cause -> cause;
                case null, default -> BackupFormat.invalid("has an invalid entry: " + e.getOriginalMessage());
            };
        }
    }

    private void readEntries(BackupReader reader) throws IOException {
        BackupReader.Entry entry = reader.next();
        while (entry.kind() == BackupFormat.STREAM) {
            StreamHeader header = Json.read(entry.body(), StreamHeader.class);
            BackupReader.Entry next = reader.next();
            streams.put(header.stream(), new StreamEntry(header, entry.position(), next.position() - entry.position()));
            entry = next;
        }
        deadLettersPosition = require(entry, BackupFormat.DEAD_LETTERS).position();
        Iterator<BackedUpDeadLetter> deadLetters = BackedUpDeadLetter.readAll(reader);
        while (deadLetters.hasNext()) {
            BackedUpDeadLetter deadLetter = deadLetters.next();
            deadLetterCounts.merge(deadLetter.row().station(), 1L, Long::sum);
            deadLetterSequences.merge(
                    Map.entry(deadLetter.row().station(), deadLetter.row().partition()),
                    deadLetter.row().sequence(),
                    Math::max);
            newestDeadLetter =
                    Collections.max(List.of(newestDeadLetter, deadLetter.row().lastAt()));
        }
        trailer = Json.read(require(reader.next(), BackupFormat.END).body(), BackupFormat.Trailer.class);
        reader.requireEndOfFile();
        bytes = reader.position();
    }

    private static BackupReader.Entry require(BackupReader.Entry entry, int kind) {
        if (entry.kind() != kind) {
            throw BackupFormat.invalid(String.format(
                    Locale.ROOT,
                    "has an entry of kind %d at byte %,d (expected: kind %d)",
                    entry.kind(),
                    entry.position(),
                    kind));
        }
        return entry;
    }

    private void requireAllStreams() {
        manifest().stations().forEach(this::entriesOf);
    }

    /// Without the stations that were [#deleted], or of which no partition could be copied.
    public BackupManifest manifest() {
        Stream<String> unreachable = manifest.stations().stream()
                .filter(station ->
                        missingStreams(station).size() == station.partitions().size())
                .map(StationsReply.Station::name);
        return manifest.without(Stream.concat(deleted().stream(), unreachable).toList());
    }

    /// Stations that were deleted while the backup was taken.
    public List<String> deleted() {
        return trailer.deleted().stream()
                .filter(name -> !trailer.incomplete().containsKey(name))
                .toList();
    }

    /// Sentences about what existed but could not be copied.
    public List<String> warnings() {
        return trailer.warnings();
    }

    List<String> missingStreams(StationsReply.Station station) {
        return trailer.incomplete().getOrDefault(station.name(), List.of());
    }

    /// Of the partitions that were copied.
    List<StreamEntry> entriesOf(StationsReply.Station station) {
        List<String> missing = missingStreams(station);
        return station.partitions().stream()
                .filter(partition -> !missing.contains(partition.stream()))
                .map(this::entryOf)
                .toList();
    }

    long lastDeadLetterSequence(StationsReply.Station station, int partition) {
        return deadLetterSequences.getOrDefault(Map.entry(station.name(), partition), 0L);
    }

    /// The size of the file.
    public long bytes() {
        return bytes;
    }

    /// How many messages the station's partitions had when their copies began.
    public long messages(StationsReply.Station station) {
        return entriesOf(station).stream()
                .mapToLong(entry -> entry.header().messages())
                .sum();
    }

    public long deadLetters(StationsReply.Station station) {
        return deadLetterCounts.getOrDefault(station.name(), 0L);
    }

    StreamEntry entryOf(StationsReply.Partition partition) {
        StreamEntry entry = streams.get(partition.stream());
        if (entry == null) {
            throw BackupFormat.invalid("is incomplete: stream " + partition.stream() + " is missing");
        }
        return entry;
    }

    BackupMetadata metadata() {
        return metadata;
    }

    long deadLettersPosition() {
        return deadLettersPosition;
    }

    Instant newestDeadLetter() {
        return newestDeadLetter;
    }
}
