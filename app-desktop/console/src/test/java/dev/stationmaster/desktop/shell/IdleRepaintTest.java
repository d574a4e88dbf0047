package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.FocusedCaretFieldSkin;
import dev.stationmaster.desktop.control.SceneChanges;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewDrills;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An idle console gives JavaFX nothing to paint. Covers every kind of [Place].
@IntegrationTest
class IdleRepaintTest {
    private final PreviewLink link = new PreviewLink();
    private OffscreenConsole console;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        // With a fixed clock, a model would not notify its views of an equal response.
        AtomicLong nanos = new AtomicLong();
        InstantSource time = () -> Instant.ofEpochMilli(PreviewLink.NOW).plusNanos(nanos.incrementAndGet());
        console = new OffscreenConsole(link, folder, time.withZone(ZoneId.systemDefault()));
        console.desk().session().setDataDirectory(PreviewDrills.dataDirectory(folder));
    }

    @AfterEach
    void stop() {
        console.close();
    }

    @Test
    void aRefreshWithTheSameDataChangesNoScreen() throws Exception {
        assertThat(changesOf(MemoryLeakTest.places())).isEmpty();
    }

    @Test
    void aRefreshWithTheSameNodeDownChangesNothing() throws Exception {
        link.wounded = true;

        assertThat(changesOf(List.of(new Place.Cluster(), new Place.Stations(), new Place.Station("orders"))))
                .isEmpty();
    }

    @Test
    void theCaretOfThePaletteBlinksOnlyWhileItHasTheFocus() throws Exception {
        console.showWindow();
        TextField field = console.find("#palette-field");
        FocusedCaretFieldSkin skin = (FocusedCaretFieldSkin) field.getSkin();
        console.act(() -> field.appendText("orders"));
        assertThat(Camera.onFx(skin::isCaretAnimating)).isFalse();

        Button open = console.find("#palette-open");
        console.act(open::fire);
        assertThat(Camera.onFx(() -> skin.isCaretAnimating() == field.isFocused()))
                .isTrue();

        console.act(open::requestFocus);
        assertThat(Camera.onFx(skin::isCaretAnimating)).isFalse();
    }

    private List<String> changesOf(List<Place> places) throws Exception {
        List<String> found = new ArrayList<>();
        for (Place place : places) {
            console.act(() -> console.desk().navigator().go(place));
            refreshAllModels();
            SceneChanges changes = Camera.onFx(() -> new SceneChanges(console.shell()));
            refreshAllModels();
            Camera.onFx(changes::stop)
                    .forEach((change, count) ->
                            found.add(place.getClass().getSimpleName() + ": " + count + " x " + change));
        }
        return found;
    }

    /// Some are refreshed only at every fifth tick.
    private void refreshAllModels() throws Exception {
        for (int tick = 0; tick < 5; tick++) {
            console.act(console.shell()::tick);
        }
    }
}
