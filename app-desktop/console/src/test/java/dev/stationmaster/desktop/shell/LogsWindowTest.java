package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.doctor.Check;
import dev.stationmaster.desktop.doctor.DiagnosticsBundle;
import dev.stationmaster.desktop.logs.LogLevel;
import dev.stationmaster.desktop.logs.LogRecord;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.preview.PreviewTroubleshooting;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javafx.scene.Node;
import javafx.scene.control.TableView;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Drives the logs screen with key events alone.
@IntegrationTest
class LogsWindowTest {
    private final PreviewLink link = new PreviewLink();
    private OffscreenConsole console;
    private Keyboard keyboard;

    @Test
    void logsDoctorAndDiagnosticsWorkByKeyboard(@TempDir Path folder) throws Exception {
        try (OffscreenConsole opened = new OffscreenConsole(link, folder)) {
            console = opened;
            keyboard = new Keyboard(console);
            keyboard.activate("nav-cluster");
            console.act(console.shell()::tick);
            press("logs-of-event", KeyCode.SPACE);
            assertThat(((Place.Logs) console.desk().navigator().place()).atMillis())
                    .isPositive();
            console.act(console.desk().navigator()::back);
            press("logs-of-node-2", KeyCode.SPACE);
            assertThat(processes()).containsExactly("node-2");

            press("logs-process", KeyCode.UP);
            press("logs-level", KeyCode.DOWN);
            assertThat(processes()).containsExactly("node-1", "gateway");

            selectingARecordPausesAndShowsItsStackTrace();
            aRemedyIsAppliedAndCheckedAgain();
            theChecksAreRepeatedWhenTheNodesChange();
            diagnosticsAreListedBeforeTheyAreSaved(folder.resolve("bundle.zip"));
        }
    }

    private void selectingARecordPausesAndShowsItsStackTrace() throws Exception {
        press("logs-table", KeyCode.END);
        assertThat(console.<TextArea>find("#logs-details").getText()).contains("B.java:1");
        link.troubleshooting.records.add(PreviewTroubleshooting.record(0, "node-3", LogLevel.WARN, "Node - new"));
        console.act(console.shell()::tick);
        assertThat(processes()).hasSize(2);

        press("logs-table", KeyCode.SPACE);
        assertThat(processes()).endsWith("node-3");
    }

    private void aRemedyIsAppliedAndCheckedAgain() throws Exception {
        press("act-doctor-fix", KeyCode.SPACE);

        assertThat(link.troubleshooting.fixed).containsExactly(Check.NODES);
        assertThat(console.<Node>find("#finding-nodes").getStyleClass()).contains("doctor-ok");
    }

    private void theChecksAreRepeatedWhenTheNodesChange() throws Exception {
        link.troubleshooting.fixed.clear();
        console.act(console.shell()::tick);
        assertThat(console.<Node>find("#finding-nodes").getStyleClass()).contains("doctor-ok");

        link.nodes = 5;
        console.act(console.shell()::tick);

        assertThat(console.<Node>find("#finding-nodes").getStyleClass()).contains("doctor-failed");
    }

    private void diagnosticsAreListedBeforeTheyAreSaved(Path zip) throws Exception {
        press("doctor-diagnostics", KeyCode.SPACE);
        List<String> listed = console.<TableView<DiagnosticsBundle.Entry>>find("#diagnostics-table").getItems().stream()
                .map(DiagnosticsBundle.Entry::name)
                .toList();

        keyboard.type(zip.toString());
        keyboard.press(KeyCode.ENTER);

        try (ZipFile saved = new ZipFile(zip.toFile())) {
            assertThat(saved.stream().map(ZipEntry::getName).toList())
                    .contains("logs/node-2.log")
                    .isEqualTo(listed);
        }
    }

    private List<String> processes() throws Exception {
        return console.<TableView<LogRecord>>find("#logs-table").getItems().stream()
                .map(LogRecord::process)
                .toList();
    }

    private void press(String id, KeyCode key) throws Exception {
        keyboard.tabTo(id);
        keyboard.press(key);
    }
}
