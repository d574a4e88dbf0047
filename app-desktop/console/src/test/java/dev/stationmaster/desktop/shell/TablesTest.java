package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.stationmaster.desktop.control.DataTable;
import dev.stationmaster.desktop.control.Labels;
import dev.stationmaster.desktop.control.Tables;
import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TextField;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What every table can do, and what the palette finds.
@IntegrationTest
class TablesTest {
    private record Row(String name, long count) {}

    private static final String LONG_NAME = "invoice-generation-service-production";

    @TempDir
    Path folder;

    private OffscreenConsole console;
    private DataTable<Row> table;
    private StackPane frame;

    @BeforeEach
    void open() throws Exception {
        console = new OffscreenConsole(new PreviewLink(), folder);
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void columnsFollowTheirContentUntilTheUserResizesThem() throws Exception {
        show(500, new Row(LONG_NAME, 7));
        assertThat(truncated())
                .as("although the name needs more than its preferred width")
                .isEmpty();
        assertThat(width(0) + width(1)).isCloseTo(500, within(2.0));

        console.act(() -> {
            frame.resize(300, 200);
            table.getItems().add(new Row("audit", 1_234_567_890_123L));
        });
        assertThat(truncated()).containsExactly(LONG_NAME);

        console.act(() -> table.resizeColumn(table.getColumns().getLast(), -100));
        assertThat(truncated()).as("a figure stays whole").containsExactly(LONG_NAME);

        double automatic = width(0);
        console.act(() -> table.resizeColumn(table.getColumns().getFirst(), 200));
        console.act(() -> table.getItems().add(new Row(LONG_NAME + "-2", 1)));
        assertThat(width(0)).isEqualTo(automatic + 200);

        console.act(() -> choose("table-reset-widths"));
        assertThat(width(0)).isEqualTo(automatic);
    }

    @Test
    void rowsAreCopiedAndSavedAsCsv() throws Exception {
        show(300, new Row("a, \"b\"", 12_401), new Row("=SUM(A1)", -3));
        String csv = "name,count\r\n\"a, \"\"b\"\"\",12401\r\n'=SUM(A1),-3\r\n";
        console.act(() -> table.getColumns().getLast().setVisible(false));
        assertThat(copied(() -> choose("table-copy"))).isEqualTo(csv);
        assertThat(copied(() -> {
                    table.getSelectionModel().select(1);
                    table.fireEvent(shortcut(KeyCode.C));
                }))
                .isEqualTo("name,count\r\n'=SUM(A1),-3\r\n");

        console.act(() -> {
            new TableExport(console.desk(), name -> Optional.of(folder.resolve(name))).install(frame);
            choose("table-save");
        });
        assertThat(folder.resolve("groups.csv")).hasContent(csv);
    }

    @Test
    void thePaletteOpensAGroupAndCopiesItsTable() throws Exception {
        console.act(() -> console.shell().fireEvent(shortcut(KeyCode.K)));
        console.act(() -> run("billing"));
        assertThat(console.desk().navigator().place()).isEqualTo(new Place.Group("orders", "billing"));

        console.act(() -> console.shell().fireEvent(shortcut(KeyCode.K)));
        assertThat(copied(() -> run("copy csv partitions")))
                .startsWith("partition,")
                .contains(",12401,");
    }

    private void run(String typed) {
        TextField field = (TextField) console.shell().lookup("#palette-field");
        field.setText(typed);
        field.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.ENTER, false, false, false, false));
    }

    private static KeyEvent shortcut(KeyCode code) {
        boolean isMac = System.getProperty("os.name").startsWith("Mac");
        return new KeyEvent(KeyEvent.KEY_PRESSED, "", "", code, false, !isMac, false, isMac);
    }

    private static String copied(Runnable action) throws Exception {
        return Camera.onFx(() -> {
            action.run();
            return Clipboard.getSystemClipboard().getString();
        });
    }

    private void show(double width, Row... rows) throws Exception {
        console.act(() -> {
            table = (DataTable<Row>) Tables.<Row>table("groups-table");
            TableColumn<Row, Row> name =
                    Tables.column("name", 60, (cell, row) -> cell.setGraphic(Labels.row(0, Labels.text(row.name()))));
            table.getColumns()
                    .setAll(List.of(name, Tables.text("count", 60, row -> Figures.count(row.count()), "figure")));
            table.getItems().setAll(rows);
            frame = new StackPane(table);
            frame.setManaged(false);
            frame.resize(width, 200);
            console.shell().getChildren().add(frame);
        });
    }

    private void choose(String id) {
        table.menuItems().stream()
                .filter(item -> item.getId().equals(id))
                .findFirst()
                .orElseThrow()
                .fire();
    }

    private double width(int column) throws Exception {
        return Camera.onFx(table.getColumns().get(column)::getWidth);
    }

    private List<String> truncated() throws Exception {
        return Camera.onFx(() -> TextAudit.visibleNodes(table)
                .filter(node -> node instanceof Labeled label && label.isTextTruncated())
                .map(node -> ((Labeled) node).getText())
                .toList());
    }
}
