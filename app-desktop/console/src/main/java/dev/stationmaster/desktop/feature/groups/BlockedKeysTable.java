package dev.stationmaster.desktop.feature.groups;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.CellLinks;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.KeyOrderText;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.gateway.contract.BlockedKeys;
import java.time.Clock;
import java.util.List;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableView;

/// The keys of a consumer group that have a backlog, each with a link to the message that blocks it.
final class BlockedKeysTable {
    private final Desk desk;
    private final String station;
    private final TableView<BlockedKeys.Key> table = Tables.table("group-blocked-keys");

    BlockedKeysTable(Desk desk, String station, Clock clock) {
        this.desk = desk;
        this.station = station;
        var partition = Tables.<BlockedKeys.Key>text(t("group.partition"), 64, row -> String.valueOf(row.partition()));
        var since = Tables.<BlockedKeys.Key>text(
                t("group.since"), 70, row -> Figures.span(Math.max(0, clock.millis() - row.sinceMillis())), "figure");
        table.getColumns()
                .setAll(List.of(
                        Tables.text(t("order.key"), 130, row -> VisibleText.line(KeyOrderText.key(row))),
                        partition,
                        Tables.text(t("keys.backlog"), 70, row -> Figures.count(row.backlog()), "figure"),
                        Tables.column(t("keys.blocker"), 120, this::drawBlocker),
                        Tables.column(t("keys.state"), 150, this::drawState),
                        since));
        Tables.makeRoom(table, List.of(since, partition));
        table.getStyleClass().add("tight");
        table.setPlaceholder(Labels.text(t("keys.empty"), "faint"));
        CellLinks.onEnter(table, this::openTrace);
    }

    TableView<BlockedKeys.Key> node() {
        return table;
    }

    void show(List<BlockedKeys.Key> keys) {
        // Masked keys are all the same, so the key does not identify a row.
        Tables.update(table, keys, row -> row.partition() + "/" + row.sequence());
    }

    private void drawBlocker(TableCell<BlockedKeys.Key, BlockedKeys.Key> cell, BlockedKeys.Key row) {
        cell.setText(t("keys.blocker.message", Figures.count(row.sequence())));
        CellLinks.set(cell, true, this::openTrace);
    }

    private void drawState(TableCell<BlockedKeys.Key, BlockedKeys.Key> cell, BlockedKeys.Key row) {
        cell.setText(KeyOrderText.state(row));
        CellLinks.set(
                cell,
                row.state().equals(BlockedKeys.DEAD_LETTER),
                _ -> desk.navigator().go(new Place.DeadLetters(station)));
    }

    private void openTrace(BlockedKeys.Key row) {
        desk.navigator().go(new Place.Journey(station, row.partition(), row.sequence()));
    }
}
