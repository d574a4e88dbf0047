package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.beans.property.ListProperty;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.beans.property.SimpleListProperty;
import javafx.event.EventType;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.stage.PopupWindow.AnchorLocation;

/// A table whose columns follow their content and whose rows can be copied and saved as CSV. Created by [Tables].
public final class DataTable<T> extends TableView<T> {
    private static final KeyCombination COPY = new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN);

    private final ColumnSizer<T> sizer = new ColumnSizer<>(this);
    private final ColumnVisibility<T> visibility = new ColumnVisibility<>(this);
    private final ListProperty<T> rows = new SimpleListProperty<>();
    private final ReadOnlyLongWrapper hiddenColumns = new ReadOnlyLongWrapper();
    private Supplier<List<MenuItem>> ownMenuItems = List::of;
    private BooleanSupplier isLoaded = () -> true;

    DataTable() {
        setColumnResizePolicy(sizer);
        rows.bind(itemsProperty());
        // An empty table has no scroll bar, so the widths of its former rows would put headings out of reach.
        rows.emptyProperty().subscribe(isEmpty -> {
            if (isEmpty) {
                clearColumnRecords();
            }
        });
        // A menu without items does not open.
        ContextMenu menu = new ContextMenu(new MenuItem());
        menu.setOnShowing(_ -> menu.getItems().setAll(menuItems()));
        setContextMenu(menu);
        addEventFilter(MouseEvent.MOUSE_PRESSED, this::onPress);
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (COPY.match(event) && !event.isConsumed() && !getSelectionModel().isEmpty()) {
                copySelection();
                event.consume();
            }
        });
    }

    /// Adds items to the context menu, before those of every table.
    public void setOwnMenuItems(Supplier<List<MenuItem>> items) {
        ownMenuItems = items;
    }

    /// For a table that loads only the rows in view: it is not copied or saved while some are missing.
    public void setLoaded(BooleanSupplier hasAllRows) {
        isLoaded = hasAllRows;
    }

    /// The items of the context menu.
    public List<MenuItem> menuItems() {
        Menu columns = new Menu(t("tables.columns"));
        columns.setId("table-columns");
        columns.getItems().setAll(columnMenuItems());
        List<MenuItem> items = new ArrayList<>(ownMenuItems.get());
        items.addAll(List.of(
                item("copy-selection", !getSelectionModel().isEmpty(), this::copySelection),
                item("copy", isLoaded.getAsBoolean(), this::copyAll),
                item("save", isLoaded.getAsBoolean(), this::saveAll),
                columns,
                item("reset-widths", sizer.hasUserWidths(), sizer::reset)));
        return items;
    }

    /// The items that show and hide columns.
    public List<MenuItem> columnMenuItems() {
        return visibility.menuItems();
    }

    /// Opens [#columnMenuItems] below the right end of the headings.
    public void showColumnMenu() {
        Node header = Objects.requireNonNullElse(lookup(".column-header-background"), this);
        Bounds bounds = header.localToScreen(header.getLayoutBounds());
        if (bounds != null) {
            ContextMenu menu = new ContextMenu(columnMenuItems().toArray(MenuItem[]::new));
            menu.setAnchorLocation(AnchorLocation.CONTENT_TOP_RIGHT);
            menu.show(header, bounds.getMaxX(), bounds.getMaxY());
        }
    }

    /// The number of columns that are hidden, by the user or for lack of space.
    public ReadOnlyLongProperty hiddenColumnsProperty() {
        return hiddenColumns.getReadOnlyProperty();
    }

    /// Draws rows again whose content is kept outside the items. Unlike replacing an item, this leaves the selection,
    /// its anchor and the focus as they are, and its cost does not depend on the number of rows.
    public void redraw(Predicate<T> changed) {
        for (TableColumn<T, ?> column : getColumns()) {
            if (column instanceof DataColumn<?>) {
                @SuppressWarnings("unchecked") // A column of a table of T draws rows of T.
                DataColumn<T> data = (DataColumn<T>) column;
                data.redraw(changed);
            }
        }
    }

    public void copyAll() {
        if (isLoaded.getAsBoolean()) {
            export(TableExportEvent.COPY, getItems());
        }
    }

    public void saveAll() {
        if (isLoaded.getAsBoolean()) {
            export(TableExportEvent.SAVE, getItems());
        }
    }

    ColumnSizer<T> sizer() {
        return sizer;
    }

    ColumnVisibility<T> visibility() {
        return visibility;
    }

    void showHiddenCount(long count) {
        hiddenColumns.set(count);
        setTableMenuButtonVisible(count > 0);
    }

    /// The menu that JavaFX has for this button would not record the user's choice.
    private void onPress(MouseEvent event) {
        if (event.getTarget() instanceof Node target
                && target.getStyleClass().stream().anyMatch(style -> style.startsWith("show-hide-column"))) {
            event.consume();
            showColumnMenu();
        }
    }

    private void clearColumnRecords() {
        for (var column : getColumns()) {
            if (column instanceof DataColumn<?> data) {
                data.clearRecords();
            }
        }
    }

    private void copySelection() {
        export(TableExportEvent.COPY, getSelectionModel().getSelectedItems());
    }

    private void export(EventType<TableExportEvent> type, List<T> exported) {
        fireEvent(new TableExportEvent(type, getId(), TableText.of(this, List.copyOf(exported))));
    }

    static MenuItem item(String name, boolean isEnabled, Runnable action) {
        MenuItem item = new MenuItem(t("tables." + name));
        item.setId("table-" + name);
        item.setDisable(!isEnabled);
        item.setOnAction(_ -> action.run());
        return item;
    }
}
