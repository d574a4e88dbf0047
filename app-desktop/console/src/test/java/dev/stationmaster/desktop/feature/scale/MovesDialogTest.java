package dev.stationmaster.desktop.feature.scale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import javafx.scene.control.TableView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class MovesDialogTest {
    @Test
    void rebalancingIsPreviewedStartedAndFollowedByKeyboard(@TempDir Path folder) throws Exception {
        PreviewLink link = new PreviewLink();
        try (OffscreenConsole console = new OffscreenConsole(link, folder)) {
            Keyboard keyboard = new Keyboard(console);
            console.act(() -> console.shell().resize(1024, 700));

            keyboard.runCommand("Rebalance");
            assertThat(keyboard.focusedId()).isEqualTo("dialog-cancel");
            assertThat(link.scaling().moves()).isEmpty();
            keyboard.activate("dialog-act");
            keyboard.activate("scale-moves");

            assertThat(console.<TableView<?>>find("#moves").getItems())
                    .hasSize(1)
                    .isEqualTo(link.scaling().moves());
            assertThat(Camera.onFx(() -> TextAudit.faults(
                            console.shell(), console.desk().dialogs().node())))
                    .isEmpty();
        }
    }
}
