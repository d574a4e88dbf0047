package dev.stationmaster.desktop.feature.stations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class ChangeStreamTest {
    private final PreviewLink link = new PreviewLink();

    @Test
    void onlyChangedFieldsAreSentAndALossIsShownFirst(@TempDir Path folder) throws Exception {
        try (OffscreenConsole console = new OffscreenConsole(link, folder)) {
            Keyboard keyboard = new Keyboard(console);
            console.act(() -> console.desk().navigator().go(new Place.KeyValue("prices")));
            keyboard.activate("act-stream-edit");
            type(console, "#stream-max-age", "soon");
            keyboard.activate("dialog-act");
            assertThat(text(console, "#stream-problem")).startsWith("TTL: ").contains("soon");

            type(console, "#stream-max-age", "1m");
            type(console, "#stream-max-per-subject", "3");
            keyboard.activate("dialog-act");
            assertThat(text(console, "#stream-loss"))
                    .startsWith("42 stored messages of KV_prices are permanently deleted.");
            assertThat(text(console, "#stream-window")).contains("is lowered");
            assertThat(text(console, "#stream-command"))
                    .contains("station edit stream:KV_prices --max-age=1m --max-per-subject=3 --yes");

            type(console, "#stream-max-per-subject", "2");
            keyboard.activate("dialog-act");
            assertThat(link.calls).as("another value is previewed again").noneMatch(call -> call.startsWith("change"));
            keyboard.activate("dialog-act");
            assertThat(link.calls)
                    .contains("change stream:KV_prices {MAX_AGE=60000, MAX_MESSAGES_PER_SUBJECT=2} replicas null");
        }
    }

    @Test
    void thePageOfAStreamOpensTheDialog(@TempDir Path folder) throws Exception {
        try (OffscreenConsole console = new OffscreenConsole(link, folder)) {
            console.act(() -> console.desk().navigator().go(new Place.Station("stream:EVENTS")));
            new Keyboard(console).activate("act-stream-edit");
            type(console, "#stream-max-messages", "1000");

            assertThat(text(console, "#stream-command")).contains("station edit stream:EVENTS --max-messages=1000");
        }
    }

    private static void type(OffscreenConsole console, String selector, String text) throws Exception {
        TextField field = (TextField) console.find(selector);
        console.act(() -> field.setText(text));
    }

    private static String text(OffscreenConsole console, String selector) throws Exception {
        Label label = (Label) console.find(selector);
        return Camera.onFx(label::getText);
    }
}
