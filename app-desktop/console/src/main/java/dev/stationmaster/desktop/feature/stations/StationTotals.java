package dev.stationmaster.desktop.feature.stations;

import dev.stationmaster.gateway.contract.StationsView.Row;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Adds up the figures of several stations, so that a collapsed section still shows its lag and dead letters.
final class StationTotals {
    private StationTotals() {}

    /// A total is unknown if the figure of one station is. The lag is the largest; settings are left empty.
    static Row of(String title, List<Row> rows) {
        Optional<Row> slowest = rows.stream()
                .filter(row -> !row.maxLagGroup().isEmpty())
                .max(Comparator.comparingLong(row -> Objects.requireNonNullElse(row.maxLag(), Long.MAX_VALUE)));
        Integer groups = sum(rows, Row::groups, 0, Integer::sum);
        return new Row(
                title,
                rows.stream().mapToInt(Row::partitions).sum(),
                0,
                sum(rows, Row::messages, 0L, Long::sum),
                sum(rows, Row::bytes, 0L, Long::sum),
                sum(rows, Row::inPerSecond, 0.0, Double::sum),
                sum(rows, Row::outPerSecond, 0.0, Double::sum),
                groups,
                groups == null ? null : slowest.map(Row::maxLag).orElse(null),
                groups == null ? "" : slowest.map(Row::maxLagGroup).orElse(""),
                slowest.map(Row::lagTrend).orElse(0),
                sum(rows, Row::deadLetters, 0L, Long::sum),
                "",
                "",
                "",
                0,
                List.of());
    }

    private static <N> @Nullable N sum(
            List<Row> rows, Function<Row, @Nullable N> figure, N zero, BinaryOperator<N> add) {
        N total = zero;
        for (Row row : rows) {
            N value = figure.apply(row);
            if (value == null) {
                return null;
            }
            total = add.apply(total, value);
        }
        return total;
    }
}
