package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.i18n.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;
import javafx.scene.text.Text;
import org.jspecify.annotations.Nullable;

/// The content of a table as plain text, including rows that are scrolled away and columns that are hidden.
final class TableText {
    private TableText() {}

    /// The headings, then the rows. Columns without a heading, such as check boxes, are left out.
    static <T> List<List<String>> of(TableView<T> table, List<T> rows) {
        List<List<String>> lines = new ArrayList<>();
        for (int i = 0; i <= rows.size(); i++) {
            lines.add(new ArrayList<>());
        }
        for (var column : table.getColumns()) {
            if (column instanceof DataColumn<?> && !column.getText().isEmpty()) {
                @SuppressWarnings("unchecked") // A column of a table of T draws rows of T.
                DataColumn<T> data = (DataColumn<T>) column;
                TableCell<T, T> cell = new TableCell<>();
                cell.updateTableColumn(data);
                lines.getFirst().add(column.getText());
                for (int i = 0; i < rows.size(); i++) {
                    lines.get(i + 1).add(text(data, cell, rows.get(i)));
                }
                cell.updateTableColumn(null);
            }
        }
        return lines;
    }

    private static <T> String text(DataColumn<T> column, TableCell<T, T> cell, T row) {
        cell.setText(null);
        cell.setGraphic(null);
        cell.setAccessibleText(null);
        column.draw(cell, row);
        String shown = of(cell);
        return Figures.plain(shown.isEmpty() && cell.getAccessibleText() != null ? cell.getAccessibleText() : shown);
    }

    /// The texts in a node, separated by spaces.
    static String of(@Nullable Node node) {
        return switch (node) {
            case null -> "";
            case Node hidden when !hidden.isVisible() -> "";
            case Labeled label -> join(Stream.of(of(label.getGraphic()), label.getText()));
            case Text text -> text.getText();
            case Parent parent -> join(parent.getChildrenUnmodifiable().stream().map(TableText::of));
            default -> "";
        };
    }

    private static String join(Stream<String> texts) {
        return texts.filter(text -> text != null && !text.isEmpty()).collect(Collectors.joining(" "));
    }
}
