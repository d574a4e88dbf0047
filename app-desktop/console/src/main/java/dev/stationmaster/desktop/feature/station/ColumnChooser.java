package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.DataTable;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/// The menu in which payload fields and headers are chosen as columns. The choice is saved per station.
final class ColumnChooser {
    private final Preferences preferences;
    private final String key;
    private final Supplier<List<Message>> messages;
    private final Runnable onChange;

    /// @param messages those whose fields are offered
    ColumnChooser(Desk desk, String station, Supplier<List<Message>> messages, Runnable onChange) {
        this.preferences = desk.preferences();
        this.key = "columns." + desk.session().keptAs() + "." + station;
        this.messages = messages;
        this.onChange = onChange;
    }

    /// Its menu has the table's own columns too.
    Button button(DataTable<?> table) {
        Button button = Labels.button("messages-columns", t("messages.columns"), () -> {}, "link");
        button.setOnAction(_ -> open(button, table));
        return button;
    }

    List<String> chosen() {
        return preferences.get(key, "").lines().toList();
    }

    List<MenuItem> menuItems() {
        List<MenuItem> items = Stream.concat(FieldColumns.of(messages.get()).stream(), chosen().stream())
                .distinct()
                .map(this::item)
                .toList();
        if (items.isEmpty()) {
            MenuItem none = new MenuItem(t("messages.columns.none"));
            none.setDisable(true);
            return List.of(none);
        }
        return items;
    }

    private void open(Button button, DataTable<?> table) {
        Menu shown = new Menu(t("messages.columns.shown"));
        shown.getItems().setAll(table.columnMenuItems());
        ContextMenu menu = new ContextMenu(shown, new SeparatorMenuItem());
        menu.getItems().addAll(menuItems());
        menu.show(button, Side.TOP, 0, -4);
    }

    private MenuItem item(String field) {
        CheckMenuItem item = new CheckMenuItem(VisibleText.line(field));
        item.setMnemonicParsing(false);
        item.setSelected(chosen().contains(field));
        item.setOnAction(_ -> toggle(field));
        return item;
    }

    private void toggle(String field) {
        List<String> fields = new ArrayList<>(chosen());
        if (!fields.remove(field)) {
            fields.add(field);
        }
        preferences.put(key, String.join("\n", fields));
        onChange.run();
    }
}
