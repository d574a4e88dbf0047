package dev.stationmaster.desktop.feature.connect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class MonitoringFilesPaneTest {
    @Test
    void thePrometheusTabCopiesTheRulesAndTheDashboard(@TempDir Path folder) throws Exception {
        try (OffscreenConsole console = new OffscreenConsole(new PreviewLink(), folder)) {
            console.act(() -> console.desk().navigator().go(new Place.Connect()));
            console.act(console.<ButtonBase>find("#snippet-prometheus")::fire);

            assertThat(copy(console, "#copy-alerts")).contains("alert: StationmasterNodeDown");
            assertThat(copy(console, "#copy-grafana")).contains("\"uid\": \"stationmaster\"");
        }
    }

    private static String copy(OffscreenConsole console, String button) throws Exception {
        console.act(console.<ButtonBase>find(button)::fire);
        return Camera.onFx(() -> Clipboard.getSystemClipboard().getString());
    }
}
