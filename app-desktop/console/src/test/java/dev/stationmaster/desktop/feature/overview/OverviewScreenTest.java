package dev.stationmaster.desktop.feature.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.control.BoxDiagram;
import dev.stationmaster.desktop.feature.firstrun.FirstRunModel;
import dev.stationmaster.desktop.feature.firstrun.FirstRunScreen;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.map.ExampleMaps;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewAttention;
import dev.stationmaster.desktop.preview.PreviewCluster;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.preview.PreviewMap;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.IncidentKinds;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.gateway.contract.SystemMapView.Vertex;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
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
        console.act(() -> console.shell().resize(2560, 1440));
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
        assertThat(click((Button) Camera.find(button("shop.orders ·"), ".system-dead")))
                .isEqualTo(new Place.DeadLetters("shop.orders"));
        go(Place.Overview.ALL);
        assertThat(click(button("shop.shipments → warehouse")))
                .isEqualTo(new Place.Group("shop.shipments", "warehouse"));
        go(Place.Overview.ALL);
        assertThat(click(button("shipping-service ·"))).isEqualTo(new Place.Service("shipping-service"));
        go(new Place.Overview("service:shipping-service"));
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
    void aLongChainWrapsAndKeepsItsSize() throws Exception {
        show(chains(1, 8));

        Bounds window = boundsOfMap();
        assertThat(positions().values()).hasSize(17).allMatch(window::contains).allMatch(box -> box.getHeight() == 36);
        assertReadable();
    }

    @Test
    void aBushyMapFillsTheWidthBeforeItWraps() throws Exception {
        Map<String, Bounds> boxes = positions();

        assertThat(List.of("web-checkout", "shop.orders", "payment-service", "shop.payments", "shipping-service"))
                .map(name -> boxes.get(name).getMinX())
                .isSorted();
    }

    @Test
    void theVerdictOfAClickedServiceDoesNotDependOnTheMap() throws Exception {
        AttentionView.Item fault = PreviewAttention.fault(IncidentKinds.BLOCKED_CLIENT, "accounting", "amqp")
                .build();
        link.attention = () -> PreviewAttention.listOf(fault);
        Button box = button("accounting ·");
        link.connections().setMap(new SystemMapView(List.of(), List.of(), List.of()));

        click(box);

        assertThat(Camera.onFx(() -> TextAudit.visibleNodes(console.shell())
                        .map(node -> node instanceof Labeled label ? label.getText() : "")
                        .toList()))
                .contains("accounting", fault.text())
                .doesNotContain("service:accounting");
    }

    @Test
    void theServiceAtFaultIsInViewAndOneClickOpensItsPage() throws Exception {
        for (SystemMapView map : List.of(chains(1, 23), chains(12, 1), chains(100, 1))) {
            String last = map.flows().getLast().from().replace("service:", "");
            show(ExampleMaps.withFault(map, last));

            assertThat(boundsOfMap().contains(positions().get(last))).as(last).isTrue();
            assertReadable();
            assertThat(click(button(last + " · does not ack"))).isEqualTo(new Place.Service(last));
            go(Place.Overview.ALL);
        }
    }

    @Test
    void ofManyFaultsTheWorstIsInView() throws Exception {
        SystemMapView map = chains(1, 23);
        for (int i = 0; i < 23; i += 2) {
            map = ExampleMaps.withFault(map, "service-0-" + i);
        }
        AttentionView.Item worst = AttentionView.Item.builder("no-acks", AttentionView.WARNING, "Worst.")
                .service(new AttentionView.Service("service-0-22", List.of(), "sdk"))
                .build();
        link.attention = () -> new AttentionView(List.of(worst), Map.of(), List.of());
        console.act(() -> console.shell().resize(960, 600));
        show(map);
        new Keyboard(console).press(KeyCode.F5);

        assertThat(boundsOfMap().contains(positions().get("service-0-22"))).isTrue();
    }

    @Test
    void aQueueWithoutConsumersSaysSoInItsOwnBox() throws Exception {
        show(ExampleMaps.idleQueues(1));
        assertThat(positions()).containsOnlyKeys("team0.queue0");
        assertThat(console.<Label>find(".system-unread").getText()).isEqualTo("no consumers · lag 2");

        show(ExampleMaps.idleQueues(300));
        assertThat(positions()).hasSize(6);
        assertThat(console.<Label>find(".system-unread").getText()).isEqualTo("no consumers · lag 100");
        assertReadable();
    }

    @Test
    void disconnectedServicesAreForgottenOnRequest() throws Exception {
        show(PreviewMap.shop());
        assertThat(button("importer · last seen")).isNotNull();

        Button forget = console.find("#act-map-forget");
        console.act(forget::fire);

        assertThat(console.<BoxDiagram>find("#system-map").facts().rows()).noneMatch(row -> row.contains("importer"));
        assertThat(forget.isVisible()).isFalse();
    }

    @Test
    void aRestartedClusterOpensOnItsMap() throws Exception {
        PreviewCluster used = new PreviewCluster() {
            @Override
            public int storedNodes(Path data) {
                return 1;
            }
        };
        Lifetime life = new Lifetime();
        FirstRunModel model = new FirstRunModel(used, console.desk().runner(), Clock.systemUTC(), _ -> {});
        go(new Place.FirstRun());

        console.act(() -> {
            var _ = new FirstRunScreen(console.desk(), life, model, (_, _, _) -> {});
            model.start();
        });

        assertThat(Camera.onFx(console.desk().navigator()::place)).isEqualTo(Place.Overview.ALL);
        console.act(life::end);
    }

    /// Separate chains, each with this many services.
    private static SystemMapView chains(int count, int length) {
        return ExampleMaps.parse(
                IntStream.range(0, count * length)
                        .mapToObj(i -> "c%1$d.step%2$d > service-%1$d-%2$d > c%1$d.step%3$d\n"
                                .formatted(i / length, i % length, i % length + 1))
                        .collect(Collectors.joining()),
                2,
                1);
    }

    private Bounds boundsOfMap() throws Exception {
        Node map = console.find("#system-map");
        return Camera.onFx(() -> map.localToScene(map.getLayoutBounds()));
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
