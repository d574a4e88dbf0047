package dev.stationmaster.desktop.feature.order;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.BackgroundTask;
import dev.stationmaster.desktop.traffic.OrderCheck;
import dev.stationmaster.desktop.traffic.OrderCheck.Shape;
import dev.stationmaster.engine.input.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Asks for the options of an order check and starts it as a task that can be canceled.
final class CheckDialog {
    private static final double WIDTH = 540;
    private static final int FAILOVER_NODES_MIN = 3;

    private final Desk desk;
    private final TextField messages;
    private final TextField partitions;
    private final TextField keys;
    private final TextField members;
    private final CheckBox strict = new CheckBox(t("check.strict"));
    private final CheckBox byKey = new CheckBox(t("check.by-key"));
    private final CheckBox kill = new CheckBox(t("check.kill"));
    private final Label problem = Labels.paragraph("", "tone-text-bad", "key-value");

    CheckDialog(Desk desk, int nodes, Shape initial) {
        this.desk = desk;
        messages = field("messages", initial.messages());
        partitions = field("partitions", initial.partitions());
        keys = field("keys", initial.keys());
        members = field("members", initial.members());
        strict.setId("check-strict");
        strict.setSelected(initial.isStrict());
        byKey.setId("check-by-key");
        byKey.setSelected(initial.isOrderedByKey());
        strict.setOnAction(_ -> byKey.setSelected(false));
        byKey.setOnAction(_ -> strict.setSelected(false));
        kill.setId("check-kill");
        kill.setDisable(nodes < FAILOVER_NODES_MIN);
        problem.setId("check-problem");
        problem.managedProperty().bind(problem.textProperty().isNotEmpty());
    }

    private static TextField field(String name, int value) {
        TextField field = new TextField(String.valueOf(value));
        field.setId("check-" + name);
        field.setAccessibleText(t("check." + name));
        return field;
    }

    private static VBox labeled(TextField field) {
        Label label = Labels.text(field.getAccessibleText(), "strong");
        label.setLabelFor(field);
        return new VBox(4, label, field);
    }

    void show() {
        Label command = Labels.paragraph("", "mono", "tone-text-accent");
        command.setId("check-command");
        command.textProperty()
                .bind(Bindings.createStringBinding(
                        this::command,
                        messages.textProperty(),
                        partitions.textProperty(),
                        keys.textProperty(),
                        members.textProperty(),
                        strict.selectedProperty(),
                        byKey.selectedProperty(),
                        kill.selectedProperty()));
        VBox body = new VBox(
                12,
                Labels.paragraph(t("check.intro"), "muted"),
                new HBox(10, labeled(messages), labeled(partitions), labeled(keys), labeled(members)),
                strict,
                byKey,
                new VBox(
                        4,
                        kill,
                        Labels.paragraph(t(kill.isDisable() ? "check.kill.few" : "check.kill.hint"), "key-value")),
                command,
                problem);
        body.setPrefWidth(WIDTH);
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        Button run = Labels.button("dialog-act", t("check.run"), this::run, "main");
        run.setDefaultButton(true);
        desk.dialogs().show(t("check.title"), body, messages, cancel, run);
    }

    /// @throws InvalidInputException naming the field, its value and the range
    private Shape shape() {
        Shape shape = new Shape(
                number(messages, 1, Shape.MESSAGES_MAX),
                number(partitions, 1, Shape.PARTITIONS_MAX),
                number(keys, 0, Shape.KEYS_MAX),
                number(members, 1, Shape.MEMBERS_MAX),
                strict.isSelected(),
                kill.isSelected());
        return byKey.isSelected() ? shape.withOrderByKey() : shape;
    }

    private static int number(TextField field, int min, int max) {
        String text = field.getText().strip();
        int value = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
        if (value < min || value > max) {
            throw new InvalidInputException(t("check.range", field.getAccessibleText(), min, Figures.count(max), text));
        }
        return value;
    }

    private String command() {
        Shape shape;
        try {
            shape = shape();
        } catch (InvalidInputException _) {
            return "";
        }
        List<String> options = new ArrayList<>(List.of(
                "--messages=" + shape.messages(),
                "--partitions=" + shape.partitions(),
                "--members=" + shape.members()));
        if (shape.keys() > 0) {
            options.add("--keys=" + shape.keys());
        }
        if (shape.isStrict()) {
            options.add("--strict-order");
        }
        if (shape.isOrderedByKey()) {
            options.add("--order-by-key");
        }
        if (shape.killsLeader()) {
            options.add("--kill-leader");
        }
        return desk.actions()
                .command(Deed.of(Action.ORDER_CHECK, options, () -> {}))
                .orElse("");
    }

    private void run() {
        Shape shape;
        try {
            shape = shape();
        } catch (InvalidInputException invalid) {
            problem.setText(invalid.getMessage());
            return;
        }
        ConsoleLink link = desk.session().link();
        String command = command();
        desk.dialogs().close();
        desk.notices().done(t("check.started"));
        desk.runner()
                .run(BackgroundTask.shown(t("check.task"), progress -> {
                            try (OrderCheck check = new OrderCheck(link, shape)) {
                                return check.run(progress::report);
                            }
                        })
                        .onSuccess(report -> new CheckReportDialog(desk, command, report).showOrOffer())
                        .onFailure(desk.notices()::failed));
    }
}
