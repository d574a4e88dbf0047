package dev.stationmaster.desktop.feature.logs;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.logs.LogLevel;
import dev.stationmaster.desktop.logs.LogRecord;
import dev.stationmaster.desktop.theme.Palette;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.layout.Region;
import org.jspecify.annotations.Nullable;

/// Log records, one line each.
final class LogTable {
    private static final double ROW_HEIGHT = 27;
    private static final int MESSAGE_LENGTH_MAX = 400;
    private static final int COLORS = 5;
    private static final PseudoClass WARN = PseudoClass.getPseudoClass("warn");
    private static final PseudoClass ERROR = PseudoClass.getPseudoClass("error");

    private LogTable() {}

    static TableView<LogRecord> create() {
        TableView<LogRecord> table = Tables.table("logs-table");
        table.setFixedCellSize(ROW_HEIGHT);
        table.getStyleClass().addAll("tight", "log-table");
        table.getColumns()
                .setAll(List.of(
                        Tables.text(
                                t("logs.column.time"),
                                105,
                                record -> Figures.timeMillis(record.atMillis()),
                                "mono",
                                "muted"),
                        Tables.column(t("logs.column.process"), 100, LogTable::drawProcess),
                        Tables.column(t("logs.column.message"), 900, LogTable::drawMessage, "mono")));
        table.getColumns().get(1).setMinWidth(100);
        table.setRowFactory(_ -> new TableRow<>() {
            @Override
            protected void updateItem(@Nullable LogRecord record, boolean empty) {
                super.updateItem(record, empty);
                pseudoClassStateChanged(WARN, record != null && record.level() == LogLevel.WARN);
                pseudoClassStateChanged(ERROR, record != null && record.level() == LogLevel.ERROR);
            }
        });
        return table;
    }

    private static void drawProcess(TableCell<LogRecord, LogRecord> cell, LogRecord record) {
        Region mark = new Region();
        mark.getStyleClass().add("log-process");
        String color = switch (record.process()) {
            case "supervisor" -> "text";
            case "postgres" -> "faint";
            case "gateway" -> "accent";
            default -> Palette.groupToken(Math.floorMod(record.process().hashCode(), COLORS));
        };
        mark.setStyle("-fx-background-color: -sm-" + color + ";");
        cell.setGraphic(mark);
        cell.setText(LogFilterBar.label(record.process()));
    }

    private static void drawMessage(TableCell<LogRecord, LogRecord> cell, LogRecord record) {
        String message = record.message();
        cell.setText(message.length() > MESSAGE_LENGTH_MAX ? message.substring(0, MESSAGE_LENGTH_MAX) + "…" : message);
        cell.setAccessibleText(t("logs.row", record.level().name(), cell.getText()));
        if (record.level() == LogLevel.ERROR) {
            cell.setGraphic(new Icon(Glyph.CROSS, 11, "tone-bad"));
        } else if (record.level() == LogLevel.WARN) {
            cell.setGraphic(new Icon(Glyph.TRIANGLE, 11, "tone-warn"));
        }
    }
}
