package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.traffic.OrderCheck;
import dev.stationmaster.desktop.traffic.OrderCheckText;
import dev.stationmaster.gateway.Json;
import java.io.File;
import java.nio.file.Files;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;

/// Shows the result of an order check, and copies it as text or saves it as JSON.
///
/// @param command that repeats the check
record CheckReportDialog(Desk desk, String command, OrderCheck.Report report) {
    private static final double WIDTH = 620;

    /// Does not replace a dialog that the user is working in.
    void showOrOffer() {
        if (desk.dialogs().open()) {
            desk.notices().offering(verdict(), t("check.show"), this::show);
        } else {
            show();
        }
    }

    private String verdict() {
        return t(report.isFine() ? "check.passed" : "check.failed");
    }

    private void show() {
        String text = String.join("\n", OrderCheckText.lines(report));
        Label lines = Labels.paragraph(text, "mono");
        lines.setId("check-report");
        VBox body = new VBox(12, lines, Labels.paragraph(command, "mono", "tone-text-accent"));
        body.setPrefWidth(WIDTH);
        Button copy = Labels.button(
                "check-copy", t("check.copy"), () -> desk.actions().copy(text));
        Button save = Labels.button("check-save", t("check.save"), this::save);
        Button close = Labels.button("dialog-cancel", t("check.close"), desk.dialogs()::close, "main");
        desk.dialogs().show(verdict(), body, close, copy, save, close);
    }

    private void save() {
        FileChooser chooser = new FileChooser();
        chooser.setInitialFileName("order-check.json");
        File file = chooser.showSaveDialog(desk.dialogs().node().getScene().getWindow());
        if (file != null) {
            desk.runner()
                    .run(BackgroundTask.quiet("save the report", _ -> Files.write(file.toPath(), Json.bytes(report)))
                            .onSuccess(path -> desk.notices().done(t("check.saved", path)))
                            .onFailure(desk.notices()::failed));
        }
    }
}
