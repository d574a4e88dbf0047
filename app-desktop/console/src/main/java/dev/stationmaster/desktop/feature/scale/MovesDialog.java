package dev.stationmaster.desktop.feature.scale;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.engine.contract.StreamMove;
import java.util.List;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.control.Button;
import javafx.scene.control.TableView;
import javafx.scene.layout.VBox;

/// Dialogs that list moves: those in progress, or those that rebalancing would start.
final class MovesDialog {
    private static final double WIDTH = 720;
    private static final int ROWS_MAX = 6;

    private MovesDialog() {}

    static void showProgress(Desk desk, ObservableList<StreamMove> moves) {
        TableView<StreamMove> table = table(moves);
        table.getColumns()
                .add(Tables.text(t("scale.column.copied"), 90, move -> Figures.bytes(move.bytesCopied()), "figure"));
        table.getColumns().add(Tables.text(t("scale.column.state"), 200, MovesDialog::state));
        table.setPrefSize(WIDTH, tableHeight(ROWS_MAX));
        Button close = Labels.button("dialog-cancel", t("scale.close"), desk.dialogs()::close);
        desk.dialogs().show(t("scale.moves.title"), table, close, close);
    }

    static void showRebalance(Desk desk, ScaleModel model) {
        model.rebalance(
                true,
                planned -> {
                    if (planned.isEmpty()) {
                        desk.notices().done(t("scale.balanced"));
                    } else {
                        confirmRebalance(desk, model, planned);
                    }
                },
                desk.notices()::failed);
    }

    private static void confirmRebalance(Desk desk, ScaleModel model, List<StreamMove> planned) {
        TableView<StreamMove> table = table(FXCollections.observableArrayList(planned));
        table.setPrefSize(ScaleDialog.WIDTH, tableHeight(planned.size()));
        VBox body = new VBox(12, Labels.paragraph(t("scale.rebalance.text", planned.size())), table);
        body.setPrefWidth(ScaleDialog.WIDTH);
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        Runnable rebalance = () -> {
            desk.dialogs().close();
            model.rebalance(
                    false, moves -> desk.notices().done(t("scale.moving", moves.size())), desk.notices()::failed);
        };
        Runnable confirm = () -> desk.dialogs()
                .confirmHostIfRemote(
                        t("scale.rebalance.title"),
                        t("scale.rebalance.text", planned.size()),
                        t("scale.rebalance.act"),
                        rebalance);
        Button act = Labels.button("dialog-act", t("scale.rebalance.act"), confirm, "main");
        desk.dialogs().show(t("scale.rebalance.title"), body, cancel, cancel, act);
    }

    private static TableView<StreamMove> table(ObservableList<StreamMove> moves) {
        TableView<StreamMove> table = Tables.table("moves");
        table.getColumns().add(Tables.text(t("scale.column.partition"), 180, MovesDialog::name, Tables.NAME));
        table.getColumns().add(Tables.text(t("scale.column.from"), 80, StreamMove::from));
        table.getColumns().add(Tables.text(t("scale.column.to"), 80, StreamMove::to));
        table.getColumns().add(Tables.text(t("scale.column.size"), 90, move -> size(move.bytesTotal()), "figure"));
        table.setItems(moves);
        table.setPlaceholder(Labels.text(t("scale.moves.none"), "faint"));
        return table;
    }

    /// The heading and the rows; further rows scroll.
    static double tableHeight(int rows) {
        return (Math.min(rows, ROWS_MAX) + 1) * Tables.ROW;
    }

    static String size(long bytes) {
        return bytes < 0 ? Figures.UNKNOWN : Figures.bytes(bytes);
    }

    static String name(StreamMove move) {
        return move.station().isEmpty()
                ? move.stream()
                : StationName.queueLabel(move.station()) + " / " + move.partition();
    }

    private static String state(StreamMove move) {
        if (!move.problem().isEmpty()) {
            return move.problem();
        }
        return switch (move.state()) {
            case StreamMove.WAITING -> t("scale.state.waiting");
            case StreamMove.COPYING -> t("scale.state.copying");
            case StreamMove.FINISHING -> t("scale.state.finishing");
            default -> move.state();
        };
    }
}
