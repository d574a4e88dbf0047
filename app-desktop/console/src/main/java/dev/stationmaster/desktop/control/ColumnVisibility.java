package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.preferences.ClusterPreferences;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TableColumn;

/// Decides which columns of a [DataTable] are shown: what the user chose, and otherwise what fits.
final class ColumnVisibility<T> {
    /// The key under which an ancestor of the tables holds their [ColumnPreferences].
    static final Object PREFERENCES = new Object();

    /// The key of an optional column without a heading.
    private static final String CHART = "chart";

    private final DataTable<T> table;
    private final Map<String, Boolean> choices = new HashMap<>();
    private List<TableColumn<T, T>> optional = List.of();
    private boolean isLoaded;

    ColumnVisibility(DataTable<T> table) {
        this.table = table;
    }

    /// @param columns are hidden, first to last, while the table is too narrow for all
    void setOptional(List<TableColumn<T, T>> columns) {
        optional = List.copyOf(columns);
    }

    /// Whether the user asked for a column that might not fit.
    boolean hasForcedColumns() {
        return optional.stream().anyMatch(column -> choices.getOrDefault(key(column), false));
    }

    long hiddenCount() {
        return choosable().stream().filter(column -> !column.isVisible()).count();
    }

    void applyChoices() {
        if (!isLoaded) {
            preferences().ifPresent(stored -> {
                choices.putAll(stored.tableColumns(table.getId()));
                isLoaded = true;
            });
        }
        for (TableColumn<T, ?> column : choosable()) {
            Boolean choice = choices.get(key(column));
            if (choice != null) {
                column.setVisible(choice || isRequired(column));
            }
        }
    }

    /// Shows or hides the optional columns for which the user made no choice.
    ///
    /// @param reserved is unavailable as soon as a column is hidden
    void fit(double available, double reserved, ToDoubleFunction<TableColumn<T, ?>> width) {
        List<TableColumn<T, T>> automatic = optional.stream()
                .filter(column -> table.getColumns().contains(column) && !choices.containsKey(key(column)))
                .toList();
        double needed = table.getColumns().stream()
                .filter(column -> column.isVisible() || automatic.contains(column))
                .mapToDouble(width)
                .sum();
        boolean isAnyHidden = choices.containsValue(false);
        for (TableColumn<T, T> column : automatic) {
            column.setVisible(needed + (isAnyHidden ? reserved : 0) <= available);
            if (!column.isVisible()) {
                needed -= width.applyAsDouble(column);
                isAnyHidden = true;
            }
        }
    }

    List<MenuItem> menuItems() {
        List<MenuItem> items = new ArrayList<>();
        for (TableColumn<T, ?> column : choosable()) {
            CheckMenuItem item =
                    new CheckMenuItem(column.getText().isEmpty() ? t("tables.column.chart") : column.getText());
            item.setMnemonicParsing(false);
            item.setSelected(column.isVisible());
            item.setDisable(isRequired(column));
            item.setOnAction(_ -> choose(List.of(column), !column.isVisible()));
            items.add(item);
        }
        items.add(new SeparatorMenuItem());
        items.add(DataTable.item("show-columns", hiddenCount() > 0, () -> choose(choosable(), true)));
        items.add(DataTable.item("fit-columns", !choices.isEmpty(), this::reset));
        return items;
    }

    private void choose(List<TableColumn<T, ?>> columns, boolean isShown) {
        columns.forEach(column -> choices.put(key(column), isShown));
        save();
    }

    private void reset() {
        choosable().forEach(column -> column.setVisible(true));
        choices.clear();
        table.sizer().reset();
        save();
    }

    private void save() {
        preferences().ifPresent(stored -> stored.setTableColumns(table.getId(), choices));
        table.sizer().request();
    }

    /// Leaves out columns of check boxes and links, which have no heading and are never hidden.
    private List<TableColumn<T, ?>> choosable() {
        return table.getColumns().stream()
                .filter(column -> !column.getText().isEmpty() || optional.contains(column))
                .toList();
    }

    /// The first column identifies the row.
    private boolean isRequired(TableColumn<T, ?> column) {
        return column.equals(choosable().getFirst());
    }

    private static String key(TableColumn<?, ?> column) {
        return Objects.requireNonNullElse(column.getId(), column.getText().isEmpty() ? CHART : column.getText());
    }

    private Optional<ClusterPreferences> preferences() {
        return Stream.<Node>iterate(table, Objects::nonNull, Node::getParent)
                .filter(Node::hasProperties)
                .map(node -> node.getProperties().get(PREFERENCES))
                .filter(Objects::nonNull)
                .findFirst()
                .map(source -> ((ColumnPreferences) source).current());
    }

    /// The preferences of the cluster that the window shows.
    interface ColumnPreferences {
        ClusterPreferences current();
    }
}
