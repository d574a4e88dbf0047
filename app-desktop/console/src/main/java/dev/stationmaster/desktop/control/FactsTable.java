package dev.stationmaster.desktop.control;

import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

/// What a chart shows when it is turned over. Its rows are only numbered, the texts come from the facts of now.
final class FactsTable {
    private static final double ROW = 24;

    private final TableView<Integer> table = Tables.table("chart-table");
    private Facts facts = Facts.NONE;

    FactsTable() {
        table.setFixedCellSize(ROW);
        table.getStyleClass().add("tight");
    }

    TableView<Integer> node() {
        return table;
    }

    void show(Facts next) {
        boolean isSameShape = next.columns().equals(facts.columns());
        facts = next;
        if (!isSameShape) {
            table.getColumns()
                    .setAll(IntStream.range(0, next.columns().size())
                            .mapToObj(this::column)
                            .toList());
        }
        if (table.getItems().size() != next.size()) {
            table.getItems().setAll(IntStream.range(0, next.size()).boxed().toList());
        }
        table.refresh();
    }

    private TableColumn<Integer, Integer> column(int at) {
        Facts.Column column = facts.columns().get(at);
        return Tables.text(column.title(), column.width(), row -> text(row, at), column.isFigure() ? "figure" : "fact");
    }

    /// A cell may be drawn once more after its row or column has gone.
    private String text(int row, int at) {
        List<String> texts = row < facts.size() ? facts.row().apply(row) : List.of();
        return at < texts.size() ? texts.get(at) : "";
    }
}
