package dev.stationmaster.desktop.feature.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preview.PreviewBackups;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.gateway.contract.RestoreOptions;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class BackupDialogsTest {

    private OffscreenConsole console;
    private Keyboard keyboard;

    @Test
    void aBackupIsSavedVerifiedAndRestoredByKeyboardWithoutTruncatedText(@TempDir Path folder) throws Exception {
        PreviewLink link = new PreviewLink();
        Path file = Files.writeString(folder.resolve("a.smbackup"), "something else");
        try (OffscreenConsole opened = new OffscreenConsole(link, folder)) {
            console = opened;
            keyboard = new Keyboard(console);
            console.act(() -> console.shell().resize(1024, 700));

            open("Restore a backup", file);
            keyboard.press(KeyCode.ENTER);
            assertThat(console.<Label>find("#backup-problem").getText()).contains("not a Stationmaster backup");

            open("Back up", file);
            press();
            assertThat(file).as("until the overwrite is confirmed").hasContent("something else");
            press();
            assertThat(file).hasSameBinaryContentAs(PreviewBackups.FIXTURE);

            open("Restore a backup", file);
            press();
            assertThat(console.<Node>find("#restore-preview")).isNotNull();
            assertThat(link.backups.restored).isEmpty();
            press();
            assertThat(link.backups.restored).containsExactly(file);
        }
    }

    @Test
    void aNewNameNeedsOneStationAndReachesTheRestore(@TempDir Path folder) throws Exception {
        PreviewLink link = new PreviewLink();
        try (OffscreenConsole opened = new OffscreenConsole(link, folder)) {
            console = opened;
            keyboard = new Keyboard(console);
            open("Restore a backup", Files.copy(PreviewBackups.FIXTURE, folder.resolve("a.smbackup")));
            TextField name = console.find("#restore-name");
            TextField stations = console.find("#backup-stations");
            ComboBox<Integer> days = console.find("#restore-retention");
            console.act(() -> {
                name.setText("copy");
                days.setValue(7);
            });
            press();
            assertThat(console.<Label>find("#backup-problem").getText()).contains("exactly one selected station");

            console.act(() -> stations.setText("backup-orders"));
            press();
            press();
            assertThat(link.backups.lastOptions)
                    .isEqualTo(new RestoreOptions(List.of("backup-orders"), 0, "copy", 604_800, Set.of()));
        }
    }

    @Test
    void inAClusterThatIsInUseOnlyTheDeletedStationIsRestored(@TempDir Path folder) throws Exception {
        PreviewLink link = new PreviewLink();
        try (OffscreenConsole opened = new OffscreenConsole(link, folder)) {
            console = opened;
            keyboard = new Keyboard(console);
            link.backups.exists = _ -> true;
            open("Restore a backup", Files.copy(PreviewBackups.FIXTURE, folder.resolve("a.smbackup")));
            press();
            assertThat(console.<Label>find("#backup-problem").getText())
                    .contains("give it a new name")
                    .doesNotContainIgnoringCase("delete");

            link.backups.exists = name -> !name.equals("backup-orders");
            press();
            keyboard.activate("restore-back");
            assertThat(console.<TextField>find("#backup-stations").getText()).isEqualTo("backup-orders");
            console.act(console.<TextField>find("#backup-stations")::clear);
            press();
            press();
            assertThat(link.backups.lastOptions).isEqualTo(RestoreOptions.of(List.of("backup-orders"), 0));
        }
    }

    private void open(String command, Path file) throws Exception {
        keyboard.press(KeyCode.ESCAPE);
        keyboard.runCommand(command);
        assertThat(keyboard.focusedId()).isEqualTo("backup-path");
        keyboard.type(file.toString());
    }

    private void press() throws Exception {
        assertThat(Camera.onFx(() -> TextAudit.faults(
                        console.shell(), console.desk().dialogs().node())))
                .isEmpty();
        keyboard.activate("dialog-act");
    }
}
