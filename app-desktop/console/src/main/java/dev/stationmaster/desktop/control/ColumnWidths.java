package dev.stationmaster.desktop.control;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// Divides the width of a table among its columns.
final class ColumnWidths {
    private static final double TOLERANCE = 0.01;

    /// When a column gets the width of its content.
    enum Rank {
        /// Names, which are of no use unless they are whole.
        FIRST,
        NORMAL,
        /// Previews, which take what is left.
        LAST
    }

    /// The widths that a column asks for, from the most urgent to the least.
    ///
    /// @param minimum granted even if the table then scrolls sideways
    /// @param readable shows the heading and the start of the values
    /// @param content shows every value in full
    /// @param preferred the width in the design, which may be more than the content needs
    /// @param stretches whether the column gets a share of the width that is left after that
    record Demand(double minimum, double readable, double content, double preferred, boolean stretches, Rank rank) {
        static Demand fixed(double width) {
            return new Demand(width, width, width, width, false, Rank.NORMAL);
        }

        /// The width for which optional columns are hidden.
        double needed() {
            return rank == Rank.FIRST ? Math.max(readable, content) : readable;
        }

        Demand withStretch(boolean isStretching) {
            return new Demand(minimum, readable, content, preferred, isStretching, rank);
        }

        Demand atLeast(double width) {
            return new Demand(Math.max(minimum, width), Math.max(readable, width), content, preferred, stretches, rank);
        }
    }

    private ColumnWidths() {}

    static double[] divide(List<Demand> demands, double available) {
        double[] widths = demands.stream().mapToDouble(Demand::minimum).toArray();
        grow(widths, demands, available, Demand::readable);
        // One at a time, from the left: one whole name is better than two truncated ones.
        for (int i = 0; i < widths.length; i++) {
            double free = available - Arrays.stream(widths).sum();
            widths[i] = Math.max(widths[i], Math.min(demands.get(i).needed(), widths[i] + free));
        }
        grow(widths, demands, available, demand -> demand.rank() == Rank.LAST ? 0 : demand.content());
        grow(widths, demands, available, Demand::content);
        grow(widths, demands, available, Demand::preferred);
        grow(widths, demands, available, demand -> demand.stretches() ? available : 0);
        return widths;
    }

    /// Grows the columns toward their targets at speeds proportional to their preferred widths, so that columns that
    /// lack little are complete first.
    private static void grow(double[] widths, List<Demand> demands, double available, ToDoubleFunction<Demand> target) {
        for (int round = 0; round < widths.length; round++) {
            double free = available - Arrays.stream(widths).sum();
            double weights = 0;
            for (int i = 0; i < widths.length; i++) {
                if (widths[i] < target.applyAsDouble(demands.get(i))) {
                    weights += demands.get(i).preferred();
                }
            }
            if (free < TOLERANCE || weights == 0) {
                return;
            }
            for (int i = 0; i < widths.length; i++) {
                Demand demand = demands.get(i);
                double grown = widths[i] + free * demand.preferred() / weights;
                widths[i] = Math.max(widths[i], Math.min(grown, target.applyAsDouble(demand)));
            }
        }
    }
}
