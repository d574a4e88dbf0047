package dev.stationmaster.desktop.feature.drill;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.Fault;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.drill.DrillPlan;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Asks which drill to run, and shows its consequences or why it is refused.
final class DrillDialog {
    private static final double WIDTH = 560;

    private final Desk desk;
    private final DrillsModel model;
    private final ComboBox<Fault> fault = new ComboBox<>();
    private final TextField target = new TextField();
    private final TextField seconds = new TextField(String.valueOf(Fault.SECONDS_DEFAULT));
    private final Label consequences = Labels.paragraph("");
    private final Label problem = Labels.paragraph("", "tone-text-bad");
    private final Label command = Labels.paragraph("", "mono", "tone-text-accent");
    private final Button run = Labels.button("dialog-act", t("drills.run"), this::run, "main");
    private Optional<DrillPlan> plan = Optional.empty();

    DrillDialog(Desk desk, DrillsModel model) {
        this.desk = desk;
        this.model = model;
    }

    void show(Lifetime life) {
        fault.getItems().setAll(Fault.values());
        fault.setConverter(Labels.choices(choice -> t("drill.name." + choice.id())));
        fault.setValue(Fault.KILL_LEADER);
        model.shownProperty().get().ifPresent(report -> {
            fault.setValue(report.drill());
            seconds.setText(String.valueOf(report.seconds()));
        });
        target.setPromptText(t("drills.target.prompt"));
        target.setPrefColumnCount(14);
        seconds.setPrefColumnCount(4);
        consequences.setId("drill-consequences");
        problem.setId("drill-problem");
        for (Label label : List.of(consequences, problem, command)) {
            label.managedProperty().bind(label.textProperty().isNotEmpty());
        }
        HBox fields = new HBox(10, labeled("fault", fault), labeled("target", target), labeled("seconds", seconds));
        VBox body = new VBox(12, fields, consequences, problem, command);
        body.setPrefWidth(WIDTH);
        life.onChange(fault.valueProperty(), this::update);
        life.onChange(target.textProperty(), this::update);
        life.onChange(seconds.textProperty(), this::update);
        life.follow(model.stateProperty(), _ -> update());
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        desk.dialogs().show(Action.DRILL.text(""), body, fault, cancel, run);
    }

    private static VBox labeled(String name, Control field) {
        field.setId("drill-" + name);
        field.setAccessibleText(t("drills." + name));
        Label label = Labels.text(field.getAccessibleText(), "strong");
        label.setLabelFor(field);
        return new VBox(4, label, field);
    }

    private void update() {
        try {
            int duration = duration();
            plan = model.state()
                    .best()
                    .map(data -> DrillPlan.of(
                            data.cluster(), fault.getValue(), target.getText().strip(), duration));
            problem.setText("");
        } catch (ClusterException refusal) {
            plan = Optional.empty();
            problem.setText(refusal.text());
        }
        run.setDisable(plan.isEmpty());
        consequences.setText(
                plan.map(known -> String.join("\n\n", known.consequences())).orElse(""));
        command.setText(plan.map(known ->
                        List.of(known.fault().id(), String.valueOf(known.node()), "--seconds=" + known.seconds()))
                .flatMap(arguments -> desk.actions().command(Deed.of(Action.DRILL, arguments, () -> {})))
                .orElse(""));
    }

    private int duration() {
        String text = seconds.getText().strip();
        int value = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
        if (value < 1 || value > Fault.SECONDS_MAX) {
            throw ClusterException.wrongUsage(t("check.range", t("drills.seconds"), 1, Fault.SECONDS_MAX, text));
        }
        return value;
    }

    private void run() {
        plan.ifPresent(known -> {
            desk.dialogs().close();
            model.start(
                    known,
                    report -> desk.notices().done(t("drills.done", report.title(), report.summary())),
                    desk.notices()::failed);
        });
    }
}
