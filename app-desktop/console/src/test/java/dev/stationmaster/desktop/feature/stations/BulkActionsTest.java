package dev.stationmaster.desktop.feature.stations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.ManyStations;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Several stations are selected and changed with the keyboard, in the smallest window.
@IntegrationTest
class BulkActionsTest {
    private static final String FAILING = "prod.checkout.approved.ap-south.v1";

    /// Five domains with two stations each.
    private final ManyStations link = new ManyStations(10) {
        @Override
        public void removeStation(String name) {
            if (name.equals(FAILING)) {
                throw LinkException.refused("SM-PARTITION-UNAVAILABLE", "partition 1 has no leader");
            }
            super.removeStation(name);
        }
    };

    private OffscreenConsole console;
    private Keyboard keyboard;

    @BeforeEach
    void open(@TempDir Path folder) throws Exception {
        console = new OffscreenConsole(link, folder);
        keyboard = new Keyboard(console);
        console.act(() -> {
            console.shell().resize(960, 470);
            console.desk().notices().node().setVisible(false);
            console.desk().navigator().go(new Place.Stations());
        });
    }

    @AfterEach
    void close() {
        console.close();
    }

    @Test
    void theSelectionSurvivesARefreshButNeverIncludesHiddenRows() throws Exception {
        selectAll();
        String before = texts("#stations-table").toString();
        console.act(console.shell()::tick);
        assertThat(texts("#stations-table").toString()).as("the figures").isNotEqualTo(before);
        assertThat(texts("#stations-selected")).containsExactly("10 selected");

        filter("approved");
        keyboard.press(KeyCode.ESCAPE);
        assertThat(texts("#stations-selected")).containsExactly("5 selected");

        ComboBox<StationGrouping> grouping = console.find("#stations-grouping");
        console.act(() -> grouping.setValue(StationGrouping.PREFIX_2));
        keyboard.tabTo("stations-table");
        keyboard.press(KeyCode.HOME);
        keyboard.press(KeyCode.SPACE);
        assertThat(texts("#stations-selected")).containsExactly("2 selected");
        keyboard.shortcut(KeyCode.D);
        keyboard.press(KeyCode.LEFT);
        assertThat(texts("#stations-selected")).containsExactly("");
        keyboard.press(KeyCode.HOME);
        assertThat(texts("#stations-table")).contains("Favorites");
        keyboard.press(KeyCode.LEFT);

        selectAll();
        keyboard.activate("act-station-purge");
        confirm("8 stations");
        assertThat(calls("purge ")).hasSize(8).noneMatch(call -> call.contains("billing"));
    }

    @Test
    void aDeletionNamesTheLossAndReportsEachStation() throws Exception {
        console.act(() -> console.desk().dialogs().setRemoteHost("prod.example"));
        filter("approved");
        selectAll();
        keyboard.press(KeyCode.DELETE);
        assertThat(texts("#dialog-consequence").getFirst())
                .contains(Figures.count(5 * 6028) + " stored messages", "5 consumer groups", Figures.count(5 * 974));
        assertThat(texts("#bulk-loss")).contains(link.names.getFirst());
        assertReadable();
        keyboard.type("5 stations");
        assertThat(console.<Node>find("#dialog-act").isDisabled()).isTrue();

        confirm("prod.example/5 stations");
        assertThat(calls("remove ")).hasSize(4);
        assertThat(texts(".dialog-title")).containsExactly("Deleted 4 of 5 stations");
        TableView<StationBatchModel.Outcome<?>> report = console.find("#bulk-report");
        assertThat(report.getItems()).hasSize(5);
        assertThat(report.getItems().getFirst().error()).isEqualTo("partition 1 has no leader");
        assertReadable();
        assertThat(copiedCommand()).isEqualTo("stationmaster station rm " + FAILING + " --yes");
    }

    @Test
    void anEditSendsOnlyWhatIsCheckedAndAsksBeforeItDeletes() throws Exception {
        filter("billing");
        selectAll();
        keyboard.activate("act-station-edit");
        assertThat(console.<Node>find("#dialog-act").isDisabled()).isTrue();
        assertReadable();
        keyboard.activate("bulk-sets-retention");
        keyboard.tabTo("bulk-retention-value");
        keyboard.type("2");
        keyboard.activate("dialog-act");
        assertThat(calls("change ")).isEmpty();
        assertThat(copiedCommand())
                .isEqualTo("stationmaster station edit " + String.join(" ", link.names.subList(0, 2))
                        + " --retention=age=2d --yes");
        link.changes.clear();
        confirm("2 stations");
        StationChange retention =
                new StationChange("message_age_sec", 172_800L, null, null, null, null, null, null, null);
        assertThat(link.changes).containsExactly(retention, retention);

        link.changes.clear();
        keyboard.activate("act-stations-tag");
        keyboard.type("x".repeat(21));
        assertThat(texts("#change-problem").getFirst()).endsWith("has 21 characters; the limit is 20.");
        keyboard.type("Team-A");
        keyboard.activate("dialog-act");
        StationChange tag = new StationChange(null, null, null, null, null, null, List.of("team-a"), null, null);
        assertThat(link.changes).containsExactly(tag, tag);
        assertThat(Camera.onFx(console.desk().dialogs()::open)).isFalse();
    }

    private void filter(String text) throws Exception {
        keyboard.shortcut(KeyCode.F);
        keyboard.type(text);
    }

    private void selectAll() throws Exception {
        keyboard.tabTo("stations-table");
        keyboard.shortcut(KeyCode.A);
    }

    private void confirm(String typed) throws Exception {
        keyboard.tabTo("dialog-typed");
        keyboard.type(typed);
        keyboard.activate("dialog-act");
    }

    private String copiedCommand() throws Exception {
        keyboard.activate("bulk-copy");
        return Camera.onFx(() -> Clipboard.getSystemClipboard().getString());
    }

    private void assertReadable() throws Exception {
        assertThat(Camera.onFx(() -> TextAudit.faults(
                        console.shell(), console.desk().dialogs().node())))
                .isEmpty();
    }

    private List<String> calls(String prefix) {
        return link.calls.stream().filter(call -> call.startsWith(prefix)).toList();
    }

    private List<String> texts(String selector) throws Exception {
        Node root = console.find(selector);
        return Camera.onFx(() -> TextAudit.visibleNodes(root)
                .filter(Labeled.class::isInstance)
                .map(node -> ((Labeled) node).getText())
                .toList());
    }
}
