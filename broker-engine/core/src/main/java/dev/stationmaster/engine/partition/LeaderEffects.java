package dev.stationmaster.engine.partition;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Queues the effects of applied entries for the [LeaderSide]. A follower queues nothing. Not replicated; confined to
/// the group loop.
final class LeaderEffects {
    private List<Effect> effects = new ArrayList<>();

    /// Streams whose messages may have changed since the last [#carryOut].
    private Set<HostedStream> changed = new LinkedHashSet<>();
    private boolean leading;

    boolean isLeading() {
        return leading;
    }

    void onLeaderReady() {
        leading = true;
    }

    void onLeaderLost() {
        leading = false;
        effects.clear();
        changed.clear();
    }

    void emit(Effect effect) {
        if (leading) {
            effects.add(effect);
        }
    }

    void onChanged(HostedStream stream) {
        if (leading) {
            changed.add(stream);
        }
    }

    void onChanged(Collection<HostedStream> streams) {
        if (leading) {
            changed.addAll(streams);
        }
    }

    /// Carries out the queued effects in order, then reports the messages of each changed stream.
    void carryOut(LeaderSide leaderSide, StreamTable streams, GroupMoves moves) {
        if (effects.isEmpty() && changed.isEmpty()) {
            return;
        }
        List<Effect> due = effects;
        Set<HostedStream> streamsDue = changed;
        effects = new ArrayList<>();
        changed = new LinkedHashSet<>();
        for (Effect effect : due) {
            if (effect instanceof Effect.StreamDeleted
                    || effect instanceof Effect.StreamSealed
                    || streams.contains(effect.partition().streamId())) {
                leaderSide.carryOut(effect);
            }
        }
        for (HostedStream stream : streamsDue) {
            if (!stream.isDeleted() && !moves.isMoving(stream.partition().streamId())) {
                stream.reportMessages(leaderSide);
            }
        }
    }
}
