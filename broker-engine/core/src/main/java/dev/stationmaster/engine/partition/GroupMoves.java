package dev.stationmaster.engine.partition;

import static dev.stationmaster.engine.partition.CommandApplier.refused;

import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.partition.MoveRecord.Stage;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.PartitionCommand.BeginImport;
import dev.stationmaster.engine.replication.PartitionCommand.ImportPart;
import dev.stationmaster.engine.replication.PartitionCommand.MoveStep;
import dev.stationmaster.engine.time.TimeCorrection;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A data group's side of moves, as their source or target (architecture.md#moving-a-stream). Part of the
/// replicated state; confined to the group loop.
final class GroupMoves {
    static final Outcome MOVING = new Outcome.Refused(JetStreamErrors.STREAM_IS_MOVING);

    private static final Outcome ENDED = refused("the move has ended");
    private static final Outcome OUT_OF_ORDER = refused("the page does not continue the copy");

    /// The group's streams.
    interface Streams {
        /// Includes streams that are not served.
        @Nullable
        Partition find(long streamId);

        /// Adds an empty stream that is not served.
        void addCopy(BeginImport begin);

        /// Starts to serve a stream that is here.
        void resume(Partition stream);

        /// Deletes the files, without the effects of a deletion.
        void discard(long streamId);

        void erase(Partition stream, long sequence);

        long deadLetters(long streamId);

        /// The stream's state has changed.
        void onChanged(Partition stream);

        void emit(Effect effect);
    }

    private final Streams streams;
    private final TreeMap<Long, MoveRecord> moves = new TreeMap<>();

    GroupMoves(Streams streams) {
        this.streams = streams;
    }

    boolean isEmpty() {
        return moves.isEmpty();
    }

    /// Whether the stream has ever been part of a move in this group.
    boolean hasRecord(long streamId) {
        return moves.containsKey(streamId);
    }

    boolean isMoving(long streamId) {
        return stage(streamId).isMoving();
    }

    boolean isArriving(long streamId) {
        return stage(streamId).isImport();
    }

    boolean acceptsProgress(long streamId) {
        return !isMoving(streamId) || stage(streamId) == Stage.FROZEN;
    }

    private Stage stage(long streamId) {
        MoveRecord move = find(streamId);
        return move == null ? Stage.SERVING : move.stage;
    }

    private @Nullable MoveRecord find(long streamId) {
        return moves.isEmpty() ? null : moves.get(streamId);
    }

    long directoryEpoch(long streamId) {
        MoveRecord move = find(streamId);
        return move == null ? 0 : move.directoryEpoch;
    }

    void correctTime(TimeCorrection correction) {
        moves.values().forEach(move -> move.timeFloorNanos = correction.correct(move.timeFloorNanos));
    }

    /// The time of a message that is stored now.
    long timeOf(long streamId, long groupTimeNanos) {
        MoveRecord move = find(streamId);
        return move == null ? groupTimeNanos : Math.max(groupTimeNanos, move.timeFloorNanos);
    }

    /// Whether a publish is refused. If so, the origin's next ones are too, until [#resumePublishing].
    boolean tryRefusePublish(long streamId, int origin) {
        MoveRecord move = find(streamId);
        if (move == null) {
            return false;
        }
        if (move.stage.isMoving()) {
            move.pausedOrigins.add(origin);
        }
        return move.pausedOrigins.contains(origin);
    }

    Outcome resumePublishing(long streamId, int origin) {
        MoveRecord move = find(streamId);
        if (move != null) {
            if (move.stage.isMoving()) {
                return MOVING;
            }
            move.pausedOrigins.remove(origin);
        }
        return Outcome.Done.EMPTY;
    }

    void onErased(long streamId, long sequence) {
        MoveRecord move = find(streamId);
        if (move != null && move.stage == Stage.MARKED) {
            move.erased.add(sequence);
        }
    }

    void onDeleted(long streamId) {
        MoveRecord move = find(streamId);
        if (move != null) {
            move.enter(Stage.DELETED);
            move.pausedOrigins.clear();
        }
    }

    Outcome apply(MoveStep step, long groupTimeNanos) {
        return switch (step.step()) {
            case MARK, FREEZE, SEAL -> export(step, groupTimeNanos);
            case ADOPT -> adopt(step);
            case RELEASE -> release(step, groupTimeNanos);
            case ABORT -> abort(step);
        };
    }

    private Outcome export(MoveStep step, long groupTimeNanos) {
        Partition stream = streams.find(step.streamId());
        if (stream == null || isArriving(step.streamId())) {
            return new Outcome.Refused(JetStreamErrors.STREAM_NOT_FOUND);
        }
        if (stream.isHalted() && stage(step.streamId()) == Stage.SERVING) {
            return refused("stream " + stream.config().name() + " is halted");
        }
        MoveRecord move = moves.computeIfAbsent(step.streamId(), _ -> new MoveRecord(Stage.SERVING));
        if (step.epoch() > move.epoch) {
            thaw(move, stream);
            move.begin(step.epoch(), Stage.MARKED);
        } else if (step.epoch() < move.epoch || move.stage == Stage.SERVING) {
            return ENDED;
        }
        if (step.step() != PartitionCommand.Step.MARK && move.stage == Stage.MARKED) {
            move.stage = Stage.FROZEN;
            streams.emit(new Effect.StreamFrozen(stream));
        }
        if (step.step() == PartitionCommand.Step.SEAL && move.stage == Stage.FROZEN) {
            move.stage = Stage.SEALED;
            move.timeFloorNanos = Math.max(move.timeFloorNanos, groupTimeNanos);
            streams.emit(new Effect.StreamSealed(stream));
        }
        return new Outcome.Done(new MoveProtocol.Source(
                        move.stage.isFrozen(), stream.createdNanos(), stream.lastSequence(), stream.config())
                .toBytes());
    }

    private void thaw(MoveRecord move, Partition stream) {
        if (move.stage.isFrozen()) {
            streams.resume(stream);
        }
        move.enter(Stage.SERVING);
    }

    Outcome beginImport(BeginImport begin) {
        long id = begin.streamId();
        if (streams.find(id) != null && !isMoving(id)) {
            return ENDED;
        }
        MoveRecord move = moves.computeIfAbsent(id, _ -> new MoveRecord(Stage.ABSENT));
        if (begin.epoch() > move.epoch && move.stage != Stage.DELETED) {
            streams.discard(id);
            move.begin(begin.epoch(), Stage.IMPORTING);
            move.directoryEpoch = begin.epoch();
            streams.addCopy(begin);
        }
        Partition copy = streams.find(id);
        if (copy == null || begin.epoch() != move.epoch || !move.stage.isImport()) {
            return ENDED;
        }
        // A source that has lost its disk has an empty stream of the same ID.
        return copy.createdNanos() != begin.createdNanos() || copy.isHalted()
                ? new Outcome.Refused(MoveProtocol.BROKEN_COPY)
                : new Outcome.Done(new MoveProtocol.Target(move.copiedThrough, move.stage == Stage.IMPORTED).toBytes());
    }

    Outcome importPart(ImportPart part) {
        MoveRecord move = find(part.streamId());
        Partition copy = streams.find(part.streamId());
        if (move == null || copy == null || move.epoch != part.epoch() || move.stage != Stage.IMPORTING) {
            return ENDED;
        }
        if (!move.tryAdd(part)) {
            return OUT_OF_ORDER;
        }
        byte[] page = move.takePage();
        if (page == null) {
            return Outcome.Done.EMPTY;
        }
        if (MovePages.startOf(page) != move.copiedThrough) {
            return OUT_OF_ORDER;
        }
        streams.onChanged(copy);
        return copy.change(() -> MovePages.write(page, copy, move));
    }

    private Outcome adopt(MoveStep step) {
        MoveRecord move = find(step.streamId());
        Partition copy = streams.find(step.streamId());
        if (move != null && copy != null && move.epoch == step.epoch() && move.stage == Stage.IMPORTED) {
            move.erased.forEach(sequence -> streams.erase(copy, sequence));
            move.enter(Stage.SERVING);
            streams.resume(copy);
        }
        boolean served = copy != null && !isMoving(step.streamId());
        return served ? Outcome.Done.EMPTY : new Outcome.Refused(MoveProtocol.INCOMPLETE_COPY);
    }

    private Outcome release(MoveStep step, long groupTimeNanos) {
        MoveRecord move = find(step.streamId());
        if (move == null || move.epoch != step.epoch() || move.stage != Stage.SEALED) {
            // A power cut may have undone the seal. The leader must close the stream before its files are deleted.
            MoveStep seal = new MoveStep(step.streamId(), step.epoch(), PartitionCommand.Step.SEAL);
            return export(seal, groupTimeNanos) instanceof Outcome.Done
                    ? refused("the source was not sealed")
                    : Outcome.Done.EMPTY;
        }
        long letters = streams.deadLetters(step.streamId());
        if (letters > 0) {
            return refused(letters + " dead letters are not yet written to PostgreSQL");
        }
        streams.discard(step.streamId());
        move.enter(Stage.ABSENT);
        return Outcome.Done.EMPTY;
    }

    private Outcome abort(MoveStep step) {
        Partition stream = streams.find(step.streamId());
        MoveRecord move = moves.computeIfAbsent(
                step.streamId(), _ -> new MoveRecord(stream == null ? Stage.ABSENT : Stage.SERVING));
        if (step.epoch() >= move.epoch) {
            move.epoch = step.epoch();
            if (move.stage.isImport()) {
                streams.discard(step.streamId());
                move.enter(Stage.ABSENT);
            } else if (stream != null) {
                thaw(move, stream);
            }
        }
        return Outcome.Done.EMPTY;
    }

    /// Responds to [MoveProtocol#pageRequest]. Not part of apply.
    ///
    /// @throws IllegalStateException if this replica has not reached the requested state
    byte[] readPage(ByteBuffer request) {
        long streamId = request.getLong();
        long epoch = request.getLong();
        long after = request.getLong();
        long through = request.getLong();
        MoveRecord move = find(streamId);
        Partition stream = streams.find(streamId);
        if (move == null
                || stream == null
                || move.epoch != epoch
                || stream.lastSequence() < through
                || (after == through && (move.stage != Stage.SEALED || stream.lastSequence() != through))) {
            throw new IllegalStateException("the replica of the source is behind, or the move has ended");
        }
        return after == through ? MovePages.readState(stream, move) : MovePages.readMessages(stream, after, through);
    }

    void writeImage(DataOutput out) throws IOException {
        out.writeInt(moves.size());
        for (Map.Entry<Long, MoveRecord> move : moves.entrySet()) {
            out.writeLong(move.getKey());
            move.getValue().write(out);
        }
    }

    void restore(DataInput in) throws IOException {
        for (int left = in.readInt(); left > 0; left--) {
            moves.put(in.readLong(), MoveRecord.read(in));
        }
    }
}
