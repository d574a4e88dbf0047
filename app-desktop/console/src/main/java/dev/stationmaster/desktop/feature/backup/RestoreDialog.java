package dev.stationmaster.desktop.feature.backup;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.export.BackupFile;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.BackupLink;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.gateway.contract.BackupManifest;
import dev.stationmaster.gateway.contract.RestorePlan;
import dev.stationmaster.gateway.contract.RestoreRequest;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;

/// Asks for the file, verifies it, shows what a restore would do, and restores it in the background.
final class RestoreDialog {

    private record Preview(Path file, List<String> stations, int replicas, long createdAtMillis, RestorePlan plan) {}

    private final Desk desk;
    private final BackupLink link;
    private final BackupForm fields;
    private final ComboBox<Integer> replicas = new ComboBox<>();
    private final Button verify;

    RestoreDialog(Desk desk) {
        this.desk = desk;
        this.link = desk.session().link().backups();
        this.fields = new BackupForm(desk);
        this.verify = Labels.button(
                "dialog-act", t("restore.verify"), () -> fields.file().ifPresent(this::verify), "main");
    }

    void show() {
        replicas.setId("restore-replicas");
        replicas.setAccessibleText(t("restore.replicas"));
        replicas.setConverter(Labels.choices(count -> count == 0 ? t("restore.replicas.same") : count.toString()));
        replicas.getItems().setAll(0, 1, 3, 5);
        replicas.setValue(0);
        VBox choice = new VBox(4, Labels.text(t("restore.replicas"), "muted"), replicas);
        desk.dialogs()
                .show(
                        t("restore.title"),
                        fields.form(t("restore.text"), FileChooser::showOpenDialog, verify, choice),
                        fields.focus(),
                        cancel(),
                        verify);
    }

    private Button cancel() {
        return Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
    }

    private void verify(Path file) {
        List<String> stations = fields.stations();
        int count = replicas.getValue();
        fields.showProblem("");
        fields.focus().requestFocus();
        verify.setDisable(true);
        BackgroundTask<Preview> task = BackgroundTask.shown(t("restore.verifying"), progress -> {
            BackupManifest manifest = BackupFile.verify(file, fraction -> progress.report(fraction, ""))
                    .manifest();
            RestorePlan plan = link.plan(new RestoreRequest(manifest, stations, count));
            return new Preview(file, stations, count, manifest.createdAtMillis(), plan);
        });
        desk.runner()
                .run(task.onSuccess(this::showPreview)
                        .onFailure(failure ->
                                fields.showProblem(Problem.of(failure).message()))
                        .onFinished(() -> verify.setDisable(false)));
    }

    private void showPreview(Preview preview) {
        RestorePlan plan = preview.plan();
        if (!plan.conflicts().isEmpty()) {
            fields.showProblem(t("restore.conflicts", RestorePlan.abbreviate(plan.conflicts())));
        } else if (fields.isShown()) {
            String contents = t(
                    "restore.contents",
                    Figures.day(preview.createdAtMillis()),
                    plan.stations(),
                    plan.streams(),
                    plan.schemas(),
                    plan.users());
            VBox body = new VBox(10, Labels.paragraph(contents, "dialog-text"));
            plan.notes().forEach(note -> body.getChildren().add(Labels.paragraph(note, "dialog-text")));
            body.setId("restore-preview");
            body.setPrefWidth(BackupForm.WIDTH);
            Button cancel = cancel();
            Runnable confirm = () -> desk.dialogs()
                    .confirmHostIfRemote(t("restore.title"), contents, t("restore.act"), () -> start(preview));
            Button restore = Labels.button("dialog-act", t("restore.act"), confirm, "main");
            desk.dialogs().close();
            desk.dialogs().show(t("restore.title"), body, cancel, cancel, restore);
        }
    }

    private void start(Preview preview) {
        desk.dialogs().close();
        BackgroundTask<RestorePlan> task = BackgroundTask.shown(
                t("restore.task"),
                progress -> link.restore(
                        preview.file(),
                        preview.stations(),
                        preview.replicas(),
                        step -> progress.report(step.fraction(), step.step())));
        desk.runner()
                .run(task.onSuccess(_ -> desk.notices()
                                .done(t("restore.done", preview.file().getFileName())))
                        .onFailure(desk.notices()::failed)
                        .onFinished(() -> {
                            if (task.cancelled()) {
                                desk.notices().warn(t("restore.canceled"));
                            }
                        }));
    }
}
