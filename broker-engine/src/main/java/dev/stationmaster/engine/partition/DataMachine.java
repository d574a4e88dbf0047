package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.group.RollingHash;
import dev.stationmaster.engine.image.Fields;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.Append;
import dev.stationmaster.engine.replication.PartitionCommand.AppendBatch;
import dev.stationmaster.engine.replication.PartitionCommand.AppendCopy;
import dev.stationmaster.engine.replication.PartitionCommand.BeginImport;
import dev.stationmaster.engine.replication.PartitionCommand.CreateStream;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteMarkedConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteMessage;
import dev.stationmaster.engine.replication.PartitionCommand.DeleteStream;
import dev.stationmaster.engine.replication.PartitionCommand.FireSchedules;
import dev.stationmaster.engine.replication.PartitionCommand.ImportPart;
import dev.stationmaster.engine.replication.PartitionCommand.MoveConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.MoveStep;
import dev.stationmaster.engine.replication.PartitionCommand.OutboxDone;
import dev.stationmaster.engine.replication.PartitionCommand.Progress;
import dev.stationmaster.engine.replication.PartitionCommand.PurgeStream;
import dev.stationmaster.engine.replication.PartitionCommand.PutConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.ResetConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.RestoreConsumer;
import dev.stationmaster.engine.replication.PartitionCommand.RestoreDone;
import dev.stationmaster.engine.replication.PartitionCommand.ResumePublishing;
import dev.stationmaster.engine.replication.PartitionCommand.Tick;
import dev.stationmaster.engine.replication.PartitionCommand.UpdateStream;
import dev.stationmaster.engine.replication.PartitionCommand.UploadBegin;
import dev.stationmaster.engine.replication.PartitionCommand.UploadCommit;
import dev.stationmaster.engine.replication.PartitionCommand.UploadCommitCommand;
import dev.stationmaster.engine.replication.PartitionCommand.UploadCommitCopy;
import dev.stationmaster.engine.replication.PartitionCommand.UploadPart;
import dev.stationmaster.engine.storage.FlushTarget;
import dev.stationmaster.engine.stream.HeaderRules;
import dev.stationmaster.engine.stream.OriginCopy;
import dev.stationmaster.engine.stream.StreamConfig;
import dev.stationmaster.engine.time.TimeCorrection;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// State of a data group: its streams, the outbox of dead letters, uploads. Confined to the group loop.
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
    private final TreeMap<Long, Held> streams = new TreeMap<>();
    private final Map<String, Held> byName = new HashMap<>();
    private final DeadLetterOutbox outbox = new DeadLetterOutbox(DeadLetterOutbox.BYTES_MAX);
    private final Uploads uploads = new Uploads();
    private final StreamMemory memory = new StreamMemory();
    private final GroupMoves moves = new GroupMoves(new MovingStreams());

    /// At or below the earliest group time at which something is due.
    private long dueNanos = Long.MAX_VALUE;

    /// Streams that the entry touched.
    private final Set<Held> touched = new LinkedHashSet<>();

    /// While leading: what the leader is to do, and the streams whose messages came or went since it did the last.
    private List<Effect> effects = new ArrayList<>();

    private Set<Held> changed = new LinkedHashSet<>();
    private boolean leading;

    /// Of the entry that is applied now.
    private long index;

    /// Of the batch that is applied now.
    private int origin;

    /// Streams that the image under way names.
    private List<Imaged> imaged = List.of();

    private record Imaged(Held held, long token) {}

    /// One stream here.
    private final class Held implements StreamAppender.Listener {
        final Partition partition;
        final Path directory;
        final StreamAppender appender;
        final PublishRate rate = new PublishRate();

        boolean deleted;
        long storedFirst;
        long storedLast;
        long lastEntry;
        long knownFirst;

        Held(Partition partition, Path directory) {
            this.directory = directory;
            this.partition = partition;
            this.appender = new StreamAppender(partition, this);
            this.knownFirst = partition.stats().firstSequence();
        }

        String name() {
            return partition.config().name();
        }

        @Override
        public boolean isLeading() {
            return leading;
        }

        @Override
        public void onRepublished(Effect.MessageRepublished effect) {
            tell(effect);
        }

        @Override
        public void onStored(long sequence) {
            lastEntry = index;
            if (storedFirst == 0) {
                storedFirst = sequence;
            }
            storedLast = sequence;
        }
    }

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

        this.leaderSide = leaderSides.create(context, this);
    }

    @Override
    public Collection<? extends PartitionView> all() {
        return streams.values().stream()
                .map(held -> held.partition)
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
        Held held = byName.get(name);
        return held == null ? null : held.partition;
    }

    @Override
    public long lastEntry(PartitionView stream) {
        Held held = streams.get(stream.streamId());
        return held == null ? 0 : held.lastEntry;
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
    public long heapBytes() {
        return memory.heapBytes();
    }

    @Override
    public void onBatch(int origin) {
        this.origin = origin;
    }

    @Override
    public Outcome apply(ByteBuffer command, ByteBuffer payload, long groupTimeNanos, long index) {
        this.index = index;
        return switch (CommandCodec.read(command, payload)) {
            case Append append ->
                append(
                        append.streamId(),
                        append.subject(),
                        append.headers(),
                        append.payload(),
                        append.rules(),
                        groupTimeNanos);
            case AppendCopy copy ->
                appendCopy(
                        copy.streamId(),
                        copy.copy(),
                        copy.subject(),
                        copy.headers(),
                        copy.payload(),
                        copy.rules(),
                        groupTimeNanos);
            case AppendBatch batch -> appendBatch(batch, groupTimeNanos);
            case FireSchedules fire ->
                inStream(fire.streamId(), held -> {
                    tell(new Effect.StreamChanged(held.partition));
                    return held.appender.fire(fire.firings(), moves.timeOf(fire.streamId(), groupTimeNanos));
                });
            case CreateStream create -> create(create, groupTimeNanos);
            case UpdateStream update -> update(update, groupTimeNanos);
            case DeleteStream delete -> delete(delete.streamId());
            case PurgeStream purge ->
                inStream(purge.streamId(), held -> {
                    Outcome outcome = held.partition.purge(purge);
                    tell(new Effect.StreamChanged(held.partition));
                    return outcome;
                });
            case DeleteMessage delete ->
                inStream(delete.streamId(), held -> {
                    Outcome outcome = held.partition.deleteMessage(delete.sequence());
                    if (delete.erase() && outcome instanceof Outcome.Done) {
                        compactor.erase(held.partition, delete.sequence());
                        moves.onErased(delete.streamId(), delete.sequence());
                    }
                    tell(new Effect.StreamChanged(held.partition));
                    return outcome;
                });
            case PutConsumer put -> putConsumer(put, groupTimeNanos);
            case DeleteConsumer delete -> deleteConsumer(delete, groupTimeNanos);
            case DeleteMarkedConsumer delete ->
                inStream(
                        delete.streamId(),
                        held -> held.partition.isMarked(delete.consumer(), delete.mark())
                                ? deleteConsumer(
                                        new DeleteConsumer(delete.streamId(), delete.consumer()), groupTimeNanos)
                                : new Outcome.Refused(JetStreamErrors.CONSUMER_NAME_ALREADY_IN_USE));
            case MoveConsumer move ->
                inStream(move.streamId(), held -> {
                    Outcome outcome = held.partition.moveConsumer(move.consumer(), move.position());
                    if (outcome instanceof Outcome.Done) {
                        tell(new Effect.ConsumerMoved(held.partition, move.consumer()));
                    }
                    return outcome;
                });
            case ResetConsumer reset ->
                inStream(reset.streamId(), held -> {
                    Outcome outcome = held.partition.resetConsumer(reset.consumer(), reset.sequence());
                    if (outcome instanceof Outcome.Done) {
                        tell(new Effect.ConsumerMoved(held.partition, reset.consumer()));
                    }
                    return outcome;
                });
            case Progress progress -> progress(progress, groupTimeNanos);
            case OutboxDone done -> {
                outbox.done(done.outboxIds());
                yield Outcome.Done.EMPTY;
            }
            case Tick _ -> Outcome.Done.EMPTY;
            case MoveStep step -> moves.apply(step, groupTimeNanos);
            case BeginImport begin -> moves.beginImport(begin);
            case ImportPart part -> moves.importPart(part);
            case ResumePublishing resume -> moves.resumePublishing(resume.streamId(), origin);
            case UploadBegin begin -> begin(begin, groupTimeNanos);
            case UploadPart part ->
                uploads.add(part) ? Outcome.Done.EMPTY : refused("upload " + part.uploadId() + " is unknown");
            case UploadCommit commit -> commit(commit, groupTimeNanos);
            case UploadCommitCommand commit -> commitCommand(commit, groupTimeNanos);
            case UploadCommitCopy commit -> commitCopy(commit, groupTimeNanos);
            case RestoreConsumer restore -> restoreConsumer(restore);
            case RestoreDone done ->
                inStream(done.streamId(), held -> {
                    Outcome outcome = held.partition.restored(done);
                    tell(new Effect.StreamChanged(held.partition));
                    return outcome;
                });
        };
    }

    private Outcome append(
            long streamId, String subject, byte[] headers, byte[] payload, HeaderRules rules, long groupTimeNanos) {
        if (moves.tryRefusePublish(streamId, origin)) {
            return GroupMoves.MOVING;
        }
        long timeNanos = moves.timeOf(streamId, groupTimeNanos);
        return inStream(streamId, held -> {
            held.rate.add(headers.length + payload.length, groupTimeNanos);
            return acknowledgement(held, held.appender.append(subject, headers, payload, rules, timeNanos));
        });
    }

    private Outcome appendBatch(AppendBatch batch, long groupTimeNanos) {
        if (moves.tryRefusePublish(batch.streamId(), origin)) {
            return GroupMoves.MOVING;
        }
        long timeNanos = moves.timeOf(batch.streamId(), groupTimeNanos);
        return inStream(batch.streamId(), held -> {
            batch.messages().forEach(message -> held.rate.add(message.size(), groupTimeNanos));
            return acknowledgement(held, held.appender.appendBatch(batch.messages(), timeNanos));
        });
    }

    /// A stream with `no_ack` does not respond to publishers.
    private static Outcome acknowledgement(Held held, Outcome outcome) {
        return held.partition.config().noAck() ? Outcome.Done.EMPTY : outcome;
    }

    private Outcome appendCopy(
            long streamId,
            OriginCopy copy,
            String subject,
            byte[] headers,
            byte[] payload,
            HeaderRules rules,
            long groupTimeNanos) {
        return inStream(streamId, held -> {
            held.rate.add(headers.length + payload.length, groupTimeNanos);
            return held.appender.appendCopy(
                    copy, new Message(subject, "", headers, payload), rules, moves.timeOf(streamId, groupTimeNanos));
        });
    }

    private Outcome create(CreateStream create, long groupTimeNanos) {
        if (moves.isMoving(create.streamId())) {
            return GroupMoves.MOVING;
        }
        Held known = streams.get(create.streamId());
        if (known != null) {
            return known.partition.config().equals(create.config())
                    ? Outcome.Done.EMPTY
                    : new Outcome.Refused(JetStreamErrors.STREAM_NAME_ALREADY_IN_USE_WITH_A_DIFFERENT);
        }
        Held held = add(create.streamId(), create.config(), groupTimeNanos);
        byName.put(held.name(), held);
        touched.add(held);
        tell(new Effect.StreamCreated(held.partition));
        return Outcome.Done.EMPTY;
    }

    private Held add(long streamId, StreamConfig config, long createdNanos) {
        Path directory = directories.fresh(streamId, moves.directoryEpoch(streamId));
        return hold(Partition.create(streamId, config, createdNanos, directory), directory);
    }

    private Held hold(Partition partition, Path directory) {
        repair.add(partition);
        compactor.add(partition);
        Held held = new Held(partition, directory);
        streams.put(partition.streamId(), held);
        return held;
    }

    private Outcome update(UpdateStream update, long groupTimeNanos) {
        return inStream(update.streamId(), held -> {
            // A move may have changed the replicas since the update began.
            StreamConfig config = moves.hasRecord(update.streamId())
                    ? update.config().withReplicas(held.partition.config().replicas())
                    : update.config();
            Outcome outcome = held.partition.update(config, groupTimeNanos);
            if (outcome instanceof Outcome.Done) {
                tell(new Effect.StreamUpdated(held.partition));
            }
            return outcome;
        });
    }

    private Outcome delete(long streamId) {
        Held held = remove(streamId);
        moves.onDeleted(streamId);
        if (held != null) {
            tell(new Effect.StreamDeleted(held.partition));
        }
        return Outcome.Done.EMPTY;
    }

    private @Nullable Held remove(long streamId) {
        Held held = streams.remove(streamId);
        if (held == null) {
            return null;
        }
        held.deleted = true;
        memory.onDeleted(streamId);
        repair.remove(streamId);
        byName.remove(held.name(), held);
        touched.remove(held);
        outbox.removeStream(streamId);
        compactor.remove(held.partition);
        held.partition.close();
        directories.dropAfterCheckpoint(held.directory);
        return held;
    }

    private Outcome putConsumer(PutConsumer put, long groupTimeNanos) {
        return inStream(put.streamId(), held -> {
            Outcome outcome = held.partition.putConsumer(put, groupTimeNanos);
            if (outcome instanceof Outcome.Done) {
                tell(new Effect.ConsumerPut(held.partition, put.consumer()));
            }
            return outcome;
        });
    }

    private Outcome deleteConsumer(DeleteConsumer delete, long groupTimeNanos) {
        return inStream(delete.streamId(), held -> {
            Outcome outcome = held.partition.deleteConsumer(delete.consumer(), groupTimeNanos);
            if (outcome instanceof Outcome.Done) {
                tell(new Effect.ConsumerDeleted(held.partition, delete.consumer()));
            }
            return outcome;
        });
    }

    private Outcome progress(Progress progress, long groupTimeNanos) {
        if (!moves.acceptsProgress(progress.streamId())) {
            return GroupMoves.MOVING;
        }
        return change(progress.streamId(), held -> {
            held.partition.applyProgress(progress.consumer(), progress.progress(), one -> {
                LeaderSide.DeadLetter letter = outbox.add(progress.streamId(), one, groupTimeNanos);
                tell(
                        letter == null
                                ? new Effect.OutboxFull(held.partition, one)
                                : new Effect.DeadLettered(held.partition, letter));
                return letter != null;
            });
            // Whoever waits to hear that an acknowledgement counted must not hear it of a record that nobody took.
            return held.partition.takesProgressOf(progress.consumer())
                    ? Outcome.Done.EMPTY
                    : new Outcome.Refused(JetStreamErrors.CONSUMER_NOT_FOUND);
        });
    }

    private Outcome begin(UploadBegin begin, long groupTimeNanos) {
        if (!uploads.begin(begin, groupTimeNanos)) {
            return new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES);
        }
        dueNanos = Math.min(dueNanos, uploads.nextDueNanos());
        return Outcome.Done.EMPTY;
    }

    private Outcome commit(UploadCommit commit, long groupTimeNanos) {
        Uploads.Upload upload = uploads.finish(commit.uploadId());
        if (upload == null || upload.streamId != commit.streamId()) {
            return new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES);
        }
        return append(upload.streamId, upload.subject, upload.headers, upload.payload, commit.rules(), groupTimeNanos);
    }

    private Outcome commitCommand(UploadCommitCommand commit, long groupTimeNanos) {
        Uploads.Upload upload = uploads.finish(commit.uploadId());
        return upload == null || upload.streamId != commit.streamId()
                ? new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES)
                : apply(ByteBuffer.wrap(upload.payload), ByteBuffer.allocate(0), groupTimeNanos, index);
    }

    private Outcome restoreConsumer(RestoreConsumer restore) {
        return inStream(restore.streamId(), held -> {
            Outcome outcome = held.partition.restoreConsumer(restore.image());
            if (outcome instanceof Outcome.Done(byte[] name)) {
                tell(new Effect.ConsumerPut(held.partition, new String(name, StandardCharsets.UTF_8)));
            }
            return outcome;
        });
    }

    private Outcome commitCopy(UploadCommitCopy commit, long groupTimeNanos) {
        Uploads.Upload upload = uploads.finish(commit.uploadId());
        if (upload == null || upload.streamId != commit.streamId()) {
            return new Outcome.Refused(JetStreamErrors.INSUFFICIENT_RESOURCES);
        }
        return appendCopy(
                upload.streamId,
                commit.copy(),
                upload.subject,
                upload.headers,
                upload.payload,
                commit.rules(),
                groupTimeNanos);
    }

    private Outcome inStream(long streamId, Function<Held, Outcome> change) {
        return moves.isMoving(streamId) ? GroupMoves.MOVING : change(streamId, change);
    }

    private Outcome change(long streamId, Function<Held, Outcome> change) {
        Held held = streams.get(streamId);
        if (held == null) {
            return new Outcome.Refused(JetStreamErrors.STREAM_NOT_FOUND);
        }
        touched.add(held);
        return change.apply(held);
    }

    static Outcome refused(String reason) {
        return new Outcome.Refused(JetStreamErrors.STREAM_GENERAL_ERROR.with("err", reason));
    }

    private void tell(Effect effect) {
        if (leading) {
            effects.add(effect);
        }
    }

    @Override
    public void onOriginSessionEnded(int origin) {
        uploads.onOriginSessionEnded(origin);
    }

    @Override
    public void endOfEntry() {
        for (Held held : touched) {
            held.appender.reportMarkers();
            held.partition.flushWrites();
            dueNanos = Math.min(dueNanos, nextDueNanos(held));
            memory.onChanged(held.partition);
        }
        if (leading) {
            changed.addAll(touched);
        }
        touched.clear();
    }

    @Override
    public void carryOutEffects() {
        if (effects.isEmpty() && changed.isEmpty()) {
            return;
        }
        List<Effect> due = effects;
        Set<Held> streamsDue = changed;
        effects = new ArrayList<>();
        changed = new LinkedHashSet<>();
        for (Effect effect : due) {
            if (effect instanceof Effect.StreamDeleted
                    || effect instanceof Effect.StreamSealed
                    || streams.containsKey(effect.partition().streamId())) {
                leaderSide.carryOut(effect);
            }
        }
        for (Held held : streamsDue) {
            if (!held.deleted && !moves.isMoving(held.partition.streamId())) {
                tellMessages(held);
            }
        }
    }

    private void tellMessages(Held held) {
        long first = held.partition.stats().firstSequence();
        if (first != held.knownFirst) {
            leaderSide.carryOut(new Effect.StreamChanged(held.partition));
        }
        if (held.storedFirst != 0) {
            leaderSide.carryOut(new Effect.MessagesStored(held.partition, held.storedFirst, held.storedLast));
        }
        held.knownFirst = first;
        held.storedFirst = 0;
    }

    @Override
    public long nextDueNanos() {
        return dueNanos;
    }

    private long nextDueNanos(Held held) {
        return moves.isMoving(held.partition.streamId()) ? Long.MAX_VALUE : held.partition.nextDueNanos();
    }

    @Override
    public void correctTime(TimeCorrection correction) {
        moves.correctTime(correction);
        streams.values().forEach(held -> PartitionTimes.correct(held.partition, correction));
        dueNanos = 0;
    }

    @Override
    public void expire(long groupTimeNanos) {
        uploads.expire(groupTimeNanos);
        long due = uploads.nextDueNanos();
        for (Held held : streams.values()) {
            if (nextDueNanos(held) <= groupTimeNanos) {
                held.partition.expire(moves.timeOf(held.partition.streamId(), groupTimeNanos));
                held.appender.reportMarkers();
                if (leading && held.storedFirst != 0) {
                    changed.add(held);
                }
                memory.onChanged(held.partition);
                held.partition.flushWrites();
                tell(new Effect.StreamChanged(held.partition));
            }
            due = Math.min(due, nextDueNanos(held));
        }
        dueNanos = due;
    }

    @Override
    public void hashState(RollingHash hash) {
        streams.values().forEach(held -> StreamHash.add(held.partition, hash));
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
        out.writeInt(streams.size());
        List<Imaged> images = new ArrayList<>();
        for (Map.Entry<Long, Held> entry : streams.entrySet()) {
            Held held = entry.getValue();
            out.writeLong(entry.getKey());

            images.add(new Imaged(held, held.partition.writeImage(out)));
        }
        if (erasures) {
            compactor.writeErasures(out);
        }
        imaged = images;
        compactor.onImage();
        directories.onImage();
    }

    @Override
    public FileFlush filesOfImage() {
        List<FlushTarget> files = new ArrayList<>();
        imaged.forEach(image -> files.addAll(image.held.partition.dirtyFiles()));
        return () -> files.forEach(FlushTarget::flush);
    }

    @Override
    public void onCheckpointDurable() {
        for (Imaged image : imaged) {
            if (!image.held.deleted) {
                image.held.partition.onCheckpointDurable(image.token);
            }
        }
        imaged = List.of();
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
        int count = in.readInt();
        for (int i = 0; i < count; i++) {
            long streamId = in.readLong();

            Path directory = directories.of(streamId, moves.directoryEpoch(streamId));
            Held held = hold(Partition.restore(in, directory), directory);
            memory.onChanged(held.partition);
            if (!moves.isArriving(streamId)) {
                byName.put(held.name(), held);
            }
        }
        if (version >= ERASURES_IMAGE_VERSION) {
            compactor.restoreErasures(in);
        }
        directories.keepOnly(
                streams.values().stream().map(held -> held.directory).collect(Collectors.toSet()));
        compactor.start();
        // Whatever is due shows at the first entry.
        dueNanos = 0;
        repair.start();
    }

    @Override
    public void onLeaderReady() {
        leading = true;
        for (Held held : streams.values()) {
            held.knownFirst = held.partition.stats().firstSequence();
            held.storedFirst = 0;
        }
        leaderSide.onLeaderReady();
        outbox.forEach((streamId, letter) -> {
            Held held = streams.get(streamId);
            if (held != null) {
                leaderSide.carryOut(new Effect.DeadLettered(held.partition, letter));
            }
        });
    }

    @Override
    public void onLeaderLost() {
        leading = false;
        effects.clear();
        changed.clear();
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
        if (request[0] == RepairProtocol.LOADS) {
            long now = context.leaderTimeNanos();
            return StreamLoad.writeAll(streams.values().stream()
                    .map(held -> new StreamLoad(
                            held.partition.streamId(), held.partition.bytes(), held.rate.bytesPerSecond(now)))
                    .toList());
        }
        if (request.length == 1 && request[0] == RepairProtocol.USAGE) {
            return streams.values().stream()
                    .map(held -> ReplicaUsage.of(held.partition))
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
        streams.values().forEach(held -> held.partition.close());
    }

    private final class MovingStreams implements GroupMoves.Streams {
        @Override
        public @Nullable Partition find(long streamId) {
            Held held = streams.get(streamId);
            return held == null ? null : held.partition;
        }

        @Override
        public void addCopy(BeginImport begin) {
            add(begin.streamId(), begin.config(), begin.createdNanos());
        }

        @Override
        public void resume(Partition stream) {
            Held held = Objects.requireNonNull(streams.get(stream.streamId()));
            byName.put(held.name(), held);
            held.lastEntry = index;
            held.storedFirst = 0;
            touched.add(held);
            tell(new Effect.StreamResumed(stream));
        }

        @Override
        public void discard(long streamId) {
            remove(streamId);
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
            touched.add(Objects.requireNonNull(streams.get(stream.streamId())));
        }

        @Override
        public void emit(Effect effect) {
            tell(effect);
        }
    }
}
