package dev.stationmaster.engine.schema.json;

/// How much work one look at a message may still take. Confined to that look.
///
/// Counted in steps and not in time, so a message gets the same verdict on every node and however busy that is. What a
/// short
/// message has is spent in about a quarter of a second. Long ones have more: a schema that asks little of each value
/// must
/// never fail for the length alone.
final class Effort {
    private static final long STEPS = 5_000_000;
    private static final int STEPS_PER_BYTE = 10;

    private long left;

    /// @param bytes length of the message
    Effort(int bytes) {
        left = STEPS + (long) bytes * STEPS_PER_BYTE;
    }

    /// For values that stand in a schema.
    Effort() {
        this(0);
    }

    /// A step is a few nanoseconds.
    ///
    /// @throws OutOfTime when nothing is left
    void spend(long steps) {
        left -= steps;
        if (left < 0) {
            throw new OutOfTime();
        }
    }
}
