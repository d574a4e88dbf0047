package dev.stationmaster.desktop.feature.connect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Navigator;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.Desk;
import dev.stationmaster.desktop.shell.DialogService;
import dev.stationmaster.desktop.shell.Notices;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.task.DirectTaskRunner;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.gateway.contract.EventKind;
import dev.stationmaster.gateway.contract.EventView;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;

@IntegrationTest
class ConnectScreenTest {
    private static final long OPENED = 1_700_000_000_000L;

    @TempDir
    Path folder;

    private final ObservableList<EventView> events = FXCollections.observableArrayList();

    private final PreviewLink link = new PreviewLink();

    @BeforeAll
    static void toolkit() throws Exception {
        FxToolkit.registerPrimaryStage();
    }

    private static EventView event(EventKind kind, long atMillis, String text) {
        return new EventView(atMillis, atMillis, kind, text, EventView.About.CLUSTER, null);
    }

    private static String arrival(Region screen, Runnable before) throws Exception {
        return Camera.onFx(() -> {
            before.run();
            return screen.lookup("#connect-arrival").lookupAll(".label").stream()
                    .map(label -> ((Label) label).getText())
                    .collect(Collectors.joining());
        });
    }

    @Test
    void aClientThatComesIsNamedAndOneFromBeforeIsNot() throws Exception {
        events.add(event(EventKind.CLIENT_CONNECTED, OPENED - 1, "Producer old joined orders"));
        try (FxTaskRunner runner = new FxTaskRunner()) {
            Region screen = Camera.onFx(() -> open(runner));
            assertThat(arrival(screen, () -> {})).isEqualTo("Waiting for your client…");
            EventView other = event(EventKind.GROUP_CREATED, OPENED + 1, "Group billing of orders was made");
            assertThat(arrival(screen, () -> events.addFirst(other))).isEqualTo("Waiting for your client…");
            EventView mine = event(EventKind.CLIENT_CONNECTED, OPENED + 2, "Producer checkout joined orders");
            assertThat(arrival(screen, () -> events.addAll(0, List.of(mine))))
                    .startsWith("Producer checkout joined orders, ");
        }
    }

    @Test
    void theStationOfTheSnippetsIsOfferedWhileItIsMissing() throws Exception {
        link.isNew = true;
        try (FxTaskRunner runner = new FxTaskRunner()) {
            Region screen = Camera.onFx(() -> open(runner));
            assertThat(Camera.onFx(() -> screen.lookup("#connect-first-station").isVisible()))
                    .isTrue();
            Camera.onFx(() -> {
                ((Button) screen.lookup("#act-create-first-station")).fire();
                return true;
            });
            assertThat(link.calls).contains("create hello");
        }
    }

    @Test
    void aProtocolThatIsOffShowsTheOptionThatAddsIt() throws Exception {
        try (FxTaskRunner runner = new FxTaskRunner()) {
            Region screen = Camera.onFx(() -> open(runner));

            List<String> labels = Camera.onFx(() -> {
                ((ToggleButton) screen.lookup("#snippet-grpc")).fire();
                screen.applyCss();
                return screen.lookupAll(".label").stream()
                        .map(label -> ((Label) label).getText())
                        .toList();
            });

            assertThat(labels).contains("127.0.0.1:1903", "127.0.0.1:5672", "--protocols mqtt,amqp,grpc");
        }
    }

    private Region open(FxTaskRunner runner) {
        Desk desk = new Desk(
                new Session(),
                new Navigator(new Place.Connect()),
                new DialogService(),
                new Notices(),
                new Theme(Tone.DARK),
                runner,
                Preferences.read(folder.resolve("preferences")));
        ConnectModel model = new ConnectModel(() -> link, new DirectTaskRunner(), Clock.systemUTC());
        Region screen = new ConnectScreen(desk, new Lifetime(), model, events, OPENED).node();
        model.refresh();
        model.firstStation().refresh();
        new Scene(screen);
        screen.applyCss();
        return screen;
    }
}
