package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.control.ColumnWidths.Demand;
import dev.stationmaster.desktop.control.ColumnWidths.Rank;
import dev.stationmaster.desktop.theme.Fonts;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;

/// A column that records how wide its cells need to be. The records grow until the table is empty, so columns do
/// not jitter with live data.
final class DataColumn<T> extends TableColumn<T, T> {
    private static final double TEXT_MINIMUM = 72;
    private static final double TEXT_READABLE = 130;
    private static final double PREVIEW_READABLE = 220;
    private static final double HEADING_FONT_SIZE = 11;
    private static final double HEADING_MAX = 200;
    private static final double SORT_ARROW = 18;

    /// Pictures stay readable at this share of their preferred width.
    private static final double PICTURE_SHARE = 0.8;

    private final BiConsumer<TableCell<T, T>, T> draw;
    /// Weak, because the table discards cells without notice.
    private final Set<DataCell<T>> cells = Collections.newSetFromMap(new WeakHashMap<>());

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
        setCellFactory(_ -> {
            DataCell<T> cell = new DataCell<>(this, styles);
            if (rank() == Rank.FIRST) {
                // Long names mostly differ at their end.
                cell.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
            }
            cells.add(cell);
            return cell;
        });
    }

    void redraw(Predicate<T> rows) {
        for (DataCell<T> cell : List.copyOf(cells)) {
            if (!cell.isEmpty() && cell.getItem() != null && rows.test(cell.getItem())) {
                cell.updateItem(cell.getItem(), false);
            }
        }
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
        double text = Math.min(content, rank() == Rank.LAST ? PREVIEW_READABLE : TEXT_READABLE);
        double readable = Math.max(Math.max(Math.min(heading, HEADING_MAX), picture), text);
        boolean stretches = (hasWords || hasPicture) && !getStyleClass().contains("figure");
        return new Demand(minimum, Math.max(minimum, readable), content, getPrefWidth(), stretches, rank());
    }

    private Rank rank() {
        if (getStyleClass().contains(Tables.NAME)) {
            return Rank.FIRST;
        }
        return getStyleClass().contains(Tables.PREVIEW) ? Rank.LAST : Rank.NORMAL;
    }

    private void requestSizing() {
        if (getTableView() instanceof DataTable<T> table) {
            table.sizer().request();
        }
    }
}
