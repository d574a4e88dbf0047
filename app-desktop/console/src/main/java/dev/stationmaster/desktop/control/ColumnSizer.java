package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.control.ColumnWidths.Demand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView.ResizeFeatures;
import javafx.scene.input.MouseEvent;
import javafx.util.Callback;

/// The resize policy of a [DataTable]: columns follow their content and fill the table, until the user sets a width.
@SuppressWarnings("rawtypes") // JavaFX declares the policy with a raw type.
final class ColumnSizer<T> implements Callback<ResizeFeatures, Boolean> {
    private static final double WIDTH_MIN = 32;
    private static final double PADDING = 24;
    private static final double TIGHT_PADDING = 16;

    /// The button that lists the hidden columns covers this much of the last heading.
    private static final double MENU_BUTTON_WIDTH = 14;

    private final DataTable<T> table;
    private final Map<TableColumn<T, ?>, Double> userWidths = new HashMap<>();
    private boolean isRequested;
    private boolean isSizing;

    ColumnSizer(DataTable<T> table) {
        this.table = table;
        table.getSortOrder().subscribe(this::request);
        table.addEventFilter(MouseEvent.MOUSE_PRESSED, this::onPress);
    }

    boolean hasUserWidths() {
        return !userWidths.isEmpty();
    }

    void reset() {
        userWidths.clear();
        size();
    }

    /// Sizes the columns after the current layout pass, in which cells are measured.
    void request() {
        if (!isRequested && table.getScene() != null) {
            isRequested = true;
            Platform.runLater(() -> {
                isRequested = false;
                showColumnsThatFit();
                size();
            });
        }
    }

    @Override
    public Boolean call(ResizeFeatures features) {
        int dragged = table.getVisibleLeafColumns().indexOf(features.getColumn());
        if (dragged >= 0) {
            setUserWidth(dragged, features.getColumn().getWidth() + features.getDelta());
        } else if (!isSizing) {
            request();
        }
        size();
        return true;
    }

    /// JavaFX uses this as a pseudo-class of the table.
    @Override
    public String toString() {
        return "content-resize";
    }

    /// On a double click on a divider, JavaFX fits the column to its content without calling the policy.
    private void onPress(MouseEvent event) {
        if (event.getClickCount() != 2) {
            return;
        }
        List<TableColumn<T, ?>> columns = List.copyOf(table.getVisibleLeafColumns());
        List<Double> before = columns.stream().map(TableColumn::getWidth).toList();
        Node header = table.lookup(".column-header-background");
        boolean isOnHeader =
                header != null && header.contains(header.sceneToLocal(event.getSceneX(), event.getSceneY()));
        Platform.runLater(() -> {
            for (int i = 0; isOnHeader && i < columns.size(); i++) {
                if (columns.get(i).getWidth() != before.get(i) && columns.equals(table.getVisibleLeafColumns())) {
                    setUserWidth(i, columns.get(i).getWidth());
                    size();
                    return;
                }
            }
        });
    }

    /// The columns to the left keep their widths too, so that the divider stays under the pointer.
    private void setUserWidth(int index, double width) {
        List<TableColumn<T, ?>> columns = table.getVisibleLeafColumns();
        columns.subList(0, index).forEach(column -> userWidths.put(column, column.getWidth()));
        userWidths.put(columns.get(index), Math.max(WIDTH_MIN, width));
    }

    private void showColumnsThatFit() {
        ColumnVisibility<T> visibility = table.visibility();
        visibility.applyChoices();
        double available = new ResizeFeatures<>(table, null, 0.0).getContentWidth();
        if (available > 0 && !hasUserWidths()) {
            visibility.fit(
                    available - 1,
                    MENU_BUTTON_WIDTH,
                    column -> demand(column, 0).needed());
        }
        table.showHiddenCount(visibility.hiddenCount());
    }

    private void size() {
        ResizeFeatures<T> features = new ResizeFeatures<>(table, null, 0.0);
        List<TableColumn<T, ?>> columns = List.copyOf(table.getVisibleLeafColumns());
        if (isSizing || features.getContentWidth() == 0 || columns.isEmpty()) {
            return;
        }
        isSizing = true;
        try {
            double available = features.getContentWidth() - 1;
            userWidths.keySet().retainAll(table.getColumns());
            double[] widths = ColumnWidths.divide(demands(columns, available), available);
            double edge = 0;
            for (int i = 0; i < widths.length; i++) {
                double start = table.snapPositionX(edge);
                edge += widths[i];
                features.setColumnWidth(columns.get(i), table.snapPositionX(edge) - start);
            }
        } finally {
            isSizing = false;
        }
    }

    /// If no column stretches by itself, all do that the user has not sized.
    private List<Demand> demands(List<TableColumn<T, ?>> columns, double available) {
        List<Demand> demands = new ArrayList<>();
        boolean isForced = table.visibility().hasForcedColumns();
        for (TableColumn<T, ?> column : columns) {
            boolean isCovered = table.isTableMenuButtonVisible() && column.equals(columns.getLast());
            Demand demand = demand(column, isCovered ? MENU_BUTTON_WIDTH : 0);
            // Columns that the user brought back make the table scroll; they take nothing from the names.
            demands.add(isForced ? demand.atLeast(Math.min(demand.needed(), available)) : demand);
        }
        if (demands.stream().noneMatch(Demand::stretches)) {
            for (int i = 0; i < demands.size(); i++) {
                TableColumn<T, ?> column = columns.get(i);
                boolean isFree = !userWidths.containsKey(column) && column.getMaxWidth() > column.getPrefWidth();
                demands.set(i, demands.get(i).withStretch(isFree));
            }
        }
        return demands;
    }

    private Demand demand(TableColumn<T, ?> column, double covered) {
        Double userWidth = userWidths.get(column);
        if (!(column instanceof DataColumn<?> data)) {
            return Demand.fixed(userWidth == null ? column.getPrefWidth() : userWidth);
        }
        return userWidth == null
                ? data.demand(covered + (table.getStyleClass().contains("tight") ? TIGHT_PADDING : PADDING))
                : Demand.fixed(Math.min(column.getMaxWidth(), Math.max(userWidth, data.cellMinimum())));
    }
}
