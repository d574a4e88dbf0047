package dev.stationmaster.desktop.feature.stations;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Card;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.WrappedColumn;
import dev.stationmaster.desktop.feature.stations.StationBatchModel.Outcome;
import dev.stationmaster.desktop.feature.stations.StationBatchModel.Status;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.LossText;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.MessageLoss;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TableView;
import javafx.scene.layout.VBox;

/// The dialogs of an action on several stations: its progress, its confirmation and its report.
final class BulkDialogs {
    private static final double WIDTH = 720;
    private static final double TABLE_HEIGHT = 190;

    private final Desk desk;

    BulkDialogs(Desk desk) {
        this.desk = desk;
    }

    /// Runs a batch behind a progress dialog. Closing the dialog cancels the batch.
    <R> void run(String title, StationBatchModel<R> batch, Consumer<List<Outcome<R>>> onEnd) {
        ProgressBar bar = new ProgressBar();
        bar.setMaxWidth(Double.MAX_VALUE);
        Label count = Labels.text("", "muted");
        count.setId("bulk-progress");
        VBox body = new VBox(10, bar, count);
        Button cancel = Labels.button("dialog-cancel", t("cancel"), desk.dialogs()::close);
        Lifetime life = desk.dialogs().nextLifetime();
        desk.dialogs().show(title, body, cancel, cancel);
        life.follow(batch.completedProperty(), completed -> {
            bar.setProgress(completed.doubleValue() / batch.size());
            count.setText(t("bulk.progress", completed, batch.size()));
        });
        life.onEnd(batch::cancel);
        batch.start(title, outcomes -> {
            if (!batch.isCanceled()) {
                desk.dialogs().close();
            }
            onEnd.accept(outcomes);
        });
    }

    /// Lists what each station loses. The number of stations has to be typed.
    void confirm(String title, String consequence, BulkLoss loss, String command, String verb, Runnable action) {
        Label summary = Labels.paragraph(String.join(" ", loss.summary()), "strong");
        summary.setId("dialog-consequence");
        TableView<Outcome<MessageLoss>> table = table("bulk-loss", loss.previews());
        table.getColumns().add(Tables.text(t("bulk.column.deleted"), 90, BulkDialogs::deleted, "figure"));
        WrappedColumn.addTo(table, t("bulk.column.affected"), 320, BulkDialogs::affected, _ -> null);
        VBox body = new VBox(
                10,
                summary,
                new Card().with(table),
                Labels.row(10, Labels.paragraph(consequence, "muted"), Labels.spring(), copyButton(command, "link")));
        body.setPrefWidth(WIDTH);
        String typed = t("bulk.typed", String.valueOf(loss.previews().size()));
        desk.dialogs().confirmTyped(title, body, typed, verb, action);
    }

    /// @param command does the same to the stations that are not done
    <R> void report(String title, List<Outcome<R>> outcomes, String command) {
        TableView<Outcome<R>> table = table(
                "bulk-report",
                outcomes.stream().sorted(Comparator.comparing(Outcome::status)).toList());
        WrappedColumn.addTo(
                table,
                t("bulk.column.result"),
                400,
                outcome -> t("bulk.status." + outcome.status(), outcome.error()),
                _ -> null);
        VBox body = new VBox(10, new Card().with(table), Labels.paragraph(t("bulk.report.hint"), "muted"));
        body.setPrefWidth(WIDTH);
        Button close = Labels.button("dialog-cancel", t("close"), desk.dialogs()::close);
        desk.dialogs().show(title, body, close, copyButton(command), close);
    }

    private Button copyButton(String command, String... styles) {
        return Labels.button("bulk-copy", t("action.copy"), () -> desk.actions().copy(command), styles);
    }

    private static <R> TableView<Outcome<R>> table(String id, List<Outcome<R>> rows) {
        TableView<Outcome<R>> table = Tables.table(id);
        table.getColumns()
                .add(Tables.text(t("stations.name"), 200, row -> StationName.of(row.station()), "strong", Tables.NAME));
        table.getItems().setAll(rows);
        table.setPrefHeight(TABLE_HEIGHT);
        return table;
    }

    private static String deleted(Outcome<MessageLoss> preview) {
        MessageLoss loss = preview.value();
        return loss == null ? Figures.UNKNOWN : (loss.isExact() ? "" : "≈ ") + Figures.count(loss.deleted());
    }

    private static String affected(Outcome<MessageLoss> preview) {
        MessageLoss loss = preview.value();
        if (loss != null) {
            return String.join(" ", LossText.details(loss));
        }
        return preview.status() == Status.NOT_STARTED ? t("bulk.loss.unchecked") : t("loss.unknown", preview.error());
    }
}
