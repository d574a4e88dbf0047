package dev.stationmaster.desktop.feature.deadletters;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.control.Glyph;
import dev.stationmaster.desktop.control.Icon;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.control.VisibleText;
import dev.stationmaster.desktop.feature.deadletters.DeadLettersModel.CauseKey;
import dev.stationmaster.desktop.feature.deadletters.DeadLettersModel.Row;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.GroupLabel;
import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.gateway.contract.DeadLettersView.Cause;
import dev.stationmaster.gateway.contract.DeadLettersView.DeadLetter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;

/// The columns of the dead-letter list. A column means the same in the row of a cause and in that of a dead letter.
final class LetterColumns {

    private static final double ROW_PADDING = 7;
    private static final double CELL_PADDING = 20;

    /// What the padding, the arrow and the swatch take of the width of a cause.
    private static final double CAUSE_INDENT = 64;

    /// Enough of a cause to distinguish it from another.
    private static final double NAME_WIDTH_MIN = 200;

    private static final int PAYLOAD_BYTES_SHOWN = 150;

    private LetterColumns() {}

    static void addTo(TableView<Row> table, DeadLettersModel model, CausesChart chart) {
        TableColumn<Row, Row> station = column(
                "dead.station",
                78,
                cause -> StationName.queueLabel(cause.station()),
                letter -> StationName.queueLabel(letter.station()),
                Tables.NAME);
        TableColumn<Row, Row> group = column(
                "dead.group",
                64,
                cause -> cause.newest() == 0 ? "" : groups(cause.groups()),
                letter -> groups(letter.groups()),
                Tables.NAME);

        TableColumn<Row, Row> last = column(
                "dead.lasttime",
                76,
                cause -> cause.lastMillis() == 0 ? Figures.UNKNOWN : Figures.time(cause.lastMillis()),
                letter -> Figures.time(letter.lastMillis()),
                "mono");
        TableColumn<Row, Row> name = Tables.column(t("dead.cause"), 420, (cell, row) -> name(model, chart, cell, row));
        name.setMinWidth(NAME_WIDTH_MIN);
        TableColumn<Row, Row> count =
                column("dead.letters", 50, cause -> Figures.count(cause.count()), _ -> "", "figure", "strong");
        table.setFixedCellSize(Region.USE_COMPUTED_SIZE);
        table.getStyleClass().add("wrapped-rows");
        table.getColumns().setAll(List.of(name, count, station, group, last));
        if (!model.station().isEmpty()) {
            table.getColumns().remove(station);
        }
        Tables.makeRoom(table, List.of(last, group));
    }

    private static TableColumn<Row, Row> column(
            String titleKey,
            double width,
            Function<Cause, String> ofCause,
            Function<DeadLetter, String> ofLetter,
            String... styles) {
        return Tables.column(
                t(titleKey),
                width,
                (cell, row) -> {
                    cell.setText(
                            switch (row) {
                                case Row.CauseRow(var cause, var _) -> ofCause.apply(cause);
                                case Row.LetterRow(var letter, var _) -> ofLetter.apply(letter);
                                case Row.QueueRow(var cause) -> ofCause.apply(QueuedLettersModel.asCause(cause));
                                case Row.MoreRow _ -> "";
                            });
                    cell.getStyleClass().remove("muted");
                    if (row instanceof Row.LetterRow) {
                        cell.getStyleClass().add("muted");
                    }
                },
                styles);
    }

    private static String groups(List<String> groups) {
        return groups.isEmpty() ? t("dead.before") : GroupLabel.ofAllConsumers(groups);
    }

    private static void name(DeadLettersModel model, CausesChart chart, TableCell<Row, Row> cell, Row row) {
        cell.setAccessibleText(null);
        switch (row) {
            case Row.CauseRow(var cause, var isOpen) -> {
                Icon arrow = new Icon(isOpen ? Glyph.CHEVRON_DOWN : Glyph.CHEVRON_RIGHT, 12, "tone-text");
                Button toggle = new Button();
                toggle.setGraphic(arrow);
                toggle.getStyleClass().setAll("status-link");
                toggle.setAccessibleText(t(isOpen ? "dead.close" : "dead.open"));
                toggle.setOnAction(event -> model.toggle(CauseKey.of(cause)));
                showCause(cell, toggle, chart, cause);
            }
            case Row.QueueRow(var cause) ->
                showCause(
                        cell, new Icon(Glyph.DEAD_LETTERS, 12, "tone-muted"), chart, QueuedLettersModel.asCause(cause));
            case Row.LetterRow(var letter, var _) -> {
                VBox name = new VBox(
                        1,
                        Labels.row(
                                8,
                                Labels.text(identity(letter), "mono"),
                                Labels.text(t("dead.from", GroupLabel.ofProducer(letter.producer())), "small", "muted"),
                                again(letter)),
                        Labels.text(payloadStart(letter), "small", "muted"));
                name.getStyleClass().add("letter-name");
                name.setAlignment(Pos.CENTER_LEFT);
                name.prefWidthProperty()
                        .bind(cell.getTableColumn().widthProperty().subtract(CELL_PADDING));
                cell.setGraphic(name);
            }
            case Row.MoreRow more ->
                cell.setGraphic(Labels.button(
                        "act-more-letters",
                        t("dead.more", Figures.count(more.more()), more.more()),
                        () -> model.more(more),
                        "link"));
        }
    }

    private static void showCause(TableCell<Row, Row> cell, Node mark, CausesChart chart, Cause cause) {
        Text text = new Text(VisibleText.line(DeadLettersModel.text(cause)));
        text.getStyleClass().addAll("wrapped-text", "medium");
        text.wrappingWidthProperty().bind(cell.getTableColumn().widthProperty().subtract(CAUSE_INDENT));
        HBox name = Labels.row(8, mark, chart.swatch(cause), text);
        name.setPadding(new Insets(ROW_PADDING, 0, ROW_PADDING, 0));
        // Fixed, or the column would be sized by a text that is itself sized by the column.
        name.setMinWidth(0);
        name.setPrefWidth(NAME_WIDTH_MIN);
        cell.setGraphic(name);
        cell.setAccessibleText(text.getText());
    }

    /// The ID that the command line uses, and where the message is stored, if it ever was.
    private static String identity(DeadLetter letter) {
        return letter.sequence() == 0
                ? "#" + letter.id()
                : t("dead.identity", String.valueOf(letter.id()), letter.partition(), Figures.count(letter.sequence()));
    }

    private static String payloadStart(DeadLetter letter) {
        byte[] payload = Base64.getDecoder().decode(letter.payload());
        int length = Math.min(payload.length, PAYLOAD_BYTES_SHOWN);
        return new String(payload, 0, length, StandardCharsets.UTF_8).replaceAll("\\s+", " ")
                + (length < letter.size() ? "…" : "");
    }

    /// Whether it was here before, or is on its way to its groups.
    private static Label again(DeadLetter letter) {
        if (letter.resent() > 0) {
            return Labels.text(t("dead.underway"), "tone-text-accent", "small");
        }
        return Labels.text(letter.lives() > 1 ? t("dead.lives", letter.lives()) : "", "tone-text-warn", "small");
    }
}
