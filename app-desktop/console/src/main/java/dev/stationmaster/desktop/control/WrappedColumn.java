package dev.stationmaster.desktop.control;

import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import org.jspecify.annotations.Nullable;

/// A table column of sentences, which wrap instead of being cut off.
public final class WrappedColumn {
    private static final double CELL_PADDING = 26;
    private static final double MARK_WIDTH = 18;
    private static final double TEXT_WIDTH_MIN = 60;

    private WrappedColumn() {}

    /// Appends the column to `table`, whose rows then have the height of their text.
    ///
    /// @param mark an icon before the text, or null
    public static <T> void addTo(
            TableView<T> table,
            String title,
            double width,
            Function<T, String> text,
            Function<T, @Nullable Node> mark) {
        table.setFixedCellSize(Region.USE_COMPUTED_SIZE);
        table.getStyleClass().add("wrapped-rows");
        TableColumn<T, T> column = Tables.column(title, width, (cell, row) -> {
            Text sentence = new Text(VisibleText.line(text.apply(row)));
            sentence.getStyleClass().add("wrapped-text");
            Node icon = mark.apply(row);
            double margin = CELL_PADDING + (icon == null ? 0 : MARK_WIDTH);
            sentence.wrappingWidthProperty()
                    .bind(Bindings.max(
                            TEXT_WIDTH_MIN,
                            cell.getTableColumn().widthProperty().subtract(margin)));
            HBox content = icon == null ? new HBox(sentence) : new HBox(6, icon, sentence);
            // Fixed, or the column would be sized by a text that is itself sized by the column.
            content.setMinWidth(TEXT_WIDTH_MIN);
            content.setPrefWidth(width);
            content.setAlignment(Pos.CENTER_LEFT);
            content.setPadding(new Insets(7, 0, 7, 0));
            cell.setGraphic(content);
            cell.setAccessibleText(sentence.getText());
        });
        table.getColumns().add(column);
    }
}
