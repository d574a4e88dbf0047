package dev.stationmaster.desktop.export;

import java.util.List;
import java.util.stream.Collectors;

/// Writes rows of text as CSV (RFC 4180).
public final class CsvTable {
    private CsvTable() {}

    public static String of(List<List<String>> lines) {
        return lines.stream()
                .map(line -> line.stream().map(CsvCell::of).collect(Collectors.joining(",", "", "\r\n")))
                .collect(Collectors.joining());
    }
}
