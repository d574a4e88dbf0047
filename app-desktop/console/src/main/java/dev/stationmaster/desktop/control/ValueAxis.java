package dev.stationmaster.desktop.control;

import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;

/// The ends of a chart's value axis.
record ValueAxis(double floor, double ceiling) {
    private static final double[] STEP_FACTORS = {1, 2, 5, 10, 20, 50};

    /// Round values around all of these, with a round value halfway.
    static ValueAxis around(DoubleStream values) {
        DoubleSummaryStatistics known = values.summaryStatistics();
        if (known.getCount() == 0) {
            return new ValueAxis(0, 2);
        }
        double half = known.getMax() / 2 - known.getMin() / 2;
        double magnitude = Math.max(Math.abs(known.getMin()), Math.abs(known.getMax()));
        if (half <= magnitude * 1e-9) {
            double margin = magnitude == 0 ? 1 : Math.pow(10, Math.floor(Math.log10(magnitude)) - 1);
            return new ValueAxis(
                    Math.max(-Double.MAX_VALUE, known.getMin() - margin),
                    Math.min(Double.MAX_VALUE, known.getMax() + margin));
        }
        double power = Math.pow(10, Math.floor(Math.log10(half)));
        for (double factor : STEP_FACTORS) {
            double step = factor * power;
            double floor = Math.floor(known.getMin() / step) * step;
            if (floor + 2 * step >= known.getMax() && Double.isFinite(floor + 2 * step)) {
                return new ValueAxis(floor, floor + 2 * step);
            }
        }
        return new ValueAxis(known.getMin(), known.getMax());
    }

    double middle() {
        return floor / 2 + ceiling / 2;
    }

    /// 0 at the floor and 1 at the ceiling.
    double fraction(double value) {
        return (value / 2 - floor / 2) / (ceiling / 2 - floor / 2);
    }
}
