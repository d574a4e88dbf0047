package dev.stationmaster.engine.jsapi.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.consumer.ImportedPosition;
import dev.stationmaster.engine.sequence.SequenceSet;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Everything but the messages in the tar archive of nats-server 2.10 to 2.14, which is a copy of a stream's directory:
/// `meta.inf`, `msgs/N.blk`, `msgs/index.db`, and `obs/NAME/meta.inf` and `o.dat` for each consumer. The index follows
/// the blocks, so this takes a pass of its own.
final class FileStoreContents {
    private static final int TAR_END_BYTES = 1024;
    private static final int CONSUMER_MAGIC = 22;
    private static final int CONSUMER_VERSION = 2;

    private final SequenceSet tombstones = new SequenceSet();
    private final List<ArchivedConsumer> consumers = new ArrayList<>();
    private final MetadataBudget budget = new MetadataBudget();
    private @Nullable FileStoreIndex index;
    private @Nullable JsonNode consumerConfig;
    private long lastSequence;

    FileStoreContents(InputStream in) throws IOException {
        TarArchiveInputStream tar = new TarArchiveInputStream(in, UTF_8.name());
        TarArchiveEntry first = tar.getNextEntry();
        if (first == null || !first.getName().equals("meta.inf")) {
            throw new IOException("the data is not a stream archive");
        }
        long entriesEnd = 0;
        for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            entriesEnd = tar.getBytesRead() + entry.getSize();
            // nats-server on Windows writes backslashes.
            readEntry(entry.getName().replace('\\', '/'), entry.getSize(), tar);
        }
        if (entriesEnd == 0 || tar.getBytesRead() < entriesEnd + TAR_END_BYTES) {
            throw new EOFException();
        }
    }

    static boolean isBlock(String name) {
        return name.startsWith("msgs/") && name.endsWith(".blk");
    }

    private void readEntry(String name, long size, InputStream content) throws IOException {
        if (isBlock(name)) {
            scanBlock(content);
        } else if (name.equals("msgs/index.db")) {
            index = FileStoreIndex.read(content);
        } else if (name.startsWith("msgs/") && name.endsWith(".idx")) {
            throw new IOException("archives of nats-server 2.9 or earlier are not supported; use 2.10 or later");
        } else if (name.equals("errors.txt")) {
            throw new IOException(
                    "nats-server did not complete the archive: " + new String(content.readNBytes(500), UTF_8));
        } else if (name.startsWith("obs/") && name.endsWith("/meta.inf")) {
            consumerConfig = consumerConfig(budget.json(name, EntryFields.read(content, size)));
        } else if (name.startsWith("obs/") && name.endsWith("/o.dat") && consumerConfig != null) {
            ImportedPosition position = readPosition(budget.charge(EntryFields.read(content, size)));
            consumers.add(new ArchivedConsumer(consumerConfig, position, null));
            consumerConfig = null;
        }
    }

    private void scanBlock(InputStream block) throws IOException {
        for (var record = FileStoreRecord.read(block); record != null; record = FileStoreRecord.read(block)) {
            lastSequence = Math.max(lastSequence, record.sequence());
            if (record.tombstone() && record.sequence() > 0) {
                tombstones.add(record.sequence());
            }
        }
    }

    /// The file has the configuration's fields, and `Name` and `Created`.
    private static JsonNode consumerConfig(JsonNode file) {
        if (file instanceof ObjectNode config) {
            config.put("name", config.path("Name").asString("")).remove(List.of("Name", "Created"));
        }
        return file;
    }

    /// Sequences of pending and redelivered messages are relative to the ack floor.
    private static ImportedPosition readPosition(byte[] file) throws IOException {
        InputStream in = new ByteArrayInputStream(file);
        if (in.read() != CONSUMER_MAGIC || in.read() != CONSUMER_VERSION) {
            throw new IOException("a consumer in the archive has a state of unknown version");
        }
        long floorConsumer = Varints.read(in::read);
        long floorStream = Varints.read(in::read);
        long deliveredConsumer = Varints.read(in::read);
        long deliveredStream = Varints.read(in::read);
        SortedMap<Long, Integer> deliveries = new TreeMap<>();
        long pending = Varints.read(in::read);
        if (pending > 0) {
            Varints.read(in::read); // base time
        }
        for (; pending > 0; pending--) {
            deliveries.put(floorStream + Varints.read(in::read), 1);
            Varints.read(in::read); // consumer sequence
            Varints.read(in::read); // time
        }
        for (long redelivered = Varints.read(in::read); redelivered > 0; redelivered--) {
            long sequence = floorStream + Varints.read(in::read);
            deliveries.replace(sequence, 1 + Math.clamp(Varints.read(in::read), 0, Integer.MAX_VALUE - 1));
        }
        return new ImportedPosition(deliveredStream, deliveredConsumer, floorConsumer, deliveries);
    }

    /// Whether a message that a block contains was still part of the stream.
    boolean remains(long sequence) {
        return index == null
                ? !tombstones.contains(sequence)
                : index.remaining().contains(sequence);
    }

    /// Not the index's last sequence: messages published during the backup are in the index but not in the blocks.
    long lastSequence() {
        return Math.max(lastSequence, index == null ? 0 : index.firstSequence() - 1);
    }

    List<ArchivedConsumer> consumers() {
        return consumers;
    }
}
