package dev.stationmaster.engine.meta;

import dev.stationmaster.engine.replication.GroupId;
import org.jspecify.annotations.Nullable;

/// A stream's move between two groups, as the meta group records it. Immutable.
///
/// @param epoch higher than that of every earlier move
/// @param next where the stream moves when this move has ended, null for nowhere
public record Move(
        long streamId,
        String stream,
        long epoch,
        GroupId from,
        GroupId to,
        Phase phase,
        @Nullable GroupId next) {
    /// Every move starts as [#COPYING] and never returns to it.
    public enum Phase {
        /// The source is the stream's group.
        COPYING,
        /// The target is the stream's group.
        SWITCHED,
        /// The source stays the stream's group.
        UNDOING,
        /// The stream was deleted.
        DELETED
    }

    /// The group that a stream is to be in.
    public record Goal(long streamId, String stream, GroupId group) {}

    /// The stream's group after this move and the next.
    public GroupId destination() {
        if (next != null) {
            return next;
        }
        return phase == Phase.UNDOING ? from : to;
    }

    Move with(Phase newPhase, @Nullable GroupId newNext) {
        return new Move(streamId, stream, epoch, from, to, newPhase, newNext);
    }
}
