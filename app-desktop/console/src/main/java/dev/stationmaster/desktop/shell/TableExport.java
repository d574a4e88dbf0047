package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.TableExportEvent;
import dev.stationmaster.desktop.export.CsvTable;
import dev.stationmaster.desktop.task.BackgroundTask;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.stage.FileChooser;

/// Copies or saves the rows of any table in the window as CSV.
final class TableExport {
    private final Desk desk;
    private final Function<String, Optional<Path>> chooseFile;

    /// @param chooseFile asks for a file, given a suggested name; empty if the user cancels
    TableExport(Desk desk, Function<String, Optional<Path>> chooseFile) {
        this.desk = desk;
        this.chooseFile = chooseFile;
    }

    /// Asks for a file with the system's save dialog, which also confirms overwriting.
    static Optional<Path> showSaveDialog(Node owner, String name) {
        FileChooser chooser = new FileChooser();
        chooser.setInitialFileName(name);
        chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter("CSV", "*.csv"));
        return Optional.ofNullable(chooser.showSaveDialog(owner.getScene().getWindow()))
                .map(File::toPath);
    }

    /// Serves the tables below `root`.
    void install(Node root) {
        root.addEventHandler(TableExportEvent.COPY, event -> {
            event.consume();
            desk.actions().copy(CsvTable.of(event.lines()));
        });
        root.addEventHandler(TableExportEvent.SAVE, event -> {
            event.consume();
            chooseFile.apply(event.tableId().replace("-table", "") + ".csv").ifPresent(file -> save(event, file));
        });
    }

    private void save(TableExportEvent event, Path file) {
        desk.runner()
                .run(BackgroundTask.quiet("export a table", _ -> write(file, CsvTable.of(event.lines())))
                        .onSuccess(_ -> desk.notices()
                                .done(t("tables.saved", event.lines().size() - 1, file)))
                        .onFailure(desk.notices()::failed));
    }

    private static Path write(Path file, String csv) throws IOException {
        try {
            return Files.write(file, csv.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failure) {
            throw new IOException(t("tables.save.failed", file, failure), failure);
        }
    }
}
