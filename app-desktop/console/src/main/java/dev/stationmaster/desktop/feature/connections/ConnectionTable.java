package dev.stationmaster.desktop.feature.connections;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.ClientText;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.ConnectionsView.Row;
import dev.stationmaster.gateway.contract.ConnectionsView.Traffic;
import java.util.List;
import java.util.function.Function;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

/// Connections, one line each.
final class ConnectionTable {
    private ConnectionTable() {}

    static TableView<Row> create() {
        TableView<Row> table = Tables.table("client-connections");
        var name = Tables.column(t("connections.column.name"), 190, ConnectionTable::drawName, "strong");
        var protocol = Tables.text(t("connections.column.protocol"), 90, ConnectionTable::protocol);
        var node = figure("node", 50, row -> Integer.toString(row.node()));
        var sdk = Tables.text(t("connections.column.sdk"), 110, ConnectionTable::sdk);
        var since = figure("since", 80, row -> Figures.time(row.sinceMillis()));
        var inBytes = rate("in-bytes", 80, rates -> Figures.bytes(Math.round(rates.inBytes())));
        var outBytes = rate("out-bytes", 80, rates -> Figures.bytes(Math.round(rates.outBytes())));
        var subscriptions = figure("subscriptions", 50, row -> Figures.count(row.subscriptions()));
        table.getColumns()
                .setAll(List.of(
                        name,
                        Tables.column(t("connections.column.user"), 110, ConnectionTable::drawUser),
                        protocol,
                        sdk,
                        Tables.text(t("connections.column.address"), 150, Row::address, "mono"),
                        node,
                        since,
                        rate("in", 66, rates -> Figures.rate(rates.inMessages())),
                        rate("out", 66, rates -> Figures.rate(rates.outMessages())),
                        inBytes,
                        outBytes,
                        subscriptions,
                        figure("pending", 70, row -> Figures.bytes(row.pendingBytes()))));
        Tables.makeRoom(table, List.of(subscriptions, since, inBytes, outBytes, sdk, node, protocol));
        table.getStyleClass().add("tight");
        return table;
    }

    /// With its version for MQTT, AMQP and gRPC, whose clients report no SDK.
    private static String protocol(Row row) {
        String version = isNats(row) ? "" : row.sdk().replaceFirst("^\\S*", "");
        return row.protocol().isEmpty() ? Figures.UNKNOWN : ClientText.of(row.protocol()) + version;
    }

    private static String sdk(Row row) {
        return isNats(row) ? row.sdk() : "";
    }

    private static boolean isNats(Row row) {
        return ClientProtocol.of(row.protocol()).isEmpty();
    }

    private static void drawName(TableCell<Row, Row> cell, Row row) {
        if (row.label().isEmpty()) {
            cell.setGraphic(
                    Labels.text(t(row.name().isEmpty() ? "connections.unnamed" : "connections.unnamed.sdk"), "faint"));
        } else {
            cell.setText(row.label());
        }
    }

    private static void drawUser(TableCell<Row, Row> cell, Row row) {
        if (row.internal() || row.user().isEmpty()) {
            cell.setGraphic(Labels.pill(t(row.internal() ? "connections.internal" : "connections.anonymous"), "plain"));
        } else if (row.vhost().isEmpty() || row.vhost().equals("/")) {
            cell.setText(row.user());
        } else {
            cell.setText(t("connections.user.vhost", row.user(), row.vhost()));
        }
    }

    private static TableColumn<Row, Row> rate(String key, double width, Function<Traffic, String> text) {
        return figure(key, width, row -> row.rates() == null ? Figures.UNKNOWN : text.apply(row.rates()));
    }

    private static TableColumn<Row, Row> figure(String key, double width, Function<Row, String> text) {
        return Tables.text(t("connections.column." + key), width, text, "figure");
    }
}
