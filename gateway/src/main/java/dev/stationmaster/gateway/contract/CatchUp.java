package dev.stationmaster.gateway.contract;

import org.jspecify.annotations.Nullable;

/// Whether a consumer group catches up at its smoothed net rate, and the range of the time that it needs.
///
/// @param lowMillis null unless the state is [State#ESTIMATED], as is `highMillis`
public record CatchUp(
        State state, @Nullable Long lowMillis, @Nullable Long highMillis) {
    public static final CatchUp NONE = new CatchUp(State.NONE, null, null);
    public static final CatchUp NOT_AT_THIS_RATE = new CatchUp(State.NOT_AT_THIS_RATE, null, null);
    public static final CatchUp UNKNOWN = new CatchUp(State.UNKNOWN, null, null);

    public enum State {
        /// The group is keeping up.
        NONE,
        /// The lag is falling.
        ESTIMATED,
        /// The group has a warning, and its backlog is steady or growing.
        NOT_AT_THIS_RATE,
        /// There are too few complete readings.
        UNKNOWN
    }

    public static CatchUp between(long lowMillis, long highMillis) {
        return new CatchUp(State.ESTIMATED, lowMillis, highMillis);
    }
}
