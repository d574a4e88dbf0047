package dev.stationmaster.gateway.watch;

/// The highest of a series of values, until it is a minute old and the next value replaces it. Not thread-safe.
final class RecentMax {
    private static final double RECENT_SECONDS = 60;

    private double value;
    private double sinceSeconds;

    void add(double atSeconds, double next) {
        if (next >= value || atSeconds - sinceSeconds > RECENT_SECONDS) {
            value = next;
            sinceSeconds = atSeconds;
        }
    }

    /// 0 before the first value.
    double value() {
        return value;
    }
}
