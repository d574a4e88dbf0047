package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.engine.input.InvalidInputException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Shows a [ChangeForm] with the stations that it applies to. It can be saved while it is valid and changes something.
final class ChangeFormDialog {
    private static final double WIDTH = 600;
    private static final int NAMED_MAX = 3;

    private ChangeFormDialog() {}

    /// @param command makes the equivalent command from the form's options
    static void open(
            Desk desk,
            String title,
            List<String> stations,
            ChangeForm form,
            Function<List<String>, String> command,
            Consumer<ChangeForm.Edit> save) {
        Label problem = Labels.paragraph("", "tone-text-bad", "key-value");
        problem.setId("change-problem");
        Button copy = Labels.button(
                "bulk-copy",
                t("action.copy"),
                () -> desk.actions().copy(command.apply(form.edit().options())));
        Button act = Labels.button("dialog-act", t("change.act"), () -> save.accept(form.edit()), "main");
        act.setDefaultButton(true);
        copy.disableProperty().bind(act.disableProperty());
        Runnable validate = () -> {
            try {
                act.setDisable(form.edit().change().changesNothing());
                problem.setText("");
            } catch (InvalidInputException invalid) {
                act.setDisable(true);
                problem.setText(VisibleText.line(String.valueOf(invalid.getMessage())));
            }
        };
        Lifetime life = desk.dialogs().nextLifetime();
        form.observed().forEach(field -> life.onChange(field, validate));
        validate.run();
        VBox body = new VBox(12, Labels.paragraph(names(stations), "muted"), form.node(), problem);
        body.setPrefWidth(WIDTH);
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        desk.dialogs().show(title, body, form.firstField(), copy, cancel, act);
    }

    private static String names(List<String> stations) {
        String named = stations.stream().limit(NAMED_MAX).map(StationName::of).collect(Collectors.joining(", "));
        return stations.size() > NAMED_MAX ? t("state.partial.more", named, stations.size() - NAMED_MAX) : named;
    }
}
