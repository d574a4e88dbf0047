package dev.stationmaster.desktop.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Rows in columns that are as wide as their longest cell.
final class Table {
    private final List<List<String>> rows = new ArrayList<>();
    private final List<Boolean> alignsRight = new ArrayList<>();

    /// @param headings one that begins with `>` heads a column that is aligned to the right
    Table(String... headings) {
        Stream.of(headings).forEach(heading -> alignsRight.add(heading.startsWith(">")));
        rows.add(Stream.of(headings).map(heading -> heading.replace(">", "")).toList());
    }

    /// A null cell is unknown.
    void add(@Nullable Object... cells) {
        rows.add(Arrays.stream(cells)
                .map(cell -> cell == null ? "?" : TerminalText.escape(cell.toString()))
                .toList());
    }

    /// @param ifEmpty the only line of a table without rows
    List<String> lines(String ifEmpty) {
        return rows.size() == 1 ? List.of(ifEmpty) : lines();
    }

    List<String> lines() {
        int[] widths = new int[alignsRight.size()];
        for (List<String> row : rows) {
            Arrays.setAll(
                    widths, column -> Math.max(widths[column], row.get(column).length()));
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private String line(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int column = 0; column < widths.length; column++) {
            String cell = row.get(column);
            String padding = " ".repeat(widths[column] - cell.length());
            line.append(alignsRight.get(column) ? padding + cell : cell + padding)
                    .append("  ");
        }
        return line.toString().stripTrailing();
    }
}
