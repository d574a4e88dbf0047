package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.DataTable;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.LongNames;
import dev.stationmaster.desktop.preview.ManyStations;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Cell;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With 300 stations named like `prod.billing.approved.eu-west.v1`, every visible name is whole at 1280×720.
@IntegrationTest
class WholeNamesTest {
    private final ManyStations link = new ManyStations(300);

    @TempDir
    Path folder;

    private OffscreenConsole console;

    @BeforeEach
    void open() throws Exception {
        console = new OffscreenConsole(link, folder);
        console.act(() -> console.shell().resize(1280, 720));
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void namesAreWholeInEveryList() throws Exception {
        assertWholeIn(new Place.Stations(), "#stations-table");
        ComboBox<?> grouping = console.find("#stations-grouping");
        console.act(() -> grouping.getSelectionModel().select(3));
        assertWhole("#stations-table");

        assertWholeIn(new Place.Groups(), "#groups-table");
        assertWholeIn(new Place.DeadLetters(""), "#dead-letters-table");
        assertWholeIn(new Place.Cluster(), "#partition-grid");
        link.nodes = 5;
        console.act(console.shell()::tick);
        assertWhole("#partition-grid");

        Keyboard keyboard = new Keyboard(console);
        keyboard.shortcut(KeyCode.K);
        keyboard.type("invoice-generation warehouse.requested");
        assertWhole("#palette-list");
    }

    @Test
    void hiddenColumnsComeBackWithoutCostToTheNamesAndTheChoiceIsSaved() throws Exception {
        go(new Place.Stations());
        List<String> fitting = headings();
        assertThat(fitting)
                .contains("messages", "in / s", "out / s", "retention")
                .doesNotContain("schema");

        choose("schema");
        choose("messages");
        assertThat(headings()).contains("schema").doesNotContain("messages");
        assertWhole("#stations-table");

        console.close();
        open();
        go(new Place.Stations());
        assertThat(headings()).contains("schema").doesNotContain("messages");

        choose("Show all columns");
        assertThat(headings()).hasSize(13);
        assertWhole("#stations-table");

        choose("Show the columns that fit");
        assertThat(headings()).isEqualTo(fitting);
    }

    @Test
    void veryLongNamesHideNeitherRatesNorRetention() throws Exception {
        console.close();
        console = new OffscreenConsole(LongNames.of(new PreviewLink()), folder);
        go(new Place.Stations());

        assertThat(headings()).contains("in / s", "out / s", "retention");
    }

    private void go(Place place) throws Exception {
        console.act(() -> console.desk().navigator().go(place));
    }

    private void choose(String text) throws Exception {
        DataTable<?> table = console.find("#stations-table");
        console.act(() -> table.columnMenuItems().stream()
                .filter(item -> text.equals(item.getText()))
                .findFirst()
                .orElseThrow()
                .fire());
    }

    private List<String> headings() throws Exception {
        TableView<?> table = console.find("#stations-table");
        return Camera.onFx(() -> table.getVisibleLeafColumns().stream()
                .map(TableColumn::getText)
                .filter(text -> !text.isEmpty())
                .toList());
    }

    /// At the top, and at the end, where the names are longer.
    private void assertWholeIn(Place place, String id) throws Exception {
        go(place);
        assertWhole(id);
        TableView<?> table = console.find(id);
        console.act(() -> table.scrollTo(table.getItems().size() - 1));
        assertWhole(id);
    }

    private void assertWhole(String id) throws Exception {
        Node list = console.find(id);
        List<Text> names = Camera.onFx(() -> TextAudit.visibleNodes(list)
                .filter(node -> node instanceof Text
                        && node.getParent() instanceof Labeled label
                        && String.valueOf(label.getText()).matches(".*(prod\\.|invoice-).*"))
                .map(Text.class::cast)
                .toList());
        assertThat(names).as(id).hasSizeGreaterThan(2);
        assertThat(Camera.onFx(() -> names.stream()
                        .filter(text -> !isWhole(text))
                        .map(Text::getText)
                        .toList()))
                .as(id)
                .isEmpty();
    }

    /// Whether the text that is drawn is the label's, and lies within its cell.
    private static boolean isWhole(Text drawn) {
        Node cell = drawn;
        while (!(cell instanceof Cell)) {
            cell = cell.getParent();
        }
        Bounds text = drawn.localToScene(drawn.getLayoutBounds());
        Bounds frame = cell.localToScene(cell.getLayoutBounds());
        return drawn.getText().equals(((Labeled) drawn.getParent()).getText())
                && text.getMinX() >= frame.getMinX()
                && text.getMaxX() <= frame.getMaxX();
    }
}
