package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.CodeText;
import dev.stationmaster.desktop.control.Difference;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import javafx.scene.control.Button;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Shows what is different between the values of two messages.
final class Comparison {
    private Comparison() {}

    static void open(Desk desk, Message before, Message after) {
        desk.runner()
                .run(BackgroundTask.quiet(
                                "compare", progress -> Difference.between(before.readable(), after.readable()))
                        .onSuccess(difference -> show(desk, before, after, difference))
                        .onFailure(desk.notices()::failed));
    }

    private static void show(Desk desk, Message before, Message after, Difference difference) {
        boolean isWhole = difference.isWhole() && !before.truncated() && !after.truncated();
        String none = t(isWhole ? "compare.same" : "compare.same.head");
        CodeText lines = new CodeText("compare-lines", t("compare.lines"));
        lines.setPrefSize(680, 360);
        lines.show(difference.rows());
        VBox.setVgrow(lines, Priority.ALWAYS);
        VBox body = new VBox(10, Labels.paragraph(t("compare.about"), "key-value"));
        if (difference.lines().isEmpty()) {
            body.getChildren().setAll(Labels.text(none));
        } else {
            body.getChildren().add(lines);
            if (!isWhole) {
                body.getChildren().add(Labels.text(t("compare.head"), "tone-text-warn", "small"));
            }
        }
        Button copy = Labels.button(
                "compare-copy", t("state.copy"), () -> desk.actions().copy(String.join("\n", difference.lines())));
        copy.setDisable(difference.lines().isEmpty());
        Button close = Labels.button("dialog-cancel", t("close"), desk.dialogs()::close);
        desk.dialogs().show(t("compare.title", name(before), name(after)), body, close, copy, close);
    }

    private static String name(Message message) {
        return t("messages.at", message.partition(), Figures.count(message.sequence()));
    }
}
