package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.export.CsvTable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// Writes charts as CSV: one row for each sample, oldest first, with UTC times, plain numbers and empty cells for gaps.
public final class ChartCsv {
    private ChartCsv() {}

    /// @param charts at least one; they share their times and events
    public static String of(List<ChartData> charts) {
        ChartData first = charts.getFirst();
        Map<Integer, String> events = first.events().stream()
                .collect(Collectors.groupingBy(
                        event -> first.stepsAgo(event.atMillis()),
                        Collectors.mapping(ChartData.Event::text, Collectors.joining("\n"))));
        List<List<String>> lines = new ArrayList<>(List.of(header(charts)));
        int samples = charts.stream().mapToInt(ChartData::samples).max().orElse(0);
        for (int stepsAgo = samples - 1; stepsAgo >= 0; stepsAgo--) {
            List<String> line = new ArrayList<>();
            line.add(Instant.ofEpochMilli(first.timeOf(stepsAgo)).toString());
            for (ChartData chart : charts) {
                for (ChartData.Series series : chart.series()) {
                    Double value = series.value(stepsAgo);
                    line.add(
                            value == null
                                    ? ""
                                    : BigDecimal.valueOf(value)
                                            .stripTrailingZeros()
                                            .toPlainString());
                }
            }
            line.add(events.getOrDefault(stepsAgo, ""));
            lines.add(line);
        }
        return CsvTable.of(lines);
    }

    private static List<String> header(List<ChartData> charts) {
        List<String> header = new ArrayList<>(List.of(t("chart.time")));
        for (ChartData chart : charts) {
            String key =
                    "chart.csv." + chart.unit().name().toLowerCase(Locale.ROOT).replace('_', '-');
            chart.series().forEach(series -> header.add(t(key, series.name())));
        }
        header.add(t("chart.events"));
        return header;
    }
}
