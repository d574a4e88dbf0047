package dev.stationmaster.desktop.cli;

import java.util.ArrayList;
import java.util.List;

/// A table whose columns are as wide as their widest cell.
final class AlignedRows {
    private final List<List<String>> rows = new ArrayList<>();

    AlignedRows(String... headings) {
        add(headings);
    }

    /// @param cells one for each heading
    void add(String... cells) {
        rows.add(List.of(cells));
    }

    /// @param ifEmpty the only line of a table without rows
    List<String> lines(String ifEmpty) {
        return rows.size() == 1 ? List.of(ifEmpty) : lines();
    }

    List<String> lines() {
        int[] widths = new int[rows.getFirst().size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private static String line(List<String> row, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length() + 2);
        }
        return line.toString().stripTrailing();
    }
}
