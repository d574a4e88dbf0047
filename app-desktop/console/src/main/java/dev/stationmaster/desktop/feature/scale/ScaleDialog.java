package dev.stationmaster.desktop.feature.scale;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.task.Problem;
import dev.stationmaster.gateway.contract.ScaleChange;
import dev.stationmaster.gateway.contract.ScalePlan;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.layout.VBox;

/// Asks for the number of nodes and shows what would move. The button works only while the preview matches the choice.
final class ScaleDialog {
    static final double WIDTH = 600;

    private final Desk desk;
    private final ScaleModel model;
    private final int current;
    private final ComboBox<Integer> nodes = new ComboBox<>();
    private final CheckBox raise = new CheckBox();
    private final Label summary = Labels.paragraph("");
    private final Label loss = Labels.paragraph("", "tone-text-warn", "strong");
    private final TableView<ScalePlan.Move> moves = Tables.table("scale-plan");
    private final Label command = Labels.paragraph("", "mono", "tone-text-accent");
    private final Label problem = Labels.paragraph("", "tone-text-bad", "key-value");
    private final Button act = Labels.button("dialog-act", "", this::scale, "main");

    ScaleDialog(Desk desk, Lifetime life, ScaleModel model, int current) {
        this.desk = desk;
        this.model = model;
        this.current = current;
        nodes.setId("scale-nodes");
        nodes.getItems().setAll(1, 3, 5);
        nodes.setConverter(Labels.choices(count -> t(count == current ? "scale.count.now" : "scale.count", count)));
        nodes.setValue(suggested(current));
        nodes.setAccessibleText(t("scale.nodes"));
        raise.setId("scale-raise");
        raise.setWrapText(true);
        raise.setVisible(false);
        raise.setSelected(true);
        summary.setId("scale-summary");
        loss.setId("scale-loss");
        command.setId("scale-command");
        problem.setId("scale-problem");
        for (Label label : List.of(summary, loss, command, problem)) {
            label.visibleProperty().bind(label.textProperty().isNotEmpty());
        }
        for (Node node : List.of(raise, summary, loss, moves, command, problem)) {
            node.managedProperty().bind(node.visibleProperty());
        }
        addColumns();
        life.onChange(nodes.valueProperty(), this::preview);
        life.onChange(raise.selectedProperty(), this::preview);
    }

    /// The next larger size, or 3 for the largest.
    static int suggested(int nodes) {
        return nodes == 3 ? 5 : 3;
    }

    void show() {
        Label label = Labels.text(t("scale.nodes"), "strong");
        label.setLabelFor(nodes);
        VBox body = new VBox(12, new VBox(4, label, nodes), summary, raise, loss, moves, command, problem);
        body.setPrefWidth(WIDTH);
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        desk.dialogs().show(t("scale.title"), body, nodes, cancel, act);
        preview();
    }

    void showForCurrentSize() {
        show();
        nodes.setValue(current);
    }

    private void addColumns() {
        moves.getColumns()
                .add(Tables.text(
                        t("scale.column.station"), 240, move -> StationName.queueLabel(move.name()), Tables.NAME));
        moves.getColumns()
                .add(Tables.text(
                        t("scale.column.partitions"), 110, move -> Figures.count(move.partitions()), "figure"));
        moves.getColumns()
                .add(Tables.text(t("scale.column.size"), 100, move -> MovesDialog.size(move.bytes()), "figure"));
        moves.getColumns()
                .add(Tables.text(
                        t("scale.column.replicas"),
                        100,
                        move -> move.replicasFrom() == move.replicasTo()
                                ? Figures.count(move.replicasTo())
                                : move.replicasFrom() + " → " + move.replicasTo(),
                        "figure"));
    }

    private ScaleChange chosen(boolean dryRun) {
        int count = nodes.getValue();
        return new ScaleChange(count, count < current, count > 1 && raise.isSelected(), dryRun);
    }

    private void preview() {
        ScaleChange asked = chosen(true);
        boolean shrinks = asked.nodes() < current;
        act.setDisable(true);
        act.setText(shrinks ? t("scale.act.shrink", current - asked.nodes()) : t("scale.act"));
        act.getStyleClass().removeAll("main", "danger");
        act.getStyleClass().add(shrinks ? "danger" : "main");
        summary.setText(t("scale.loading"));
        loss.setText("");
        problem.setText("");
        moves.setVisible(false);
        command.setText(command(asked));
        model.scale(
                asked,
                plan -> {
                    if (asked.equals(chosen(true))) {
                        show(plan);
                    }
                },
                failure -> {
                    if (asked.equals(chosen(true))) {
                        summary.setText("");
                        fail(failure);
                    }
                });
    }

    private void show(ScalePlan plan) {
        int added = plan.to() - plan.from();
        summary.setText(added > 0 ? t("scale.grows", added) : added < 0 ? t("scale.shrinks", -added) : t("scale.same"));
        raise.setText(t("scale.raise", plan.singleReplicaStations()));
        raise.setVisible(plan.singleReplicaStations() > 0);
        long losing =
                plan.moves().stream().filter(ScalePlan.Move::losesReplicas).count();
        loss.setText(losing == 0 ? "" : t("scale.loses", losing));
        moves.getItems().setAll(plan.moves());
        moves.setPrefHeight(MovesDialog.tableHeight(plan.moves().size()));
        moves.setVisible(!plan.moves().isEmpty());
        act.setDisable(added == 0 && plan.moves().isEmpty());
    }

    private void scale() {
        model.scale(chosen(false), _ -> desk.dialogs().close(), this::fail);
    }

    private void fail(Throwable failure) {
        problem.setText(StationName.inText(Problem.of(failure).message()));
    }

    private String command(ScaleChange change) {
        List<String> options = new ArrayList<>(List.of("--nodes=" + change.nodes()));
        if (Boolean.TRUE.equals(change.shrink())) {
            options.add("--shrink");
        }
        if (Boolean.TRUE.equals(change.raiseReplicas())) {
            options.add("--raise-replicas");
        }
        return desk.actions()
                .command(Deed.of(Action.CLUSTER_SCALE, options, () -> {}))
                .orElse("");
    }
}
