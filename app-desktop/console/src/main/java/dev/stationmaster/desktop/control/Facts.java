package dev.stationmaster.desktop.control;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// The figures of a chart as a table. A row is made when it is seen, so a week by the minute costs nothing.
///
/// @param size how many rows there are
/// @param row the texts of a row, one a column, from its place
public record Facts(List<Column> columns, int size, IntFunction<List<String>> row) {
    /// @param isFigure whether it is set as numbers are
    public record Column(String title, double width, boolean isFigure) {
        public static Column text(String title, double width) {
            return new Column(title, width, false);
        }

        public static Column figure(String title, double width) {
            return new Column(title, width, true);
        }
    }

    public static final Facts NONE = new Facts(List.of(), 0, at -> List.of());

    public Facts {
        columns = List.copyOf(columns);
    }

    public static Facts of(List<Column> columns, List<List<String>> rows) {
        return new Facts(columns, rows.size(), rows::get);
    }

    /// All rows, for what is small.
    public List<List<String>> rows() {
        return IntStream.range(0, size).mapToObj(row).toList();
    }
}
