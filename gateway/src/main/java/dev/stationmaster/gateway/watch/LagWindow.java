package dev.stationmaster.gateway.watch;

import java.util.Optional;

/// The lag readings of one consumer group over the last minute, and their trend.
///
/// The trend is a least-squares line through the readings since the last change point, such as a consumer that started
/// or a reset. A line through the whole minute would need that minute to notice the change. Thread-safe.
final class LagWindow {
    private static final int WINDOW_SECONDS = 60;
    private static final int READINGS_MIN = 5;

    /// A trend outlasts missing readings for this long, which covers a leader election.
    private static final double STALE_SECONDS = 10;

    private static final double RECENT_SECONDS = 10;

    /// A change point must reduce the squared error to this fraction.
    private static final double CHANGE_ERROR_RATIO = 0.12;

    /// Or the variance after it must be this fraction of the whole, however irregular the readings before it are.
    private static final double CHANGE_VARIANCE_RATIO = 0.02;

    /// It must also change the slope by this fraction, or move the line by as many deviations as [#JUMP_DEVIATIONS].
    private static final double CHANGE_SLOPE_RATIO = 0.4;

    private static final double JUMP_DEVIATIONS = 10;

    /// Lag accumulates its noise like a random walk, for which the standard error of the slope is
    /// `sqrt(18) * deviation / duration`. The usual formula assumes independent noise and is far too optimistic.
    private static final double STANDARD_ERROR_FACTOR = Math.sqrt(18);

    private static final double MARGIN_STANDARD_ERRORS = 2;

    /// A smaller change, in messages, is steady.
    private static final double CHANGE_MIN = 4;

    private final double[] seconds = new double[WINDOW_SECONDS + 1];
    private final double[] lags = new double[WINDOW_SECONDS + 1];
    private int count;

    /// @param atSeconds on a monotonic clock
    synchronized void add(double atSeconds, long lag) {
        int expired = count == seconds.length ? 1 : 0;
        while (expired < count && atSeconds - seconds[expired] > WINDOW_SECONDS) {
            expired++;
        }
        count -= expired;
        System.arraycopy(seconds, expired, seconds, 0, count);
        System.arraycopy(lags, expired, lags, 0, count);
        seconds[count] = atSeconds;
        lags[count] = (double) lag;
        count++;
    }

    /// Empty if there are too few readings, or no recent one.
    synchronized Optional<LagTrend> trend(double nowSeconds) {
        if (count < READINGS_MIN || nowSeconds - seconds[count - 1] > STALE_SECONDS) {
            return Optional.empty();
        }
        return Optional.of(extrapolate(nowSeconds));
    }

    /// The trend of the readings, however few or old they are; empty unless they span `secondsMin`.
    synchronized Optional<LagTrend> trendOver(double secondsMin, double nowSeconds) {
        return count < 2 || seconds[count - 1] - seconds[0] < secondsMin
                ? Optional.empty()
                : Optional.of(extrapolate(nowSeconds));
    }

    private LagTrend extrapolate(double nowSeconds) {
        int last = count - 1;
        int from = 0;
        for (int next = changePoint(from); next > from; next = changePoint(from)) {
            from = next;
        }
        LineFit line = fit(from, count);
        double duration = seconds[last] - seconds[from];
        double noise = MARGIN_STANDARD_ERRORS * STANDARD_ERROR_FACTOR * line.deviation();
        boolean isSteady = lags[last] == 0 || Math.abs(line.slope()) * duration <= Math.max(noise, CHANGE_MIN);
        double slope = isSteady ? 0 : line.slope();
        double lag = Math.max(0, lags[last] + slope * Math.max(0, nowSeconds - seconds[last]));
        return new LagTrend(slope, duration == 0 ? 0 : noise / duration, lag, isNewHigh());
    }

    /// Where two lines describe the readings since `from` much better than one; `from` if there is no such place.
    private int changePoint(int from) {
        double[] errorBefore = new double[count + 1];
        LineFit whole = new LineFit();
        for (int i = from; i < count; i++) {
            whole.add(seconds[i], lags[i]);
            errorBefore[i + 1] = whole.squaredError();
        }
        int best = from;
        double bestError = whole.squaredError();
        LineFit after = new LineFit();
        for (int i = count - 1; i > from; i--) {
            after.add(seconds[i], lags[i]);
            double error = errorBefore[i] + after.squaredError();
            if (count - i >= READINGS_MIN && error < bestError) {
                best = i;
                bestError = error;
            }
        }
        if (best == from) {
            return from;
        }
        boolean isClear = bestError < CHANGE_ERROR_RATIO * whole.squaredError()
                || (count - best >= 2 * READINGS_MIN
                        && fit(best, count).deviation() < Math.sqrt(CHANGE_VARIANCE_RATIO) * whole.deviation());
        if (isClear && isLargeChange(from, best, bestError)) {
            return best;
        }
        // With several changes, such as a burst and then a consumer that starts, the last one is in the second part.
        int later = changePoint(best);
        return later > best && count - later >= 2 * READINGS_MIN ? later : from;
    }

    private boolean isLargeChange(int from, int at, double squaredError) {
        double before = fit(from, at).slope();
        double after = fit(at, count).slope();
        double jump = lags[at] - lags[at - 1] - after * (seconds[at] - seconds[at - 1]);
        return Math.abs(after - before) > CHANGE_SLOPE_RATIO * Math.max(Math.abs(before), Math.abs(after))
                || Math.abs(jump) > JUMP_DEVIATIONS * Math.sqrt(squaredError / (count - from));
    }

    private LineFit fit(int fromInclusive, int toExclusive) {
        LineFit line = new LineFit();
        for (int i = fromInclusive; i < toExclusive; i++) {
            line.add(seconds[i], lags[i]);
        }
        return line;
    }

    private boolean isNewHigh() {
        double earlier = -1;
        double recent = -1;
        for (int i = 0; i < count; i++) {
            if (seconds[count - 1] - seconds[i] < RECENT_SECONDS) {
                recent = Math.max(recent, lags[i]);
            } else {
                earlier = Math.max(earlier, lags[i]);
            }
        }
        return earlier >= 0 && recent > earlier;
    }
}
