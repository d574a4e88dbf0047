package dev.stationmaster.desktop.feature.connect;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import java.io.File;
import java.nio.file.Files;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;

/// Offers the alert rules and the Grafana dashboard, to copy or to save.
final class MonitoringFilesPane extends VBox {
    private final Desk desk;

    MonitoringFilesPane(Desk desk) {
        super(12);
        this.desk = desk;
        getChildren()
                .addAll(
                        row(MonitoringFile.ALERT_RULES, "alerts", t("connect.alerts"), t("connect.alerts.help")),
                        row(MonitoringFile.DASHBOARD, "grafana", t("connect.grafana"), t("connect.grafana.help")));
    }

    private Node row(MonitoringFile file, String id, String title, String help) {
        VBox text = new VBox(2, Labels.text(title, "strong"), Labels.paragraph(help, "muted"));
        HBox.setHgrow(text, Priority.ALWAYS);
        Button copy = Labels.button("copy-" + id, t("connect.copy"), () -> copy(file));
        copy.setAccessibleText(t("connect.file.copy", file.fileName()));
        copy.setMinWidth(Region.USE_PREF_SIZE);
        Button save = Labels.button("save-" + id, t("connect.file.save"), () -> save(file));
        save.setAccessibleText(t("connect.file.save.name", file.fileName()));
        save.setMinWidth(Region.USE_PREF_SIZE);
        return Labels.row(8, text, copy, save);
    }

    private void copy(MonitoringFile file) {
        desk.runner()
                .run(BackgroundTask.quiet(file.fileName(), _ -> file.read())
                        .onSuccess(text -> {
                            ClipboardContent content = new ClipboardContent();
                            content.putString(text);
                            Clipboard.getSystemClipboard().setContent(content);
                            desk.notices().done(t("copied"));
                        })
                        .onFailure(desk.notices()::failed));
    }

    private void save(MonitoringFile file) {
        FileChooser chooser = new FileChooser();
        chooser.setInitialFileName(file.fileName());
        File target = chooser.showSaveDialog(getScene().getWindow());
        if (target != null) {
            desk.runner()
                    .run(BackgroundTask.quiet(file.fileName(), _ -> Files.writeString(target.toPath(), file.read()))
                            .onSuccess(path -> desk.notices().done(t("connect.file.saved", path.toString())))
                            .onFailure(desk.notices()::failed));
        }
    }
}
