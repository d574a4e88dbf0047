package dev.stationmaster.desktop.feature.backup;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.export.BackupFile;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.link.BackupLink;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.engine.contract.StoredKind;
import dev.stationmaster.gateway.Refusal;
import dev.stationmaster.gateway.backup.RestoreConflicts;
import dev.stationmaster.gateway.backup.VerifiedBackup;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.gateway.contract.RestorePlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;

/// Asks for the file, verifies it, shows what a restore would do, and restores it in the background.
final class RestoreDialog {

    /// @param isNarrowed whether the options select only what the cluster lacks, instead of all that was asked for
    private record Preview(
            Path file, RestoreOptions options, VerifiedBackup backup, RestorePlan plan, boolean isNarrowed) {}

    /// What a lost database takes with it.
    private static final Set<StoredKind> DATABASE = Stream.of(StoredKind.values())
            .filter(kind -> kind.location() == StoredKind.Location.DATABASE)
            .collect(Collectors.toUnmodifiableSet());

    private final Desk desk;
    private final BackupLink link;
    private final BackupForm fields;
    private final ComboBox<Integer> replicas = new ComboBox<>();
    private final TextField name = new TextField();
    private final ComboBox<Integer> retentionDays = new ComboBox<>();
    private final CheckBox databaseOnly = new CheckBox(t("restore.database"));
    private final Button verify;
    private final VBox form = new VBox();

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
        name.setId("restore-name");
        name.setAccessibleText(t("restore.name"));
        name.setPromptText(t("restore.name.same"));
        name.setOnAction(_ -> verify.fire());
        retentionDays.setId("restore-retention");
        retentionDays.setAccessibleText(t("restore.retention"));
        retentionDays.setConverter(Labels.choices(days -> t("restore.retention.days", days)));
        retentionDays.getItems().setAll(0, 1, 7, 30, 365);
        retentionDays.setValue(0);
        databaseOnly.setId("restore-database");
        databaseOnly.setWrapText(true);
        VBox stationOptions = new VBox(
                12,
                new VBox(4, Labels.text(t("restore.name"), "muted"), name),
                Labels.row(
                        12,
                        new VBox(4, Labels.text(t("restore.replicas"), "muted"), replicas),
                        new VBox(4, Labels.text(t("restore.retention"), "muted"), retentionDays)));
        stationOptions.disableProperty().bind(databaseOnly.selectedProperty());
        VBox choice = new VBox(12, stationOptions, databaseOnly);
        form.getChildren().setAll(fields.form(t("restore.text"), FileChooser::showOpenDialog, verify, choice));
        showForm();
    }

    private void showForm() {
        desk.dialogs().show(t("restore.title"), form, fields.focus(), cancel(), verify);
    }

    private Button cancel() {
        return Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
    }

    private RestoreOptions options() {
        return databaseOnly.isSelected()
                ? new RestoreOptions(fields.stations(), 0, "", 0, DATABASE)
                : new RestoreOptions(
                        fields.stations(),
                        replicas.getValue(),
                        name.getText().strip(),
                        Duration.ofDays(retentionDays.getValue()).toSeconds(),
                        Set.of());
    }

    private void verify(Path file) {
        RestoreOptions options;
        try {
            options = options();
        } catch (Refusal e) {
            fields.showProblem(e.text());
            return;
        }
        fields.showProblem("");
        fields.focus().requestFocus();
        verify.setDisable(true);
        BackgroundTask<Preview> task = BackgroundTask.shown(t("restore.verifying"), progress -> {
            VerifiedBackup backup = BackupFile.verify(file, fraction -> progress.report(fraction, ""));
            return plan(file, backup, options);
        });
        desk.runner()
                .run(task.onSuccess(this::showPreview)
                        .onFailure(failure ->
                                fields.showProblem(Problem.of(failure).message()))
                        .onFinished(() -> verify.setDisable(false)));
    }

    /// In a cluster that is in use, the restore is narrowed to what is missing. Blocks.
    private Preview plan(Path file, VerifiedBackup backup, RestoreOptions options) {
        RestorePlan plan = link.plan(backup.manifest(), options);
        RestoreConflicts conflicts = RestoreConflicts.of(backup.manifest(), options, plan);
        if (plan.conflicts().isEmpty() || !conflicts.canNarrow(options)) {
            return new Preview(file, options, backup, plan, false);
        }
        RestoreOptions narrowed = conflicts.narrow(options);
        return new Preview(file, narrowed, backup, link.plan(backup.manifest(), narrowed), true);
    }

    private static String describeConflicts(Preview preview) {
        RestoreOptions options = preview.options();
        RestoreConflicts conflicts = RestoreConflicts.of(preview.backup().manifest(), options, preview.plan());
        if (conflicts.missing().isEmpty() && !conflicts.existing().isEmpty()) {
            return t(
                    "restore.exists",
                    conflicts.existing().size(),
                    conflicts.existing().getFirst());
        }
        return t(
                options.name().isEmpty() ? "restore.conflicts" : "restore.conflicts.name",
                RestorePlan.abbreviate(preview.plan().conflicts()));
    }

    private void showPreview(Preview preview) {
        RestorePlan plan = preview.plan();
        if (preview.isNarrowed()) {
            fields.select(preview.options().stations());
        }
        if (!plan.conflicts().isEmpty()) {
            fields.showProblem(describeConflicts(preview));
        } else if (fields.isShown()) {
            String contents = t(
                    "restore.contents",
                    Figures.day(preview.backup().manifest().createdAtMillis()),
                    plan.stations(),
                    plan.streams(),
                    plan.schemas(),
                    plan.users());
            VBox body = new VBox(10, Labels.paragraph(contents, "dialog-text"));
            if (preview.isNarrowed()) {
                String names = RestorePlan.abbreviate(preview.options().stations());
                body.getChildren().add(Labels.paragraph(t("restore.missing", StationName.inText(names)), "strong"));
                body.getChildren().add(Labels.paragraph(t("restore.missing.rest"), "dialog-text"));
            }
            if (!preview.backup().warnings().isEmpty()) {
                body.getChildren()
                        .add(Labels.paragraph(
                                BackupForm.summarize(preview.backup().warnings()), "tone-text-warn"));
            }
            for (String note : plan.notes()) {
                body.getChildren()
                        .add(
                                note.startsWith(RestorePlan.EXPIRY_WARNING)
                                        ? Labels.paragraph(note + " " + t("restore.expires"), "tone-text-warn")
                                        : Labels.paragraph(note, "dialog-text"));
            }
            body.setId("restore-preview");
            body.setPrefWidth(BackupForm.WIDTH);
            Button cancel = cancel();
            Runnable confirm = () -> desk.dialogs()
                    .confirmHostIfRemote(t("restore.title"), contents, t("restore.act"), () -> start(preview));
            Button restore = Labels.button("dialog-act", t("restore.act"), confirm, "main");
            Button back = Labels.button("restore-back", t("restore.back"), this::showForm);
            desk.dialogs().close();
            desk.dialogs().show(t("restore.title"), body, cancel, back, cancel, restore);
        }
    }

    private void start(Preview preview) {
        desk.dialogs().close();
        BackgroundTask<RestorePlan> task = BackgroundTask.shown(
                t("restore.task"),
                progress -> link.restore(
                        preview.file(), preview.options(), step -> progress.report(step.fraction(), step.step())));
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
