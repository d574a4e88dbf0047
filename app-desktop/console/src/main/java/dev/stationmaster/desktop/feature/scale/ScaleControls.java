package dev.stationmaster.desktop.feature.scale;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.action.Action;
import dev.stationmaster.desktop.action.Deed;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Meter;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.live.LiveModel;
import dev.stationmaster.desktop.shell.ClusterPageExtension;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.engine.contract.StreamMove;
import dev.stationmaster.gateway.contract.ScaleProgress;
import dev.stationmaster.gateway.contract.ScaleView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/// What scaling adds to the cluster page: its commands, and a strip with the progress.
public final class ScaleControls implements ClusterPageExtension {
    private static final double METER_WIDTH = 120;

    private final Desk desk;
    private final ScaleModel model;
    private final ObservableList<StreamMove> moves = FXCollections.observableArrayList();
    private final Label text = Labels.paragraph("");
    private final Meter meter = new Meter();
    private final Button showMoves;
    private final HBox strip;

    public ScaleControls(Desk desk, Lifetime life, ScaleModel model) {
        this.desk = desk;
        this.model = model;
        showMoves = Labels.button("scale-moves", t("scale.moves.show"), () -> MovesDialog.showProgress(desk, moves));
        showMoves.setMinWidth(Region.USE_PREF_SIZE);
        showMoves.managedProperty().bind(showMoves.visibleProperty());
        meter.setMinWidth(METER_WIDTH);
        text.setId("scale-progress");
        text.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(text, Priority.ALWAYS);
        strip = Labels.row(12, text, meter, showMoves);
        strip.setId("scale-strip");
        strip.getStyleClass().addAll("strip", "strip-accent");
        strip.setVisible(false);
        strip.managedProperty().bind(strip.visibleProperty());
        life.follow(model.stateProperty(), state -> state.best().ifPresent(this::show));
    }

    @Override
    public List<Deed> commands() {
        Optional<ScaleView> cluster = model.state().best().map(ScaleModel.Status::cluster);
        int nodes = cluster.map(ScaleView::nodes).orElse(0);
        String refusal = cluster.map(ScaleControls::refusal).orElseGet(() -> t("scale.unknown"));
        return List.of(
                Deed.of(
                                Action.CLUSTER_SCALE,
                                List.of("--nodes=" + ScaleDialog.suggested(nodes)),
                                () -> new ScaleDialog(desk, desk.dialogs().nextLifetime(), model, nodes).show())
                        .unless(refusal),
                Deed.of(Action.CLUSTER_REBALANCE, List.of(), () -> MovesDialog.showRebalance(desk, model)));
    }

    /// Opens the dialog for the present number of nodes, which only raises single replicas to three.
    public Deed raiseReplicas() {
        Optional<ScaleView> cluster = model.state().best().map(ScaleModel.Status::cluster);
        int nodes = cluster.map(ScaleView::nodes).orElse(0);
        return Deed.of(
                        Action.CLUSTER_SCALE,
                        List.of("--nodes=" + nodes, "--raise-replicas"),
                        () -> new ScaleDialog(desk, desk.dialogs().nextLifetime(), model, nodes).showForCurrentSize())
                .unless(cluster.map(ScaleControls::refusal).orElseGet(() -> t("scale.unknown")));
    }

    @Override
    public List<Node> strips() {
        return List.of(strip);
    }

    @Override
    public List<LiveModel<?>> live() {
        return List.of(model);
    }

    private static String refusal(ScaleView cluster) {
        if (cluster.nodes() == 0) {
            return t("scale.unsupported");
        }
        return cluster.scaling() == null ? "" : t("scale.busy");
    }

    private void show(ScaleModel.Status status) {
        List<StreamMove> current = new ArrayList<>();
        for (StreamMove move : Objects.requireNonNullElse(status.moves(), moves)) {
            if (!move.state().equals(StreamMove.FAILED)) {
                current.add(move);
            } else if (moves.stream().anyMatch(shown -> shown.stream().equals(move.stream()))) {
                desk.notices().warn(t("scale.move.failed", MovesDialog.name(move), move.problem()));
            }
        }
        if (!current.equals(moves)) {
            moves.setAll(current);
        }
        ScaleProgress scaling = status.cluster().scaling();
        strip.setVisible(scaling != null || !moves.isEmpty());
        showMoves.setVisible(!moves.isEmpty());
        boolean hasSteps = scaling != null && scaling.steps() > 0;
        meter.set(scaling != null && hasSteps ? (scaling.step() - 1.0) / scaling.steps() : copiedFraction());
        if (scaling == null) {
            text.setText(t("scale.moving", moves.size()));
        } else if (hasSteps) {
            text.setText(t(
                    "scale.progress.step",
                    scaling.from(),
                    scaling.to(),
                    StationName.inText(scaling.detail()),
                    scaling.step(),
                    scaling.steps()));
        } else {
            text.setText(t("scale.progress", scaling.from(), scaling.to(), StationName.inText(scaling.detail())));
        }
    }

    private double copiedFraction() {
        double total =
                moves.stream().mapToLong(move -> Math.max(0, move.bytesTotal())).sum();
        return moves.stream().mapToLong(StreamMove::bytesCopied).sum() / total;
    }
}
