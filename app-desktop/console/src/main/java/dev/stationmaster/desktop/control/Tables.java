package dev.stationmaster.desktop.control;

import dev.stationmaster.desktop.i18n.Texts;
import dev.stationmaster.desktop.preferences.ClusterPreferences;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.jspecify.annotations.Nullable;

/// Tables as the console has them: virtual, of one row height, updated in place so that nothing jumps.
public final class Tables {
    public static final double ROW = 32;

    /// The style of a column of names. It gets the width of its longest name first; optional columns make way for it.
    public static final String NAME = "name-column";

    /// The style of a column of previews. It gets the width that the other columns leave.
    public static final String PREVIEW = "preview-column";

    /// Where more rows differ, all are replaced at once: each one alone has the table look at itself again.
    private static final int IN_PLACE_MAX = 100;

    private Tables() {}

    public static <T> TableView<T> table(String id) {
        TableView<T> table = new DataTable<>();
        table.setId(id);
        table.setAccessibleText(Texts.t("table." + id));
        table.setFixedCellSize(ROW);
        table.setPlaceholder(Labels.text(""));
        return table;
    }

    /// A column whose cell is drawn by `draw` from the row; the cell arrives without text and graphic.
    ///
    /// @param width the preferred width; the actual one follows the content, and never truncates a figure
    public static <T> TableColumn<T, T> column(
            String title, double width, BiConsumer<TableCell<T, T>, T> draw, String... styles) {
        return new DataColumn<>(title, width, draw, styles);
    }

    /// A column of text.
    public static <T> TableColumn<T, T> text(String title, double width, Function<T, String> text, String... styles) {
        return column(title, width, (cell, row) -> cell.setText(text.apply(row)), styles);
    }

    /// Leaves out columns where there is no room for all, so that the others stay readable.
    ///
    /// @param leaving the first to go first
    public static <T> void makeRoom(TableView<T> table, List<TableColumn<T, T>> leaving) {
        DataTable<T> data = (DataTable<T>) table;
        data.visibility().setOptional(leaving);
        data.sizer().request();
    }

    /// Saves which columns the user shows and hides in the tables below `root`.
    public static void saveColumnChoices(Node root, Supplier<ClusterPreferences> preferences) {
        root.getProperties().put(ColumnVisibility.PREFERENCES, (ColumnVisibility.ColumnPreferences) preferences::get);
    }

    /// Shows new rows with as little change as possible, and keeps the selected one by its key.
    public static <T> void update(TableView<T> table, List<T> rows, Function<T, ?> key) {
        T selected = table.getSelectionModel().getSelectedItem();
        List<T> items = table.getItems();
        List<Integer> changed = items.size() == rows.size()
                ? IntStream.range(0, rows.size())
                        .filter(i -> !Objects.equals(items.get(i), rows.get(i)))
                        .limit(IN_PLACE_MAX + 1)
                        .boxed()
                        .toList()
                : List.of();
        if (items.size() == rows.size() && changed.size() <= IN_PLACE_MAX) {
            changed.forEach(i -> items.set(i, rows.get(i)));
        } else {
            table.getItems().setAll(rows);
        }
        if (selected != null) {
            select(table, key.apply(selected), key);
        }
    }

    /// The same where several rows may be selected.
    public static <T> void updateMany(TableView<T> table, List<T> rows, Function<T, ?> key) {
        if (table.getItems().equals(rows)) {
            return;
        }
        Set<Object> selected = table.getSelectionModel().getSelectedItems().stream()
                .<Object>map(key)
                .collect(Collectors.toSet());
        T focused = table.getFocusModel().getFocusedItem();
        table.getSelectionModel().clearSelection();
        table.getItems().setAll(rows);
        int[] again = IntStream.range(0, rows.size())
                .filter(i -> selected.contains(key.apply(rows.get(i))))
                .toArray();
        if (again.length > 0) {
            table.getSelectionModel().selectIndices(again[0], Arrays.copyOfRange(again, 1, again.length));
        }
        if (focused != null) {
            Object wanted = key.apply(focused);
            IntStream.range(0, rows.size())
                    .filter(i -> wanted.equals(key.apply(rows.get(i))))
                    .findFirst()
                    .ifPresent(table.getFocusModel()::focus);
        }
    }

    /// Selects the row of a key, or nothing when it is gone.
    public static <T> void select(TableView<T> table, @Nullable Object wanted, Function<T, ?> key) {
        T now = table.getSelectionModel().getSelectedItem();
        if (now != null && Objects.equals(key.apply(now), wanted)) {
            return;
        }
        List<T> items = table.getItems();
        for (int i = 0; i < items.size(); i++) {
            if (Objects.equals(key.apply(items.get(i)), wanted)) {
                table.getSelectionModel().clearAndSelect(i);
                return;
            }
        }
        table.getSelectionModel().clearSelection();
    }
}
