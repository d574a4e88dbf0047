package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.i18n.Figures;
import javafx.scene.Node;
import javafx.scene.control.TableCell;
import org.jspecify.annotations.Nullable;

/// A cell of a [DataColumn], which draws it and is told how wide its content is.
final class DataCell<T> extends TableCell<T, T> {
    /// Covers the rounding of text and column widths to pixels.
    private static final double SLACK = 2;

    private final DataColumn<T> column;
    private boolean isMeasured;
    private boolean isPicture;

    DataCell(DataColumn<T> column, String... styles) {
        this.column = column;
        getStyleClass().addAll(styles);
        fontProperty().subscribe(() -> isMeasured = false);
        // Pictures are drawn for the width of their column.
        widthProperty().subscribe(() -> {
            if (isPicture) {
                updateItem(getItem(), isEmpty());
                applyCss();
            }
        });
    }

    @Override
    protected void updateItem(@Nullable T row, boolean empty) {
        super.updateItem(row, empty);
        setText(null);
        setGraphic(null);
        isMeasured = false;
        isPicture = false;
        if (empty || row == null) {
            setTooltip(null);
            return;
        }
        column.draw(this, row);
        if (getText() != null) {
            setText(VisibleText.line(getText()));
        }
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        if (!isMeasured && !isEmpty()) {
            isMeasured = true;
            measure();
        }
    }

    private void measure() {
        String text = getText() == null ? "" : getText();
        Node graphic = getGraphic();
        if (text.isEmpty() && graphic == null) {
            return;
        }
        if (text.isEmpty() && TableText.of(graphic).isEmpty()) {
            isPicture = true;
            column.recordPicture();
            return;
        }
        double frame = snappedLeftInset() + snappedRightInset() + SLACK;
        double textWidth = Math.ceil(Ellipsis.width(text, getFont()));
        boolean isFigure = getStyleClass().contains("figure") || Figures.isFigure(text);
        double minimum = frame + (isFigure ? textWidth : Math.min(textWidth, Labels.READABLE_WIDTH));
        double content = frame + textWidth;
        if (graphic != null) {
            // A new graphic has no styles, and so no size, before the next pulse.
            graphic.applyCss();
            double gap = text.isEmpty() ? 0 : getGraphicTextGap();
            minimum += gap + Math.ceil(graphic.minWidth(-1));
            content += gap + Math.ceil(graphic.prefWidth(-1));
        }
        column.recordText(minimum, content);
    }
}
