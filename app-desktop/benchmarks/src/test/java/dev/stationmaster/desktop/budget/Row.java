package dev.stationmaster.desktop.budget;

import java.util.List;
import java.util.Locale;

/// A promise of the console, with one budget or some, and what measures it.
///
/// @param leftOut why it is only measured when asked for by name; empty where it always is
record Row(String name, String leftOut, Measurement measurement, List<Budget> budgets) {
    /// The most that a figure may be.
    record Budget(String what, double most, String unit) {
        /// A figure that is reported and has no limit.
        static Budget unlimited(String what, String unit) {
            return new Budget(what, Double.POSITIVE_INFINITY, unit);
        }

        String limitText() {
            return Double.isInfinite(most) ? "no limit" : "≤ " + text(most);
        }

        boolean isMet(double measured) {
            return measured <= most;
        }

        /// A figure with its unit; digits behind the point only where they say something.
        String text(double value) {
            return String.format(
                    Locale.ROOT, value >= 20 || value == Math.rint(value) ? "%,.0f %s" : "%.2f %s", value, unit);
        }
    }

    /// Takes the figures of one round.
    @FunctionalInterface
    interface Measurement {
        /// @return a figure for each budget, in their order
        double[] take() throws Exception;
    }

    /// This machine lacks what the measurement needs.
    static final class NotMeasuredException extends Exception {
        private static final long serialVersionUID = 1;

        NotMeasuredException(String reason) {
            super(reason);
        }
    }

    static Row of(String name, Measurement measurement, Budget... budgets) {
        return new Row(name, "", measurement, List.of(budgets));
    }

    Row leftOut(String reason) {
        return new Row(name, reason, measurement, budgets);
    }

    /// The best of some rounds, for each budget by itself.
    double[] best(int rounds) throws Exception {
        double[] best = measurement.take();
        for (int round = 1; round < rounds; round++) {
            double[] next = measurement.take();
            for (int i = 0; i < best.length; i++) {
                best[i] = Math.min(best[i], next[i]);
            }
        }
        return best;
    }
}
