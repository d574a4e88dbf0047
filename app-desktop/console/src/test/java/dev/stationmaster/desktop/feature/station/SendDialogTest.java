package dev.stationmaster.desktop.feature.station;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class SendDialogTest {
    @Test
    void aMessageIsSentByKeyboardAndRareInputsAreFolded(@TempDir Path folder) throws Exception {
        PreviewLink link = new PreviewLink();
        try (OffscreenConsole console = new OffscreenConsole(link, folder)) {
            Keyboard keyboard = new Keyboard(console);
            console.act(() -> console.desk().navigator().go(new Place.Station("orders")));
            keyboard.activate("act-message-send");
            assertThat(Camera.onFx(() -> TextAudit.visibleNodes(console.shell())
                            .map(Node::getId)
                            .toList()))
                    .contains("send-body", "send-key")
                    .doesNotContain("send-id", "send-topic", "send-ttl", "send-times");

            keyboard.type("hello");
            keyboard.press(KeyCode.TAB);
            assertThat(keyboard.focusedId()).isEqualTo("send-headers");

            keyboard.activate("send-advanced");
            keyboard.tabTo("send-times");
            keyboard.type("0");
            keyboard.shortcut(KeyCode.ENTER);
            assertThat(link.sent).isNull();

            keyboard.type("1");
            keyboard.tabTo("send-body");
            keyboard.shortcut(KeyCode.ENTER);
            assertThat(link.sent.text()).isEqualTo("hello");
        }
    }
}
