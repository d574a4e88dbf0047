package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.engine.stream.StreamConfig;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The streams of a data group, by ID and by name. Creates, checkpoints, restores and removes them, and registers each
/// for compaction, repair and memory accounting. Confined to the group loop.
final class StreamTable {
    private final StreamDirectories directories;
    private final Compactor compactor;
    private final ReplicaRepair repair;
    private final StreamMemory memory;
    private final DeadLetterOutbox outbox;
    private final LeaderEffects effects;
    private final TreeMap<Long, HostedStream> streams = new TreeMap<>();
    private final Map<String, HostedStream> byName = new HashMap<>();

    /// Streams that the entry touched.
    private final Set<HostedStream> touched = new LinkedHashSet<>();

    /// Log index of the entry that is being applied.
    private long entryIndex;

    private long entryTimeNanos;

    /// Whether the log has shown the feature level of the ledgers. Set again by the first entry after a restore.
    private boolean keepsLedgers;

    /// Whether the current entry shows the feature level of dispositions. It must not outlast that entry, because no
    /// checkpoint has it.
    private boolean recordsDispositions;
    private int featureLevel;
    private boolean recordsAttempts;

    /// Streams in the checkpoint that is being written.
    private List<Imaged> imaged = List.of();

    private record Imaged(HostedStream stream, long token) {}

    StreamTable(
            StreamDirectories directories,
            Compactor compactor,
            ReplicaRepair repair,
            StreamMemory memory,
            DeadLetterOutbox outbox,
            LeaderEffects effects) {
        this.directories = directories;
        this.compactor = compactor;
        this.repair = repair;
        this.memory = memory;
        this.outbox = outbox;
        this.effects = effects;
    }

    /// In ID order, including streams that are not served.
    Collection<HostedStream> values() {
        return streams.values();
    }

    @Nullable
    HostedStream get(long streamId) {
        return streams.get(streamId);
    }

    boolean contains(long streamId) {
        return streams.containsKey(streamId);
    }

    @Nullable
    HostedStream named(String name) {
        return byName.get(name);
    }

    /// Adds an empty stream that is not served yet.
    HostedStream add(long streamId, long directoryEpoch, StreamConfig config, long createdNanos) {
        Path directory = directories.fresh(streamId, directoryEpoch);
        return register(Partition.create(streamId, config, createdNanos, directory), directory);
    }

    private HostedStream register(Partition partition, Path directory) {
        repair.add(partition);
        compactor.add(partition);
        HostedStream stream = new HostedStream(partition, directory, effects, () -> entryIndex);
        streams.put(partition.streamId(), stream);
        partition.state().setFeatureLevel(featureLevel);
        partition.setRecordsAttempts(recordsAttempts);
        return stream;
    }

    /// Makes the stream available by name.
    void serve(HostedStream stream) {
        byName.put(stream.name(), stream);
        touch(stream);
        if (keepsLedgers) {
            stream.partition().ledgers().start();
        }
        stream.partition().ledgers().setRecordsDispositions(recordsDispositions);
    }

    @Nullable
    HostedStream remove(long streamId) {
        HostedStream stream = streams.remove(streamId);
        if (stream == null) {
            return null;
        }
        stream.markDeleted();
        memory.onDeleted(streamId);
        repair.remove(streamId);
        byName.remove(stream.name(), stream);
        touched.remove(stream);
        outbox.removeStream(streamId);
        compactor.remove(stream.partition());
        stream.partition().close();
        directories.dropAfterCheckpoint(stream.directory());
        return stream;
    }

    void setEntryTime(long groupTimeNanos) {
        entryTimeNanos = groupTimeNanos;
    }

    void setFeatureLevel(int level) {
        if (level != featureLevel) {
            featureLevel = level;
            streams.values().forEach(stream -> stream.partition().state().setFeatureLevel(level));
        }
    }

    void setRecordsAttempts(boolean records) {
        if (records != recordsAttempts) {
            recordsAttempts = records;
            streams.values().forEach(stream -> stream.partition().setRecordsAttempts(records));
        }
    }

    void setRecordsDispositions(boolean records) {
        if (records != recordsDispositions) {
            recordsDispositions = records;
            byName.values().forEach(stream -> stream.partition().ledgers().setRecordsDispositions(records));
        }
    }

    /// Starts the ledgers of all streams, and of those that are served later.
    void startLedgers() {
        if (keepsLedgers) {
            return;
        }
        keepsLedgers = true;
        for (HostedStream stream : byName.values()) {
            stream.partition().ledgers().setTime(entryTimeNanos);
            stream.partition().ledgers().start();
        }
    }

    void setEntryIndex(long index) {
        entryIndex = index;
    }

    /// Marks the stream as changed by the current entry.
    void touch(HostedStream stream) {
        stream.partition().ledgers().setTime(entryTimeNanos);
        touched.add(stream);
    }

    /// Flushes each stream that the entry changed.
    void endOfEntry(Consumer<HostedStream> onFlushed) {
        for (HostedStream stream : touched) {
            stream.appender().reportMarkers();
            stream.partition().flushWrites();
            onFlushed.accept(stream);
            memory.onChanged(stream.partition());
        }
        effects.onChanged(touched);
        touched.clear();
    }

    void writeImage(DataOutput out) throws IOException {
        out.writeInt(streams.size());
        List<Imaged> images = new ArrayList<>();
        for (Map.Entry<Long, HostedStream> entry : streams.entrySet()) {
            HostedStream stream = entry.getValue();
            out.writeLong(entry.getKey());

            images.add(new Imaged(stream, stream.partition().writeImage(out)));
        }
        imaged = images;
    }

    GroupMachine.FileFlush filesOfImage() {
        List<FlushTarget> files = new ArrayList<>();
        imaged.forEach(image -> files.addAll(image.stream.partition().dirtyFiles()));
        return () -> files.forEach(FlushTarget::flush);
    }

    GroupMachine.FileFlush takeGrownFiles() {
        List<FlushTarget> files = new ArrayList<>();
        streams.values().forEach(stream -> stream.partition().takeGrownFile().ifPresent(files::add));
        return () -> files.forEach(FlushTarget::flush);
    }

    void onCheckpointDurable() {
        for (Imaged image : imaged) {
            if (!image.stream.isDeleted()) {
                image.stream.partition().onCheckpointDurable(image.token);
            }
        }
        imaged = List.of();
    }

    void restore(DataInput in, GroupMoves moves) throws IOException {
        int count = in.readInt();
        for (int i = 0; i < count; i++) {
            long streamId = in.readLong();

            Path directory = directories.of(streamId, moves.directoryEpoch(streamId));
            HostedStream stream = register(Partition.restore(in, directory), directory);
            memory.onChanged(stream.partition());
            if (!moves.isArriving(streamId)) {
                byName.put(stream.name(), stream);
            }
        }
    }
}
