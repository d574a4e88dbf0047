package dev.stationmaster.desktop.feature.cluster;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Drawing;
import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Meter;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.ConsoleLink.NodeAction;
import dev.stationmaster.gateway.cluster.RecoveryAdvice;
import dev.stationmaster.gateway.contract.ClusterView;
import dev.stationmaster.gateway.contract.ClusterView.Node;
import dev.stationmaster.gateway.contract.NodeStatus;
import java.util.List;
import java.util.function.BiConsumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.shape.Circle;
import org.jspecify.annotations.Nullable;

/// One node as a signal: its state, its share of the work, what it uses, and what can be done to it.
final class NodeCard extends VBox {
    /// The memory that a node is given: heap and buffers.
    private static final double MEMORY = 768e6;

    private static final double VALUE_WIDTH = 68;

    private final Circle signal = new Circle(9);
    private final Label name = Labels.text("", "node-name");
    private final Label star = Labels.pill(Glyph.STAR, t("cluster.meta"), "accent");
    private final HBox state = Labels.row(5);
    private final Drawing stateDrawing = new Drawing();
    private final Label leads = Labels.text("", "key-value");
    private final FlowPane second = new FlowPane(10, 2, state, leads);
    private final Meter[] meters = {new Meter(), new Meter(), new Meter()};
    private final Label[] values = {value(), value(), value()};
    private final Label repairText = Labels.text("", "key-value", "tone-text-warn");
    private final Meter repairMeter = new Meter();
    private final VBox repair = new VBox(4, repairText, repairMeter);
    private final FlowPane actions = new FlowPane(10, 2);
    private final Tooltip why = new Tooltip();
    private final int id;
    private final int clusterSize;
    private final BiConsumer<Integer, NodeAction> act;
    private final HBox head;
    private boolean narrow;

    NodeCard(int id, int clusterSize, BiConsumer<Integer, NodeAction> act, boolean mayAct) {
        this.clusterSize = clusterSize;
        actions.setVisible(mayAct);
        this.id = id;
        this.act = act;
        setId("node-" + id);
        Tooltip.install(state, why);
        getStyleClass().add("node-card");
        signal.getStyleClass().add("signal");
        head = Labels.row(10, signal, name, star);
        head.getStyleClass().add("node-head");
        name.setMinWidth(Region.USE_PREF_SIZE);
        star.setAccessibleText(t("cluster.meta"));
        leads.setMinWidth(Region.USE_PREF_SIZE);
        second.setMinWidth(0);
        actions.setMinWidth(0);
        leads.managedProperty().bind(leads.textProperty().isNotEmpty());
        repairText.setId("node-" + id + "-repair");
        repair.managedProperty().bind(repair.visibleProperty());
        Tooltip.install(repair, why);
        getChildren().addAll(head, second, repair);
        String[] keys = {"cluster.cpu", "cluster.memory", "cluster.disk"};
        for (int i = 0; i < keys.length; i++) {
            Label key = Labels.text(t(keys[i]), "key-value");
            key.setMinWidth(52);
            HBox.setHgrow(meters[i], Priority.ALWAYS);
            HBox row = Labels.row(8, key, meters[i], valueCell(values[i]));
            row.getStyleClass().add("node-row");
            getChildren().add(row);
        }
        getChildren().add(actions);
        actions.getStyleClass().add("node-actions");
    }

    void addToHead(Button button) {
        head.getChildren().addAll(Labels.spring(), button);
    }

    /// A narrow card leaves out the tracks, and the word beside the star.
    void narrow(boolean on) {
        if (narrow == on) {
            return;
        }
        narrow = on;
        for (Meter meter : meters) {
            meter.setVisible(!on);
            meter.setManaged(!on);
        }
        star.setText(on ? "" : t("cluster.meta"));
        getStyleClass().remove("node-narrow");
        if (on) {
            getStyleClass().add("node-narrow");
        }
    }

    /// @param current false while the gateway does not respond: the node's state is unknown then
    void show(Node node, boolean current, boolean busy, long nowMillis) {
        boolean serves = serves(node);
        String tone = current ? tone(node) : "faint";
        name.setText(t("cluster.node", node.id()));
        star.setVisible(node.metaLeader() && clusterSize > 1);
        star.setManaged(star.isVisible());
        String words = current ? words(node, nowMillis) : t("cluster.state.unknown");
        stateDrawing.of(List.of(tone, words), () -> {
            getStyleClass().removeAll("node-ok", "node-warn", "node-bad", "node-faint");
            getStyleClass().add("node-" + tone);
            Label said = Labels.paragraph(words, "node-state", "tone-text-" + tone);
            said.maxWidthProperty().bind(widthProperty().subtract(44));
            state.getChildren().setAll(new Icon(glyph(tone), 11, "tone-" + tone), said);
        });
        leads.setText(serves && node.holds() > 0 ? t("cluster.leads", node.leads(), node.holds()) : "");
        meter(0, node.cpuPercent() == null ? null : node.cpuPercent() / 100, cpu(node.cpuPercent()));
        meter(1, node.memoryBytes() == null ? null : node.memoryBytes() / MEMORY, Figures.bytes(node.memoryBytes()));
        meter(2, disk(node), Figures.bytes(node.diskBytes()));
        showRepair(NodeRepair.of(node).filter(_ -> current).orElse(null));
        actions(actions(node, clusterSize), busy);
        String reason = node.reason().isEmpty() ? "" : ", " + node.reason();
        setAccessibleText(t("cluster.node", node.id()) + ", " + words + reason);
        why.setText(getAccessibleText());
    }

    private void showRepair(@Nullable NodeRepair shown) {
        Double fraction = shown == null ? null : shown.fraction();
        repair.setVisible(shown != null);
        repairText.setText(shown == null ? "" : shown.text());
        repairMeter.setVisible(fraction != null);
        repairMeter.set(fraction == null ? 0 : fraction);
    }

    static boolean serves(Node node) {
        return NodeStatus.of(node.state()).isServing();
    }

    private void meter(int index, @Nullable Double fraction, String text) {
        meters[index].set(fraction == null ? 0 : fraction);
        values[index].setText(text);
    }

    /// What can be done to a node in its state; for one that is down, the remedy comes first.
    static List<NodeAction> actions(Node node, int clusterSize) {
        NodeStatus status = NodeStatus.of(node.state());
        if (status == NodeStatus.CRASHED) {
            if (clusterSize == 1) {
                return List.of(NodeAction.START);
            }
            return RecoveryAdvice.NodeState.of(node).hasLostDisk()
                    ? List.of(NodeAction.REPLACE, NodeAction.START)
                    : List.of(NodeAction.START, NodeAction.REPLACE);
        }
        if (serves(node)) {
            return clusterSize == 1
                    ? List.of(NodeAction.STOP, NodeAction.KILL, NodeAction.RESTART)
                    : List.of(NodeAction.STOP, NodeAction.KILL, NodeAction.RESTART, NodeAction.STEP_DOWN);
        }
        return status.isDown() ? List.of(NodeAction.START) : List.of(NodeAction.STOP, NodeAction.KILL);
    }

    private void actions(List<NodeAction> possible, boolean busy) {
        if (!possible.equals(actions.getUserData())) {
            actions.setUserData(possible);
            actions.getChildren()
                    .setAll(possible.stream()
                            .map(action -> action(action, isRemedy(action, possible) ? "strong" : "quiet"))
                            .toList());
        }
        actions.getChildren().forEach(button -> button.setDisable(busy));
    }

    /// The first action of a node that is down.
    private static boolean isRemedy(NodeAction action, List<NodeAction> possible) {
        return action == possible.getFirst() && possible.contains(NodeAction.START);
    }

    private Button action(NodeAction action, String emphasis) {
        String name = action.id();
        return Labels.button(
                "act-node-" + id + "-" + name,
                t("action.node-" + name + ".button"),
                () -> act.accept(id, action),
                "link",
                emphasis);
    }

    private static String words(Node node, long nowMillis) {
        String word = t("cluster.state." + node.state());
        ClusterView.Exit exit = node.lastExit();
        if (exit == null) {
            return word;
        }
        if (RecoveryAdvice.NodeState.of(node).hasLostDisk()) {
            return t("cluster.disk.lost");
        }
        String since = Figures.span(nowMillis - exit.atMillis());
        return switch (node.state()) {
            case "killed", "crashed" -> t("cluster.ended", word, since, String.valueOf(exit.code()));
            case "stopped" -> t("cluster.stopped.since", since);
            default -> word;
        };
    }

    private static String tone(Node node) {
        return switch (node.state()) {
            case "healthy" -> "ok";
            case "starting", "degraded", "restarting", "unknown" -> "warn";
            case "stopped" -> "faint";
            default -> "bad";
        };
    }

    private static Glyph glyph(String tone) {
        return switch (tone) {
            case "ok" -> Glyph.DOT;
            case "warn" -> Glyph.TRIANGLE;
            case "faint" -> Glyph.RING;
            default -> Glyph.CROSS;
        };
    }

    private static String cpu(@Nullable Double percent) {
        return percent == null ? Figures.UNKNOWN : t("cluster.core", Figures.rate(percent / 100));
    }

    private static @Nullable Double disk(Node node) {
        Long used = node.diskBytes();
        Long free = node.diskFreeBytes();
        return used == null || free == null || used + free == 0 ? null : used / (double) (used + free);
    }

    /// The same width in every row, so that the meters line up, unless a value needs more.
    private static HBox valueCell(Label value) {
        HBox cell = new HBox(value);
        cell.setAlignment(Pos.CENTER_RIGHT);
        cell.setPrefWidth(VALUE_WIDTH);
        HBox.setHgrow(cell, Priority.SOMETIMES);
        return cell;
    }

    private static Label value() {
        Label label = Labels.text(Figures.UNKNOWN, "node-value");
        label.setMinWidth(Region.USE_PREF_SIZE);
        return label;
    }
}
