package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.gateway.contract.PayloadFields;
import dev.stationmaster.gateway.contract.SchemasView;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.stage.FileChooser;

/// Offers what a payload can be read with: its own version, any other of Protobuf or Avro, a file and its messages.
final class SchemaMenu extends ContextMenu {
    /// @param now what was chosen last
    /// @param messages that its file defines
    /// @param choose hears the choice; empty for the version that the payload was written with
    SchemaMenu(
            List<SchemasView.Row> schemas,
            Optional<SchemaChoice> now,
            List<String> messages,
            Consumer<Optional<SchemaChoice>> choose) {
        MenuItem own = item(t("payload.schema.own"), () -> choose.accept(Optional.empty()));
        own.setDisable(now.isEmpty());
        getItems().add(own);
        for (SchemasView.Row row : schemas) {
            if (PayloadFields.isNeededBy(row.kind())) {
                getItems()
                        .add(menu(
                                row.name(),
                                IntStream.iterate(row.versions(), number -> number > 0, number -> number - 1)
                                        .mapToObj(number -> item(
                                                "v" + number,
                                                () -> choose.accept(
                                                        Optional.of(new SchemaChoice.Version(row.name(), number)))))));
            }
        }
        getItems().add(new SeparatorMenuItem());
        if (now.orElse(null) instanceof SchemaChoice.OfFile file && messages.size() > 1) {
            getItems()
                    .add(menu(
                            file.name(),
                            messages.stream()
                                    .sorted()
                                    .map(message -> item(
                                            message,
                                            () -> choose.accept(
                                                    Optional.of(new SchemaChoice.OfFile(file.file(), message)))))));
        }
        getItems().add(item(t("payload.schema.file"), () -> open(choose)));
    }

    private void open(Consumer<Optional<SchemaChoice>> choose) {
        FileChooser chooser = new FileChooser();
        chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter(t("schemas.title"), "*.proto", "*.avsc"));
        File file = chooser.showOpenDialog(getOwnerWindow());
        if (file != null) {
            choose.accept(Optional.of(new SchemaChoice.OfFile(file.toPath(), "")));
        }
    }

    private static Menu menu(String text, Stream<MenuItem> items) {
        Menu menu = new Menu(text, null, items.toArray(MenuItem[]::new));
        menu.setMnemonicParsing(false);
        return menu;
    }

    private static MenuItem item(String text, Runnable run) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(event -> run.run());
        return item;
    }
}
