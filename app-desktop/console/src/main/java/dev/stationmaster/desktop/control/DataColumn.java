package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.control.ColumnWidths.Demand;
import dev.stationmaster.desktop.theme.Fonts;
import java.util.function.BiConsumer;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;

/// A column that records how wide its cells need to be. The records grow until the table is empty, so columns do
/// not jitter with live data.
final class DataColumn<T> extends TableColumn<T, T> {
    private static final double TEXT_MINIMUM = 72;
    private static final double TEXT_READABLE = 130;
    private static final double HEADING_FONT_SIZE = 11;
    private static final double HEADING_MAX = 200;
    private static final double SORT_ARROW = 18;

    /// Pictures stay readable at this share of their preferred width.
    private static final double PICTURE_SHARE = 0.8;

    private final BiConsumer<TableCell<T, T>, T> draw;
    private double cellMinimum;
    private double contentWidth;
    private boolean hasWords;
    private boolean hasPicture;

    DataColumn(String title, double width, BiConsumer<TableCell<T, T>, T> draw, String... styles) {
        super(title);
        this.draw = draw;
        setPrefWidth(width);
        getStyleClass().addAll(styles);
        setSortable(false);
        setReorderable(false);
        setCellValueFactory(row -> new ReadOnlyObjectWrapper<>(row.getValue()));
        setCellFactory(_ -> new DataCell<>(this, styles));
    }

    void draw(TableCell<T, T> cell, T row) {
        draw.accept(cell, row);
    }

    /// Records a cell with text.
    ///
    /// @param minimum the width below which a figure would be truncated or a word unreadable
    /// @param content the width at which nothing is truncated
    void recordText(double minimum, double content) {
        boolean isWords = content > minimum;
        if (minimum > cellMinimum || content > contentWidth || (isWords && !hasWords)) {
            cellMinimum = Math.max(cellMinimum, minimum);
            contentWidth = Math.max(contentWidth, content);
            hasWords |= isWords;
            requestSizing();
        }
    }

    /// Records a cell with a graphic and no text.
    void recordPicture() {
        if (!hasPicture) {
            hasPicture = true;
            requestSizing();
        }
    }

    void clearRecords() {
        cellMinimum = 0;
        contentWidth = 0;
        requestSizing();
    }

    /// The width below which a figure would be truncated or a word unreadable.
    double cellMinimum() {
        return cellMinimum;
    }

    /// @param padding of a heading, both sides together
    Demand demand(double padding) {
        if (getMaxWidth() <= getPrefWidth()) {
            return Demand.fixed(getMaxWidth());
        }
        boolean isSorted = getTableView().getSortOrder().contains(this);
        double heading = Math.ceil(Ellipsis.width(getText(), Fonts.strong(HEADING_FONT_SIZE)))
                + padding
                + (isSorted ? SORT_ARROW : 2);
        double picture = getGraphic() != null ? getPrefWidth() : hasPicture ? getPrefWidth() * PICTURE_SHARE : 0;
        double content = Math.max(Math.max(contentWidth, heading), picture);
        double minimum = Math.max(Math.max(cellMinimum, getMinWidth()), Math.min(content, TEXT_MINIMUM));
        double readable = Math.max(Math.max(Math.min(heading, HEADING_MAX), picture), Math.min(content, TEXT_READABLE));
        boolean stretches = (hasWords || hasPicture) && !getStyleClass().contains("figure");
        return new Demand(minimum, Math.max(minimum, readable), content, getPrefWidth(), stretches);
    }

    private void requestSizing() {
        if (getTableView() instanceof DataTable<T> table) {
            table.sizer().request();
        }
    }
}
