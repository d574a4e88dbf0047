package dev.stationmaster.desktop.feature.buckets;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.export.ObjectTransfer;
import dev.stationmaster.desktop.export.SafeFileName;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.BucketLink;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.engine.input.UserPaths;
import dev.stationmaster.gateway.contract.ObjectsView.StoredObject;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import javafx.scene.control.TextField;
import javafx.stage.FileChooser;

/// Uploads, downloads and deletes objects. Transfers are tasks of the status bar, and continue on other screens.
record ObjectActions(Desk desk, ObjectsModel model) {
    private static final String DOWNLOAD_DIRECTORY = "objects.directory";

    Deed upload() {
        return Deed.of(Action.OBJECT_UPLOAD, List.of(model.bucket(), "file"), this::showUpload)
                .unless(model.writeRefusal());
    }

    private void showUpload() {
        BucketForm form = new BucketForm(desk, t("objects.upload.text"));
        TextField file = form.addFile("", FileChooser::showOpenDialog);
        TextField name = form.add("object-name", t("objects.name"), new TextField());
        name.setPromptText(t("objects.name.default"));
        form.show(
                Action.OBJECT_UPLOAD.text("", model.bucket()),
                file,
                t("objects.upload"),
                () -> form.path(file)
                        .ifPresent(path -> confirmUpload(
                                form,
                                path,
                                name.getText().isBlank()
                                        ? String.valueOf(path.getFileName())
                                        : name.getText().strip())));
    }

    private void confirmUpload(BucketForm form, Path file, String name) {
        BucketLink link = desk.session().link().buckets();
        model.once(
                "check " + name,
                _ -> {
                    if (!Files.isRegularFile(file)) {
                        throw new IllegalArgumentException(t("buckets.file.missing", file));
                    }
                    return new ObjectTransfer(link, model.bucket(), _ -> {}).exists(name);
                },
                exists -> {
                    if (!form.isOpen()) {
                        return;
                    }
                    form.close();
                    Runnable start = () -> transfer(
                            t("objects.upload.task", name),
                            transfer -> t(
                                    "objects.uploaded",
                                    name,
                                    Figures.bytes(
                                            transfer.upload(file, name, exists).size())));
                    if (exists) {
                        desk.dialogs()
                                .confirm(
                                        t("objects.replace.ask", name),
                                        t("objects.replace.text", model.bucket(), file),
                                        t("objects.replace"),
                                        start);
                    } else {
                        start.run();
                    }
                },
                form::showFailure);
    }

    Deed download(StoredObject object) {
        return Deed.of(Action.OBJECT_DOWNLOAD, List.of(model.bucket(), object.name()), () -> showDownload(object));
    }

    private void showDownload(StoredObject object) {
        String directory =
                desk.preferences().get(DOWNLOAD_DIRECTORY, UserPaths.home().toString());
        String fileName = SafeFileName.of(object.name());
        BucketForm form = new BucketForm(desk, t("objects.download.text"));
        TextField file = form.addFile(directory + File.separator + fileName, (chooser, window) -> {
            chooser.setInitialFileName(fileName);
            return chooser.showSaveDialog(window);
        });
        form.show(
                Action.OBJECT_DOWNLOAD.text("", model.bucket(), object.name()),
                file,
                t("objects.download"),
                () -> form.path(file).ifPresent(path -> confirmDownload(form, object.name(), path)));
    }

    private void confirmDownload(BucketForm form, String name, Path target) {
        Path directory = target.getParent();
        if (directory == null || !Files.isDirectory(directory) || Files.isDirectory(target)) {
            form.showProblem(t("objects.target.invalid", target));
            return;
        }
        desk.preferences().put(DOWNLOAD_DIRECTORY, directory.toString());
        form.close();
        Runnable start = () -> transfer(
                t("objects.download.task", name),
                transfer -> t(
                        "objects.downloaded",
                        target,
                        Figures.bytes(transfer.download(name, target).size())));
        if (Files.exists(target)) {
            desk.dialogs()
                    .ask(t("objects.overwrite.ask"), t("objects.overwrite.text", target), t("kv.overwrite"), start);
        } else {
            start.run();
        }
    }

    /// @param work returns the notice for its success
    private void transfer(String title, Function<ObjectTransfer, String> work) {
        BucketLink link = desk.session().link().buckets();
        desk.runner()
                .run(BackgroundTask.shown(
                                title,
                                progress -> work.apply(new ObjectTransfer(
                                        link, model.bucket(), fraction -> progress.report(fraction, ""))))
                        .onSuccess(notice -> {
                            desk.notices().done(notice);
                            if (desk.session().connected()) {
                                model.refresh();
                            }
                        })
                        .onFailure(desk.notices()::failed));
    }

    Deed delete(StoredObject object) {
        Runnable delete = () -> {
            BucketLink link = desk.session().link().buckets();
            model.once(
                    "delete " + object.name(),
                    _ -> {
                        link.deleteObject(model.bucket(), object.name(), object.revision());
                        return t("objects.deleted", object.name());
                    },
                    desk.notices()::done,
                    desk.notices()::failed);
        };
        return Deed.of(Action.OBJECT_DELETE, List.of(model.bucket(), object.name()), delete)
                .saying(
                        object.link().isEmpty()
                                ? Action.OBJECT_DELETE.text(".text", model.bucket(), Figures.bytes(object.size()))
                                : t("objects.delete.link", object.link()))
                .unless(model.writeRefusal());
    }
}
