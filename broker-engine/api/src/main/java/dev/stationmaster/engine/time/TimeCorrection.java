package dev.stationmaster.engine.time;

/// Group time was wrong and has been set to [#nowNanos]. Unlike the passing of time, a correction must not age anything
/// that was stored meanwhile. Times are nanoseconds since 1970.
public sealed interface TimeCorrection {
    long nowNanos();

    /// By how much group time has changed.
    long stepNanos();

    /// The corrected value of a past group time.
    long correct(long timeNanos);

    /// Group time was ahead. Later times become the present.
    record Rewind(long nowNanos, long stepNanos) implements TimeCorrection {
        @Override
        public long correct(long timeNanos) {
            return Math.min(timeNanos, nowNanos);
        }
    }

    /// Group time was behind from `sinceNanos` on. Those times move by the step, and at least to `floorNanos`.
    ///
    /// @param undoneNanos the target of the [Rewind] that caused the error, 0 for none
    record Advance(long nowNanos, long stepNanos, long sinceNanos, long floorNanos, long undoneNanos)
            implements TimeCorrection {
        @Override
        public long correct(long timeNanos) {
            return timeNanos < sinceNanos ? timeNanos : Math.clamp(timeNanos + stepNanos, floorNanos, nowNanos);
        }
    }

    /// The first step after an upgrade from a release that ignored a suspend. Any message may be younger than
    /// its timestamp by up to the step, or the cluster was merely stopped for that long, so timestamps stay as
    /// they are.
    record Upgrade(long nowNanos, long stepNanos) implements TimeCorrection {
        @Override
        public long correct(long timeNanos) {
            return timeNanos;
        }
    }
}
