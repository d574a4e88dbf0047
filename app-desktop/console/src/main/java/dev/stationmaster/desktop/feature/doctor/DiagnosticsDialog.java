package dev.stationmaster.desktop.feature.doctor;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.TypedPath;
import dev.stationmaster.desktop.doctor.DiagnosticsBundle;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.system.ConsoleLog;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.engine.input.UserPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// Lists the files of a diagnostics bundle, and saves it on request.
final class DiagnosticsDialog {
    private static final double WIDTH = 620;

    private DiagnosticsDialog() {}

    static void show(Desk desk, DiagnosticsBundle bundle, String fileName) {
        TableView<DiagnosticsBundle.Entry> files = Tables.table("diagnostics-table");
        files.getColumns()
                .setAll(List.of(
                        Tables.text(t("diagnostics.column.file"), 180, DiagnosticsBundle.Entry::name, "mono"),
                        Tables.text(t("diagnostics.column.content"), 330, DiagnosticsBundle.Entry::description),
                        Tables.text(
                                t("diagnostics.column.size"), 90, entry -> Figures.bytes(entry.bytes()), "figure")));
        files.getItems().setAll(bundle.entries());
        files.setPrefSize(WIDTH, 290);
        TextField path = new TextField(UserPaths.home().resolve(fileName).toString());
        path.setId("diagnostics-file");
        path.setAccessibleText(t("diagnostics.file"));
        Label problem = Labels.paragraph("", "tone-text-bad");
        problem.setId("diagnostics-problem");
        problem.managedProperty().bind(problem.textProperty().isNotEmpty());
        VBox body = new VBox(
                10,
                Labels.paragraph(t("diagnostics.privacy"), "muted"),
                new Card(files),
                Labels.paragraph(t("diagnostics.console", ConsoleLog.file()), "muted"),
                Labels.text(t("diagnostics.file"), "muted"),
                path,
                problem);
        body.setPrefWidth(WIDTH);

        Button save = Labels.button("dialog-act", t("diagnostics.save"), () -> {}, "main");
        save.setOnAction(_ -> {
            String typed = path.getText();
            save.setDisable(true);
            desk.runner()
                    .run(BackgroundTask.quiet("save diagnostics", _ -> save(bundle, typed))
                            .onSuccess(file -> {
                                desk.dialogs().close();
                                desk.notices().done(t("diagnostics.saved", file));
                            })
                            .onFailure(failure ->
                                    problem.setText(Problem.of(failure).message()))
                            .onFinished(() -> save.setDisable(false)));
        });
        path.setOnAction(_ -> save.fire());
        desk.dialogs()
                .show(
                        t("diagnostics.title"),
                        body,
                        path,
                        Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close),
                        save);
    }

    private static Path save(DiagnosticsBundle bundle, String typed) throws IOException {
        Path file = TypedPath.parse(typed);
        if (Files.exists(file)) {
            throw new IOException(t("diagnostics.exists", file));
        }
        bundle.save(file);
        return file;
    }
}
