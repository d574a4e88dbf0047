package dev.stationmaster.desktop.feature.groups;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.CommandText;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.GroupAdvice;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.GroupsView;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Explains a group's diagnosis, with the command that helps.
final class AdvicePane extends VBox {
    private final Desk desk;
    private final boolean isOnGroupScreen;
    private final Label text = Labels.paragraph("");
    private final Label commandLabel = Labels.paragraph("", "mono", "tone-text-accent");
    private String command = "";

    AdvicePane(Desk desk, boolean isOnGroupScreen) {
        super(4);
        this.desk = desk;
        this.isOnGroupScreen = isOnGroupScreen;
        setId("group-advice");
        commandLabel.setId("group-command");
        HBox commandRow = Labels.row(
                8,
                commandLabel,
                Labels.iconButton(
                        "copy-command",
                        Glyph.COPY,
                        t("group.command.copy"),
                        () -> desk.actions().copy(command)));
        commandRow.visibleProperty().bind(commandLabel.textProperty().isNotEmpty());
        commandRow.managedProperty().bind(commandRow.visibleProperty());
        getChildren().setAll(text, commandRow);
    }

    void show(GroupsView.Row row, long nowMillis) {
        text.setText(VisibleText.line(GroupAdvice.text(row, nowMillis)));
        command = GroupAdvice.command(row)
                .filter(suggested -> !(isOnGroupScreen && suggested.showsGroup()))
                .map(suggested -> CommandText.of(suggested, desk.session().commandOptions()))
                .orElse("");
        commandLabel.setText(VisibleText.line(command));
    }
}
