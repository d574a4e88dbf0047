package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.group.RollingHash;
import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.message.Feature;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.BeginImport;
import dev.stationmaster.engine.time.TimeCorrection;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// State of a data group: its streams, the outbox of dead letters, uploads. Confined to the group loop.
///
/// [CommandApplier] applies commands to the [StreamTable], and [LeaderEffects] queues their effects.
///
/// A broken invariant inside one stream halts that stream, as part of apply ([Partition]); the others go on. A
/// storage error goes up: the replica stops.
public final class DataMachine implements GroupMachine, Partitions {
    private static final int IMAGE_VERSION = 1;

    /// Ends with the pending erasures; written only while there are some.
    private static final int ERASURES_IMAGE_VERSION = 2;

    /// Begins with the records of moves, and ends as version 2; written once the group has taken part in a move.
    private static final int MOVES_IMAGE_VERSION = 3;

    private final GroupScope context;
    private final StreamDirectories directories;

    private final Compactor compactor;
    private final LeaderSide leaderSide;
    private final ReplicaRepair repair;
    private final StreamTable streams;
    private final CommandApplier commands;
    private final LeaderEffects effects = new LeaderEffects();
    private final DeadLetterOutbox outbox = new DeadLetterOutbox(DeadLetterOutbox.BYTES_MAX);
    private final Uploads uploads = new Uploads();
    private final StreamMemory memory = new StreamMemory();
    private final GroupMoves moves = new GroupMoves(new MovingStreams());

    /// A field to avoid an allocation per entry.
    private final Consumer<HostedStream> scheduleStreamExpiry = this::scheduleExpiryOf;

    /// At or below the earliest group time at which something is due.
    private long dueNanos = Long.MAX_VALUE;

    /// Makes the machines of data groups.
    ///
    /// @param leaderSides makes the leader's side of a group
    public static GroupMachine.Factory factory(LeaderSide.Factory leaderSides) {
        return factory(leaderSides, NodeConfig.Timeouts.DEFAULT.scrubInterval());
    }

    /// As above, with the pace of the background scrub.
    public static GroupMachine.Factory factory(LeaderSide.Factory leaderSides, Duration scrubInterval) {
        return factory(leaderSides, scrubInterval, Thread::startVirtualThread);
    }

    /// As above, with what deletes the directories of removed streams.
    public static GroupMachine.Factory factory(
            LeaderSide.Factory leaderSides, Duration scrubInterval, Executor deleter) {
        return (context, directory) ->
                new DataMachine(context, new StreamDirectories(directory, deleter), leaderSides, scrubInterval);
    }

    private DataMachine(
            GroupScope context, StreamDirectories directories, LeaderSide.Factory leaderSides, Duration scrubInterval) {
        this.context = context;
        this.repair = new ReplicaRepair(context, scrubInterval);
        this.directories = directories;
        this.compactor = new Compactor(context);
        this.streams = new StreamTable(directories, compactor, repair, memory, outbox, effects);
        this.commands = new CommandApplier(streams, moves, uploads, outbox, compactor, effects, this::scheduleExpiry);
        this.leaderSide = leaderSides.create(context, this);
    }

    @Override
    public Collection<? extends PartitionView> all() {
        return streams.values().stream()
                .map(HostedStream::partition)
                .filter(partition -> !moves.isArriving(partition.streamId()))
                .toList();
    }

    @Override
    public boolean isMoving(long streamId) {
        return moves.isMoving(streamId);
    }

    @Override
    public boolean isArriving(long streamId) {
        return moves.isArriving(streamId);
    }

    @Override
    public @Nullable PartitionView named(String name) {
        HostedStream stream = streams.named(name);
        return stream == null ? null : stream.partition();
    }

    @Override
    public long lastEntry(PartitionView stream) {
        HostedStream hosted = streams.get(stream.streamId());
        return hosted == null ? 0 : hosted.lastEntry();
    }

    @Override
    public boolean understands(int kind, int version) {
        return CommandCodec.understands(kind, version);
    }

    @Override
    public boolean storesMessage(int kind) {
        return CommandCodec.storesMessage(kind);
    }

    @Override
    public boolean addsSubject(ByteBuffer command) {
        return memory.addsSubject(command);
    }

    @Override
    public boolean mayUseReserve(ByteBuffer command) {
        return ReserveAdmission.admits(CommandCodec.read(command, ByteBuffer.allocate(0)), streams);
    }

    @Override
    public long heapBytes() {
        return memory.heapBytes();
    }

    @Override
    public void beginEntry(long groupTimeNanos, int featureLevel) {
        streams.setEntryTime(groupTimeNanos);
        if (featureLevel >= Feature.CONSUMER_LEDGER.level()) {
            streams.startLedgers();
        }
        streams.setRecordsDispositions(featureLevel >= Feature.DISPOSITIONS.level());
        streams.setFeatureLevel(featureLevel);
        streams.setRecordsAttempts(featureLevel >= Feature.RESEND_ATTEMPTS.level());
    }

    @Override
    public void onBatch(int origin) {
        commands.onBatch(origin);
    }

    @Override
    public Outcome apply(ByteBuffer command, ByteBuffer payload, long groupTimeNanos, long index) {
        streams.setEntryIndex(index);
        return commands.apply(command, payload, groupTimeNanos);
    }

    @Override
    public void onOriginSessionEnded(int origin) {
        uploads.onOriginSessionEnded(origin);
    }

    @Override
    public void endOfEntry() {
        streams.endOfEntry(scheduleStreamExpiry);
    }

    @Override
    public void carryOutEffects() {
        effects.carryOut(leaderSide, streams, moves);
    }

    @Override
    public long nextDueNanos() {
        return dueNanos;
    }

    private long nextDueNanos(HostedStream stream) {
        return moves.isMoving(stream.partition().streamId())
                ? Long.MAX_VALUE
                : stream.partition().nextDueNanos();
    }

    private void scheduleExpiryOf(HostedStream stream) {
        scheduleExpiry(nextDueNanos(stream));
    }

    private void scheduleExpiry(long timeNanos) {
        dueNanos = Math.min(dueNanos, timeNanos);
    }

    @Override
    public void correctTime(TimeCorrection correction) {
        moves.correctTime(correction);
        streams.values().forEach(stream -> PartitionTimes.correct(stream.partition(), correction));
        dueNanos = 0;
    }

    @Override
    public void expire(long groupTimeNanos) {
        uploads.expire(groupTimeNanos);
        long due = uploads.nextDueNanos();
        for (HostedStream stream : streams.values()) {
            if (nextDueNanos(stream) <= groupTimeNanos) {
                stream.partition().ledgers().setTime(groupTimeNanos);
                stream.partition().expire(moves.timeOf(stream.partition().streamId(), groupTimeNanos));
                stream.appender().reportMarkers();
                if (stream.hasUnreportedMessages()) {
                    effects.onChanged(stream);
                }
                memory.onChanged(stream.partition());
                stream.partition().flushWrites();
                effects.emit(new Effect.StreamChanged(stream.partition()));
            }
            due = Math.min(due, nextDueNanos(stream));
        }
        dueNanos = due;
    }

    @Override
    public void hashState(RollingHash hash) {
        streams.values().forEach(stream -> StreamHash.add(stream.partition(), hash));
    }

    @Override
    public void writeImage(DataOutput out) throws IOException {
        boolean erasures = compactor.hasErasuresToWrite() || !moves.isEmpty();
        if (moves.isEmpty()) {
            out.writeByte(erasures ? ERASURES_IMAGE_VERSION : IMAGE_VERSION);
        } else {
            out.writeByte(MOVES_IMAGE_VERSION);
            moves.writeImage(out);
        }
        outbox.writeImage(out);
        uploads.writeImage(out);
        streams.writeImage(out);
        if (erasures) {
            compactor.writeErasures(out);
        }
        compactor.onImage();
        directories.onImage();
    }

    @Override
    public FileFlush filesOfImage() {
        return streams.filesOfImage();
    }

    @Override
    public FileFlush takeGrownFiles() {
        return streams.takeGrownFiles();
    }

    @Override
    public void onCheckpointDurable() {
        streams.onCheckpointDurable();
        directories.onCheckpointDurable();
        compactor.onCheckpointDurable();
        repair.onCheckpointDurable();
    }

    @Override
    public void startEmpty() {
        // Nothing is removed: should the checkpoint be lost, the log will tell, and these files are all there is. A
        // stream that is made again makes its directory anew, others go after the next checkpoint was restored.
        compactor.start();
        repair.start();
    }

    @Override
    public void restore(DataInput in) throws IOException {
        int version = Fields.readVersion(in, MOVES_IMAGE_VERSION, "a data group's checkpoint");
        if (version >= MOVES_IMAGE_VERSION) {
            moves.restore(in);
        }
        outbox.restore(in);
        uploads.restore(in);
        streams.restore(in, moves);
        if (version >= ERASURES_IMAGE_VERSION) {
            compactor.restoreErasures(in);
        }
        directories.keepOnly(
                streams.values().stream().map(HostedStream::directory).collect(Collectors.toSet()));
        compactor.start();
        // Whatever is due shows at the first entry.
        dueNanos = 0;
        repair.start();
    }

    @Override
    public void onLeaderReady() {
        effects.onLeaderReady();
        streams.values().forEach(HostedStream::onLeaderReady);
        leaderSide.onLeaderReady();
        outbox.forEach((streamId, letter) -> {
            HostedStream stream = streams.get(streamId);
            if (stream != null) {
                leaderSide.carryOut(new Effect.DeadLettered(stream.partition(), letter));
            }
        });
    }

    @Override
    public void onLeaderLost() {
        effects.onLeaderLost();
        leaderSide.onLeaderLost();
    }

    @Override
    public void onRequest(GroupRequest request) {
        leaderSide.onRequest(request);
    }

    @Override
    public boolean isApplyBlocked() {
        return repair.blocksApply();
    }

    @Override
    public byte[] onReplicaRequest(byte[] request) {
        if (request[0] == RepairProtocol.PAGE) {
            return moves.readPage(ByteBuffer.wrap(request, 1, request.length - 1));
        }
        if (request[0] == RepairProtocol.RECORDING) {
            return leaderSide.isRecording(ByteBuffer.wrap(request).getLong(1))
                    ? new byte[] {1}
                    : RepairProtocol.NOTHING;
        }
        if (request[0] == RepairProtocol.LOADS) {
            long now = context.leaderTimeNanos();
            return StreamLoad.writeAll(streams.values().stream()
                    .map(stream -> new StreamLoad(
                            stream.partition().streamId(),
                            stream.partition().bytes(),
                            stream.rate().bytesPerSecond(now)))
                    .toList());
        }
        if (request.length == 1 && request[0] == RepairProtocol.USAGE) {
            return streams.values().stream()
                    .map(stream -> ReplicaUsage.of(stream.partition()))
                    .reduce(ReplicaUsage.NONE, ReplicaUsage::plus)
                    .toBytes();
        }
        return repair.answer(request);
    }

    @Override
    public void onStopped() {
        repair.stop();
    }

    @Override
    public void close() {
        compactor.close();
        repair.stop();
        streams.values().forEach(stream -> stream.partition().close());
    }

    private final class MovingStreams implements GroupMoves.Streams {
        @Override
        public @Nullable Partition find(long streamId) {
            HostedStream stream = streams.get(streamId);
            return stream == null ? null : stream.partition();
        }

        @Override
        public void addCopy(BeginImport begin) {
            streams.add(begin.streamId(), moves.directoryEpoch(begin.streamId()), begin.config(), begin.createdNanos());
        }

        @Override
        public void resume(Partition stream) {
            HostedStream hosted = Objects.requireNonNull(streams.get(stream.streamId()));
            streams.serve(hosted);
            hosted.onResumed();
            effects.emit(new Effect.StreamResumed(stream));
        }

        @Override
        public void discard(long streamId) {
            streams.remove(streamId);
        }

        @Override
        public void erase(Partition stream, long sequence) {
            compactor.erase(stream, sequence);
        }

        @Override
        public long deadLetters(long streamId) {
            return outbox.count(streamId);
        }

        @Override
        public void onChanged(Partition stream) {
            streams.touch(Objects.requireNonNull(streams.get(stream.streamId())));
        }

        @Override
        public void emit(Effect effect) {
            effects.emit(effect);
        }
    }
}
