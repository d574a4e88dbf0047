package dev.stationmaster.desktop.shell;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.system.ConsoleLog;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import javafx.scene.control.Button;
import javafx.scene.control.TextArea;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.VBox;

/// Shows unexpected errors: each distinct one once, one at a time, and only a few in all. Confined to the FX thread.
public final class ErrorDialog {
    private static final int DIALOGS_MAX = 3;

    private final DialogService dialogs;
    private final Runnable reload;
    private final Set<String> shown = new HashSet<>();

    public ErrorDialog(DialogService dialogs, Runnable reload) {
        this.dialogs = dialogs;
        this.reload = reload;
    }

    public void maybeShow(Throwable error) {
        String report = ErrorReport.of(error);
        if (dialogs.open() || shown.size() >= DIALOGS_MAX || !shown.add(report)) {
            return;
        }
        TextArea text = new TextArea(report);
        text.setId("error-report");
        text.setEditable(false);
        text.setAccessibleText(t("error.report"));
        text.getStyleClass().add("mono");
        VBox body = new VBox(
                10,
                Labels.paragraph(t("error.text"), "muted"),
                text,
                Labels.paragraph(t("error.log", ConsoleLog.file()), "muted"));
        body.setPrefWidth(640);
        Button close = Labels.button("error-close", t("clusters.close"), dialogs::close, "main");
        Button copy = Labels.button(
                "error-copy",
                t("error.copy"),
                () -> Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, report)));
        Button restart = Labels.button("error-reload", t("error.reload"), () -> {
            dialogs.close();
            reload.run();
        });
        dialogs.show(t("error.title"), body, close, copy, restart, close);
    }
}
