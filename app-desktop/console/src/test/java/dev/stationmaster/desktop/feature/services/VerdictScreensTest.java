package dev.stationmaster.desktop.feature.services;

import static dev.stationmaster.desktop.preview.PreviewAttention.fault;
import static dev.stationmaster.desktop.preview.PreviewAttention.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.i18n.StationName;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewAttention;
import dev.stationmaster.desktop.preview.PreviewLink;
import dev.stationmaster.desktop.preview.PreviewMap;
import dev.stationmaster.desktop.shell.Keyboard;
import dev.stationmaster.desktop.shell.OffscreenConsole;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.TextAudit;
import dev.stationmaster.engine.contract.QueueName;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Diagnosis;
import dev.stationmaster.gateway.contract.GroupsView;
import dev.stationmaster.gateway.contract.IncidentKinds;
import dev.stationmaster.gateway.contract.SystemMapView;
import dev.stationmaster.testing.IntegrationTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The screens of services and groups say what the problem list says.
@IntegrationTest
class VerdictScreensTest {
    private static final Item LATE = PreviewAttention.lateAcks();

    private final PreviewLink link = new PreviewLink();
    private OffscreenConsole console;
    private Keyboard keyboard;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        link.attention = () -> listOf(LATE);
        console = new OffscreenConsole(link, folder);
        console.act(() -> console.shell().resize(1280, 720));
        keyboard = new Keyboard(console);
    }

    @AfterEach
    void stop() {
        console.close();
        StationName.setQueues(List.of());
    }

    @Test
    void theKeyboardLeadsFromHomeToTheVerdictAndAppliesItsRemedy() throws Exception {
        keyboard.activate("attention-worst-service");

        assertThat(place()).isEqualTo(new Place.Service("billing"));
        assertThat(texts("#attention-banner"))
                .contains(LATE.text(), LATE.details().remedy())
                .doesNotContain("Open service");
        assertThat(texts("#service-inputs")).contains("orders", "42");
        assertThat(texts("#service-outputs")).contains("payments");
        assertThat(texts("#service-failures")).contains("3 dead letters of group billing on orders");
        assertThat(Camera.onFx(() -> TextAudit.faults(console.shell(), console.shell())))
                .isEmpty();

        keyboard.activate("attention-worst-ack-wait");
        assertThat(keyboard.focusedId()).isEqualTo("delivery-ack-wait");
        assertThat(console.<TextField>find("#delivery-ack-wait").getText()).isEqualTo("102s");
        keyboard.activate("dialog-act");
        assertThat(link.calls).contains("limit billing to 102000 null");

        keyboard.tabTo("service-inputs");
        keyboard.press(KeyCode.HOME);
        keyboard.press(KeyCode.ENTER);
        assertThat(place()).isEqualTo(new Place.Group("orders", "billing"));
    }

    @Test
    void aServiceThatHasOnlyAProblemIsListedFirstAndHasAPage() throws Exception {
        Item refused = fault(AttentionView.REFUSED_CLIENTS, "Thermostat-Kitchen", "mqtt")
                .build();
        link.attention = () -> listOf(refused);

        keyboard.activate("nav-services");
        keyboard.tabTo("services-table");
        keyboard.press(KeyCode.HOME);
        keyboard.press(KeyCode.ENTER);

        assertThat(place()).isEqualTo(new Place.Service("Thermostat-Kitchen"));
        assertThat(texts("#attention-banner")).contains(refused.text());
        assertThat(texts("#service-failures")).contains("Nothing was found besides the problem above");
    }

    @Test
    void aLoopLeadsToItsMessage() throws Exception {
        Item loop = fault(IncidentKinds.RETRY_LOOP, "tax", "nats")
                .station("orders")
                .group("tax")
                .message(2, 7)
                .build();
        link.attention = () -> listOf(loop);

        go(new Place.Service("tax"));
        keyboard.activate("attention-worst-message");

        assertThat(place()).isEqualTo(new Place.Messages("orders", 2, "seq:7"));
    }

    @Test
    void theFourthServiceWithOneKindOfFaultIsNotCalledFine() throws Exception {
        link.attention = () -> listOf(IntStream.rangeClosed('a', 'd')
                .mapToObj(letter -> fault(IncidentKinds.BLOCKED_CLIENT, Character.toString(letter), "amqp")
                        .build())
                .toArray(Item[]::new));

        go(new Place.Service("d"));

        assertThat(texts("#attention-banner")).contains("d is at fault.");
    }

    @Test
    void aConnectionThatHasClosedSinceTheMapWasSampledIsNoInstance() throws Exception {
        link.connections()
                .setMap(new SystemMapView(List.of(PreviewMap.service("tracker", "amqp", 1)), List.of(), List.of()));

        go(new Place.Service("tracker"));

        assertThat(texts("#screen-service")).contains("AMQP · no open connection");
    }

    @Test
    void aReaderSeesTheVerdictButNoChange() throws Exception {
        link.rights = PreviewLink.READER;
        console.act(() -> console.desk().session().rightsProperty().set(link.rights));

        go(new Place.Service("billing"));

        assertThat(texts("#attention-banner")).contains(LATE.text()).doesNotContain("Change ack wait…");
        assertThat(texts("#screen-service")).contains("may be incomplete");
    }

    @Test
    void aGroupWithAGuiltyMemberIsMarkedAndOneThatIsNotListedIsNot() throws Exception {
        go(new Place.Groups());

        assertThat(texts("#attention-banner")).contains(LATE.text());
        assertThat(texts("#nav-groups")).contains("1");
        assertThat(texts("#groups-table .tone-text-warn")).containsOnly("billing-2 acknowledges too late");
        assertThat(Camera.onFx(() -> console.shell().lookupAll("#groups-table .tone-text-bad")))
                .isEmpty();
        assertThat(texts("#group-advice"))
                .contains(LATE.text() + " " + LATE.details().remedy());

        go(new Place.Group("orders", "billing"));

        assertThat(console.<Node>find(".page-head .pill-ok")).isNull();
        assertThat(texts("#attention-banner")).contains(LATE.details().remedy(), "Open service");
    }

    @Test
    void noScreenReportsAllClearWhileACheckIsIncomplete() throws Exception {
        for (Place place : List.of(
                new Place.Services(),
                new Place.Service("mailer"),
                new Place.Groups(),
                new Place.Group("orders", "mailer"),
                new Place.Stations(),
                new Place.Activity())) {
            go(place);
            link.attention = () -> PreviewAttention.NONE;
            keyboard.press(KeyCode.F5);
            assertThat(texts("#attention-banner").getFirst())
                    .as(place.address())
                    .startsWith("No problem is listed for");

            link.attention = () -> new AttentionView(List.of(), Map.of(), List.of(AttentionView.CHECK_MEMBERS));
            keyboard.press(KeyCode.F5);
            assertThat(texts("#attention-banner"))
                    .as(place.address())
                    .contains("Could not fully check: group members.");
        }
    }

    @Test
    void aQueueIsNamedWithItsServiceInsteadOfItsGroup() throws Exception {
        String station = "billing-invoices-0123456789abcdef";
        Diagnosis paused = Diagnosis.of(Diagnosis.Kind.PAUSED);
        link.groups = new GroupsView(
                List.of(new GroupsView.Row(
                        station, "amqp", 1, 5, 5, 0, null, null, null, null, null, 0L, paused, List.of())),
                1,
                5,
                0,
                0,
                0,
                List.of());
        link.connections()
                .setMap(new SystemMapView(
                        List.of(PreviewMap.station(station, 0), PreviewMap.service("invoice-worker", "amqp", 1)),
                        List.of(new SystemMapView.Flow(
                                "station:" + station,
                                "service:invoice-worker",
                                SystemMapView.CONSUME,
                                "amqp",
                                "",
                                0.0,
                                5L,
                                0,
                                List.of())),
                        List.of()));
        link.attention = () -> listOf(Item.builder(AttentionView.STUCK_GROUP, AttentionView.WARNING, "")
                .station(station)
                .group("amqp")
                .diagnosis(paused)
                .build());
        StationName.setQueues(List.of(new QueueName(station, "/", "Billing.Invoices")));

        go(new Place.Groups());

        assertThat(texts("#groups-table")).contains("Billing.Invoices", "queue of invoice-worker");
        assertThat(texts("#screen-groups"))
                .contains("Queue Billing.Invoices is stuck")
                .filteredOn(text -> !text.startsWith("stationmaster "))
                .noneMatch(text -> text.contains("amqp") || text.contains(station));
    }

    private void go(Place place) throws Exception {
        console.act(() -> console.desk().navigator().go(place));
    }

    private Place place() throws Exception {
        return Camera.onFx(console.desk().navigator()::place);
    }

    private List<String> texts(String selector) throws Exception {
        return Camera.onFx(() -> console.shell().lookupAll(selector).stream()
                .flatMap(TextAudit::visibleNodes)
                .map(node -> node instanceof Labeled labeled
                        ? labeled.getText()
                        : node instanceof Text text && text.getStyleClass().contains("wrapped-text")
                                ? text.getText()
                                : null)
                .filter(text -> text != null && !text.isEmpty())
                .toList());
    }
}
