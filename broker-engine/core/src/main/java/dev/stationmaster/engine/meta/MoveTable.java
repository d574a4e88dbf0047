package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.replication.GroupId;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The moves in progress, at most one for each stream. Part of [MetaState].
final class MoveTable {
    private static final JetStreamError ENDED = JetStreamErrors.STREAM_GENERAL_ERROR.with("err", "the move has ended");

    /// The rest of the meta group's state.
    interface Placements {
        /// Null unless the stream is ready.
        @Nullable
        StreamRef find(long streamId, String name);

        boolean acceptsStreams(GroupId group);

        void place(StreamRef stream, GroupId group);

        long nextEpoch();
    }

    private final Placements placements;
    private final TreeMap<Long, Move> moves = new TreeMap<>();

    MoveTable(Placements placements) {
        this.placements = placements;
    }

    MetaState.Answer begin(List<Move.Goal> goals) {
        goals.forEach(this::begin);
        return new MetaState.Answer.Nothing();
    }

    private void begin(Move.Goal goal) {
        StreamRef stream = placements.find(goal.streamId(), goal.stream());
        if (stream == null || !placements.acceptsStreams(goal.group())) {
            return;
        }
        Move move = moves.get(stream.id());
        GroupId next = goal.group().equals(stream.group()) ? null : goal.group();
        if (move == null) {
            if (next != null) {
                moves.put(
                        stream.id(),
                        new Move(
                                stream.id(),
                                stream.name(),
                                placements.nextEpoch(),
                                stream.group(),
                                next,
                                Move.Phase.COPYING,
                                null));
            }
        } else if (!move.destination().equals(goal.group())) {
            moves.put(
                    stream.id(),
                    move.with(move.phase() == Move.Phase.COPYING ? Move.Phase.UNDOING : move.phase(), next));
        }
    }

    MetaState.Answer switchOver(long streamId, long epoch) {
        Move move = find(streamId, epoch);
        StreamRef stream = move == null ? null : placements.find(streamId, move.stream());
        if (move == null || stream == null || move.phase() == Move.Phase.UNDOING) {
            return new MetaState.Answer.Refused(ENDED);
        }
        if (move.phase() == Move.Phase.COPYING) {
            moves.put(streamId, move.with(Move.Phase.SWITCHED, null));
            placements.place(stream, move.to());
        }
        return new MetaState.Answer.Nothing();
    }

    MetaState.Answer restart(long streamId, long epoch) {
        Move move = find(streamId, epoch);
        if (move != null && move.phase() == Move.Phase.COPYING) {
            moves.put(streamId, move.with(Move.Phase.UNDOING, move.to()));
        }
        return new MetaState.Answer.Nothing();
    }

    MetaState.Answer end(long streamId, long epoch, Move.Phase phase) {
        Move move = find(streamId, epoch);
        if (move != null && move.phase() == phase) {
            moves.remove(streamId);
            GroupId next = move.next();
            if (next != null) {
                begin(new Move.Goal(streamId, move.stream(), next));
            }
        }
        return new MetaState.Answer.Nothing();
    }

    void onDeleted(StreamRef stream) {
        moves.computeIfPresent(stream.id(), (_, move) -> move.with(Move.Phase.DELETED, null));
    }

    private @Nullable Move find(long streamId, long epoch) {
        Move move = moves.get(streamId);
        return move != null && move.epoch() == epoch ? move : null;
    }

    /// Ascending by stream ID.
    List<Move> all() {
        return List.copyOf(moves.values());
    }

    void restore(List<Move> stored) {
        moves.clear();
        stored.forEach(move -> moves.put(move.streamId(), move));
    }
}
