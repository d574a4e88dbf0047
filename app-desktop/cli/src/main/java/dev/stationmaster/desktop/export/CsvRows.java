package dev.stationmaster.desktop.export;

import dev.stationmaster.engine.input.InvalidInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Parses the rows of an exported CSV file (RFC 4180), also with the separator that a spreadsheet has saved it
/// with.
record CsvRows(char separator, List<String> columns) {
    /// Empty unless the line names the column `text` or `payload`.
    static Optional<CsvRows> ofHeader(String line) {
        return Stream.of(',', ';', '\t', '|')
                .map(separator -> new CsvRows(
                        separator,
                        Stream.of(line.replace("\"", "").split(Pattern.quote(separator.toString()), -1))
                                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                                .toList()))
                .filter(rows -> rows.columns.contains("text") || rows.columns.contains("payload"))
                .findFirst();
    }

    /// Whether the line has only separators, as a row that was cleared in a spreadsheet does.
    boolean isCleared(String line) {
        return line.replace(separator, ' ').isBlank();
    }

    /// The cells by column. A quoted cell can continue on the following lines.
    Map<String, String> read(String firstLine, TextLines more) throws IOException {
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        String line = firstLine;
        boolean isQuoted = false;
        int at = 0;
        while (isQuoted || (at < line.length() && !line.startsWith("\n", at) && !line.startsWith("\r", at))) {
            if (at == line.length()) {
                line = more.next();
                at = 0;
                if (line == null || cell.length() > TextLines.LINE_CHARS_MAX) {
                    throw new InvalidInputException("a quoted cell has no closing quote");
                }
                continue;
            }
            char next = line.charAt(at++);
            if (next == '"' && isQuoted && line.startsWith("\"", at)) {
                cell.append(line.charAt(at++));
            } else if (next == '"' && (isQuoted || cell.isEmpty())) {
                isQuoted = !isQuoted;
            } else if (next == separator && !isQuoted) {
                cells.add(cell.toString());
                cell.setLength(0);
            } else {
                cell.append(next);
            }
        }
        cells.add(cell.toString());
        if (cells.size() != columns.size()) {
            throw new InvalidInputException("it has " + cells.size() + " cells, but the header has " + columns.size());
        }
        Map<String, String> row = new HashMap<>();
        for (int i = 0; i < cells.size(); i++) {
            row.put(columns.get(i), CsvCell.valueOf(cells.get(i)));
        }
        return row;
    }
}
