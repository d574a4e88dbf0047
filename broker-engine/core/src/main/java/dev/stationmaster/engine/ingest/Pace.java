package dev.stationmaster.engine.ingest;

/// How fast something happens, told at any moment and without a timer: over the last three to six seconds. Thread-safe.
///
/// ```
/// ├── former window ──┤── this window ──▶ now
///        ╰───────── a window's length ──╯
/// ```
/// Of the former window the part counts that lies less than a window's length ago.
final class Pace {
    private static final long WINDOW_NANOS = 3_000_000_000L;

    /// A single message says little about a rate.
    private static final double NANOS_MIN = 1e9;

    private final long begun;
    private long windowSince;
    private long former;
    private long here;
    private long last;

    /// @param now of a ticker, as all other times here
    Pace(long now) {
        begun = now;
        windowSince = now;
        last = now;
    }

    synchronized void count(long now) {
        moveTo(now);
        here++;
        last = now;
    }

    synchronized double perSecond(long now) {
        moveTo(now);
        long into = now - windowSince;
        double counted = here + former * (1 - (double) into / WINDOW_NANOS);
        double over = Math.clamp((double) (now - begun), NANOS_MIN, WINDOW_NANOS);
        return counted / over * 1e9;
    }

    /// As [#perSecond] once nothing more can happen. A short burst is spread over one window, so that the rates of
    /// many short-lived publishers add up to their true rate.
    synchronized double perSecondAfterEnd(long now) {
        if (last - begun >= WINDOW_NANOS) {
            return perSecond(now);
        }
        moveTo(now);
        return now - last < WINDOW_NANOS ? (here + former) * 1e9 / WINDOW_NANOS : 0;
    }

    /// When something happened last, or when the counting began.
    synchronized long last() {
        return last;
    }

    private void moveTo(long now) {
        long windows = (now - windowSince) / WINDOW_NANOS;
        if (windows > 0) {
            former = windows == 1 ? here : 0;
            here = 0;
            windowSince += windows * WINDOW_NANOS;
        }
    }
}
