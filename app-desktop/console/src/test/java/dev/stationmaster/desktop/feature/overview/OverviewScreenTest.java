package dev.stationmaster.desktop.feature.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.BoxDiagram;
import dev.stationmaster.desktop.map.ExampleMaps;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@IntegrationTest
class OverviewScreenTest {
    private final PreviewLink link = new PreviewLink();
    private final SystemMapView shop = ExampleMaps.parse(ExampleMaps.SHOP, 12, 3);
    private OffscreenConsole console;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        link.connections().setMap(shop);
        console = new OffscreenConsole(link, folder);
        console.act(() -> console.shell().resize(1280, 720));
        go(Place.Overview.ALL);
    }

    @AfterEach
    void stop() {
        console.close();
    }

    @Test
    void twelveServicesAndTwentyStationsHaveWholeNamesAndDoNotOverlap() throws Exception {
        show(ExampleMaps.parse(ExampleMaps.SHOP, 444_000, 444_000));
        assertThat(console.<Label>find("#system-summary").getText()).isEqualTo("12 services · 20 stations");
        for (Tone tone : List.of(Tone.LIGHT, Tone.DARK)) {
            console.act(() -> console.desk().theme().toneProperty().set(tone));

            assertThat(positions())
                    .containsOnlyKeys(
                            shop.vertices().stream().map(Vertex::label).toList());
            assertReadable();
        }
    }

    @Test
    void changedFiguresARemovedServiceAndAVisitElsewhereMoveNothing() throws Exception {
        Map<String, Bounds> before = positions();

        show(ExampleMaps.parse(ExampleMaps.SHOP.replace("shop.shipments > warehouse >\n", ""), 90_000, 1_200_000));
        before.remove("warehouse");
        assertThat(positions()).isEqualTo(before);

        go(new Place.Stations());
        go(Place.Overview.ALL);
        assertThat(positions()).isEqualTo(before);
    }

    @Test
    void aNewServiceKeepsTheOrderOfEachColumn() throws Exception {
        Map<String, Bounds> before = positions();

        show(ExampleMaps.parse(ExampleMaps.SHOP + "shop.orders catalog.stock > audit >", 12, 3));

        Map<String, Bounds> after = positions();
        assertThat(after).containsKey("audit");
        before.forEach((upper, at) -> before.forEach((lower, other) -> {
            if (isAbove(at, other)) {
                assertThat(isAbove(after.get(upper), after.get(lower)))
                        .as("%s above %s", upper, lower)
                        .isTrue();
            }
        }));
    }

    @Test
    void boxesLinesAndDeadLettersOpen() throws Exception {
        assertThat(click(button("shop.orders ·"))).isEqualTo(new Place.Station("shop.orders"));
        go(Place.Overview.ALL);
        assertThat(click((Button) button("shop.orders ·").lookup(".system-dead")))
                .isEqualTo(new Place.DeadLetters("shop.orders"));
        go(Place.Overview.ALL);
        assertThat(click(button("shop.shipments → warehouse")))
                .isEqualTo(new Place.Group("shop.shipments", "warehouse"));
        go(Place.Overview.ALL);
        click(button("shipping-service ·"));
        assertThat(console.<Label>find("#system-neighbors").getText())
                .isEqualTo("Receives from payment-service. Sends to warehouse.");
    }

    @Test
    void threeHundredStationsFoldAndAreFoundByClickFilterAndTable() throws Exception {
        show(ExampleMaps.teams(300));
        assertThat(positions()).hasSize(30);
        assertReadable();
        assertThat(console.<BoxDiagram>find("#system-map").facts().rows())
                .contains(List.of("team3.topic293", "worker-3", "consume", "worker-3", "2", "1", ""));

        click(button("team3.* ·"));
        assertThat(positions()).hasSize(32).containsKey("team3.topic293");
        assertReadable();

        TextField filter = console.find("#system-filter");
        console.act(() -> filter.setText("TOPIC177"));
        assertThat(positions()).containsOnlyKeys("api-7", "team7.topic177", "worker-7");
    }

    @Test
    void anIncompleteMapSaysWhy() throws Exception {
        show(new SystemMapView(List.of(), List.of(), List.of("Node 2 did not respond.")));

        Label gaps = console.find("#system-gaps");
        assertThat(gaps.isVisible()).isTrue();
        assertThat(gaps.getText()).isEqualTo("Node 2 did not respond.");
    }

    private static boolean isAbove(Bounds upper, Bounds lower) {
        return upper.getMinX() < lower.getMaxX()
                && lower.getMinX() < upper.getMaxX()
                && upper.getMinY() < lower.getMinY();
    }

    private void assertReadable() throws Exception {
        Node map = console.find("#system-map");
        assertThat(Camera.onFx(() -> TextAudit.faults(console.shell(), map))).isEmpty();
        assertThat(Camera.onFx(() -> TextAudit.visibleNodes(map)
                        .filter(node -> node instanceof Labeled label && label.isTextTruncated())
                        .toList()))
                .isEmpty();
        List<Bounds> boxes = List.copyOf(positions().values());
        for (int i = 0; i < boxes.size(); i++) {
            assertThat(boxes.subList(0, i)).noneMatch(boxes.get(i)::intersects);
        }
    }

    private Map<String, Bounds> positions() throws Exception {
        return Camera.onFx(() -> console.shell().lookupAll(".system-box").stream()
                .collect(Collectors.toMap(
                        box -> ((Label) box.lookup(".system-upper")).getText(),
                        box -> box.localToScene(box.getLayoutBounds()))));
    }

    private Button button(String description) throws Exception {
        return (Button) Camera.onFx(() -> console.shell().lookupAll(".system-button").stream()
                .filter(node -> node.getAccessibleText().startsWith(description))
                .findFirst()
                .orElseThrow());
    }

    private Place click(Button button) throws Exception {
        console.act(button::fire);
        return Camera.onFx(console.desk().navigator()::place);
    }

    private void show(SystemMapView map) throws Exception {
        link.connections().setMap(map);
        console.act(console.shell()::tick);
    }

    private void go(Place place) throws Exception {
        console.act(() -> console.desk().navigator().go(place));
    }
}
