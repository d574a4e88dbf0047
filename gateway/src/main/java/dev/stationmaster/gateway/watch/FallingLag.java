package dev.stationmaster.gateway.watch;

import java.util.Optional;

/// The rate at which one lag falls, measured from step to step. Not thread-safe.
///
/// A client that fetches in batches lowers the lag in steps, and between them it is flat or rises. A line through all
/// readings would take each step for a change of the rate. This one goes through the readings that end a step.
final class FallingLag {
    /// Steps are seen up to a reading late, so a shorter measurement is mostly error.
    private static final double MEASURED_SECONDS_MIN = 2.2;

    /// The lag has stopped falling after twice the longest recent pause between steps, plus this much.
    private static final double LATE_SECONDS = 3;

    /// A remainder of less than this part of a turn is the error of the rate.
    private static final double TURN_TOLERANCE = 0.15;

    private final LagWindow steps = new LagWindow();
    private final RecentMax pause = new RecentMax();
    private long lag;
    private long stepSize;
    private long lagBeforeStep;
    private double stepSeconds;
    private double turnSeconds;
    private double readSeconds;

    void add(double atSeconds, long next) {
        if (next < lag) {
            if (stepSize > 0) {
                pause.add(atSeconds, atSeconds - stepSeconds);
            }
            // A single step was at some time since the previous reading; a lag that keeps falling is exact.
            boolean isSingle = stepSize > 0 && stepSeconds < readSeconds;
            steps.add(isSingle ? (readSeconds + atSeconds) / 2 : atSeconds, next);
            turnSeconds = isSingle ? atSeconds - stepSeconds : 0;
            stepSeconds = atSeconds;
            stepSize = lag - next;
            lagBeforeStep = lag;
        }
        lag = next;
        readSeconds = atSeconds;
    }

    long lag() {
        return lag;
    }

    /// By how many messages the lag fell the last time; 0 if it never did.
    long stepSize() {
        return stepSize;
    }

    /// The longest recent time between two steps; 0 before the second.
    double pauseSeconds() {
        return pause.value();
    }

    /// Empty unless the lag is falling.
    Optional<LagTrend> trend(double nowSeconds) {
        double silence = readSeconds - stepSeconds;
        boolean hasStopped =
                silence > 2 * pause.value() + LATE_SECONDS || (silence > LATE_SECONDS && lag > lagBeforeStep);
        return hasStopped
                ? Optional.empty()
                : steps.trendOver(MEASURED_SECONDS_MIN, nowSeconds)
                        .filter(trend -> trend.perSecond() < 0)
                        .map(this::inWholeTurns);
    }

    /// The last batch waits for its turn however small it is, so the lag is rounded up to whole turns.
    private LagTrend inWholeTurns(LagTrend trend) {
        if (turnSeconds == 0) {
            return trend;
        }
        double perTurn = -trend.perSecond() * turnSeconds;
        double turns = Math.ceil((lagBeforeStep - stepSize) / perTurn - TURN_TOLERANCE);
        double rest = Math.max(0, turns * perTurn - (lagBeforeStep - stepSize));
        return new LagTrend(trend.perSecond(), trend.margin(), trend.lag() + rest, trend.isNewHigh());
    }
}
