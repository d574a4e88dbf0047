package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import java.util.List;
import javafx.beans.property.ListProperty;
import javafx.beans.property.SimpleListProperty;
import javafx.event.EventType;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/// A table whose columns follow their content and whose rows can be copied and saved as CSV. Created by [Tables].
public final class DataTable<T> extends TableView<T> {
    private static final KeyCombination COPY = new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN);

    private final ColumnSizer<T> sizer = new ColumnSizer<>(this);
    private final ListProperty<T> rows = new SimpleListProperty<>();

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
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (COPY.match(event) && !event.isConsumed() && !getSelectionModel().isEmpty()) {
                copySelection();
                event.consume();
            }
        });
    }

    /// The items that the context menu of every table has.
    public List<MenuItem> menuItems() {
        return List.of(
                item("copy-selection", !getSelectionModel().isEmpty(), this::copySelection),
                item("copy", true, this::copyAll),
                item("save", true, this::saveAll),
                item("reset-widths", sizer.hasUserWidths(), sizer::reset));
    }

    public void copyAll() {
        export(TableExportEvent.COPY, getItems());
    }

    public void saveAll() {
        export(TableExportEvent.SAVE, getItems());
    }

    ColumnSizer<T> sizer() {
        return sizer;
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

    private static MenuItem item(String name, boolean isEnabled, Runnable action) {
        MenuItem item = new MenuItem(t("tables." + name));
        item.setId("table-" + name);
        item.setDisable(!isEnabled);
        item.setOnAction(_ -> action.run());
        return item;
    }
}
