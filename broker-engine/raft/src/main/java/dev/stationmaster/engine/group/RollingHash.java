package dev.stationmaster.engine.group;

/// A 64-bit hash of a sequence of values, for detecting accidental differences. Checkpoints store its value and nodes
/// compare it, so the function must never change. Not thread-safe.
public final class RollingHash {
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private long value;

    RollingHash(long value) {
        this.value = value;
    }

    /// Each step is a bijection, so two hashes that differ keep differing while they get the same values.
    public RollingHash add(long number) {
        long mixed = ((value ^ number) + 1) * MULTIPLIER;
        value = mixed ^ (mixed >>> 32);
        return this;
    }

    public RollingHash add(String text) {
        return add(text.hashCode());
    }

    long value() {
        return value;
    }
}
