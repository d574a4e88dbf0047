package dev.stationmaster.desktop.feature.backup;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.export.BackupFile;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.BackupLink;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.backup.VerifiedBackup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.stage.FileChooser;
import org.jspecify.annotations.Nullable;

/// Asks for the file and the stations, and takes the backup in the background.
final class BackupDialog {

    private final Desk desk;
    private final BackupForm fields;
    private final CheckBox partial = new CheckBox(t("backup.partial"));
    private @Nullable Path confirmedOverwrite;

    BackupDialog(Desk desk) {
        this.desk = desk;
        this.fields = new BackupForm(desk);
    }

    void show() {
        partial.setId("backup-partial");
        Button backUp =
                Labels.button("dialog-act", t("backup.act"), () -> fields.file().ifPresent(this::confirm), "main");
        desk.dialogs()
                .show(
                        t("backup.title"),
                        fields.form(t("backup.text"), FileChooser::showSaveDialog, backUp, partial),
                        fields.focus(),
                        Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close),
                        backUp);
    }

    private void confirm(Path file) {
        desk.runner()
                .run(BackgroundTask.quiet("check the backup file", _ -> Files.isRegularFile(file))
                        .onSuccess(exists -> {
                            if (exists && !file.equals(confirmedOverwrite)) {
                                confirmedOverwrite = file;
                                fields.showProblem(t("backup.exists", file.getFileName()));
                            } else if (fields.isShown()) {
                                desk.dialogs().close();
                                start(file, fields.stations());
                            }
                        }));
    }

    private void start(Path file, List<String> stations) {
        boolean isPartial = partial.isSelected();
        BackupLink link = desk.session().link().backups();
        BackgroundTask<VerifiedBackup> task = BackgroundTask.shown(
                t("backup.task"),
                progress ->
                        BackupFile.save(link, stations, isPartial, file, fraction -> progress.report(fraction, "")));
        desk.runner().run(task.onSuccess(backup -> report(backup, file)).onFailure(desk.notices()::failed));
    }

    private void report(VerifiedBackup backup, Path file) {
        String done = t("backup.done", Figures.bytes(backup.bytes()), file);
        if (backup.warnings().isEmpty()) {
            desk.notices().done(done);
        } else {
            desk.notices().warn(done + " " + BackupForm.summarize(backup.warnings()));
        }
    }
}
