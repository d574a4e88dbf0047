package dev.stationmaster.desktop.feature.exchanges;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.WindowTest;
import dev.stationmaster.engine.contract.ExchangeMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class ExchangesScreenTest extends WindowTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Start
    void start(Stage stage) {
        open(stage);
    }

    @Test
    void aTypedKeyShowsItsRouteAndIsSentWithItsHeaders(FxRobot robot) {
        go(robot, Place.Exchanges.ALL);
        awaitText(robot, "#route-result", "ordr.created");

        type(robot, "#route-key", "order.paid");
        awaitText(robot, "#route-result", "Reaches 1 queue: orders.");
        assertThat(box(robot, "queue-orders").getPseudoClassStates()).contains(PseudoClass.getPseudoClass("chosen"));
        assertThat(box(robot, "queue-orders.retry").getPseudoClassStates())
                .contains(PseudoClass.getPseudoClass("faded"));

        type(robot, "#route-headers", "size");
        awaitText(robot, "#route-result", "expected name=value");
        type(robot, "#route-headers", "size=5");
        type(robot, "#route-key", "typo");
        awaitText(robot, "#route-result", "Reaches no queue");
        awaitText(robot, "#route-result", "* matches exactly one word");

        robot.interact(robot.lookup("#act-exchange-send").queryButton()::fire);
        seen(robot, "#send-priority");
        type(robot, "#send-priority", "3");
        robot.interact(robot.lookup("#dialog-act").queryButton()::fire);
        awaitText(robot, "#send-refusal", "No queue matches");
        ExchangeMessage sent = link.exchanges().sent.getFirst();
        assertThat(List.of(sent.exchange(), sent.routingKey(), sent.headers(), sent.properties()))
                .containsExactly("shop.events", "typo", Map.of("size", 5L), Map.of("priority", "3"));

        robot.interact(rooms.desk().dialogs()::close);
        robot.interact(box(robot, "queue-Invoices / EU")::fire);
        assertThat(rooms.desk().navigator().place()).isEqualTo(new Place.Station("orders"));
    }

    @Test
    void aLongChainScrollsWithTheFocusAndWhatIsMissingIsNamed(FxRobot robot) {
        link.exchanges().silentNodes = List.of(3);
        go(robot, new Place.Exchanges("celery", ""));
        seen(robot, "#state-partial");
        awaitText(robot, "#exchanges-summary", "29 of 10\u00a0000 queues");
        assertThat(box(robot, "exchange-celery_delayed_27").getAccessibleText()).contains("≥ 2 / s");

        Node diagram = robot.lookup("#exchanges-diagram").query();
        Button last = box(robot, "queue-celery");
        robot.interact(last::requestFocus);
        await().atMost(TIMEOUT)
                .until(() -> diagram.localToScene(diagram.getLayoutBounds())
                        .contains(last.localToScene(last.getLayoutBounds())));

        type(robot, "#exchanges-filter", "nothing");
        seen(robot, "#state-empty");
        assertThat(rooms.desk().navigator().place()).isEqualTo(new Place.Exchanges("celery", "nothing"));

        link.exchanges().silentNodes = List.of();
        link.exchanges().isUnused = true;
        go(robot, Place.Exchanges.ALL);
        seen(robot, "No exchanges or queues yet");

        link.exchanges().isUnused = false;
        await().atMost(TIMEOUT).until(() -> {
            robot.interact(rooms.shell()::tick);
            return robot.lookup("#state-empty").tryQuery().isEmpty();
        });
        assertThat(robot.lookup("#route-exchange").queryComboBox().getValue()).isEqualTo("shop.events");
    }

    private static Button box(FxRobot robot, String id) {
        return robot.lookup((Node node) -> id.equals(node.getId())).queryButton();
    }

    private static void type(FxRobot robot, String id, String text) {
        robot.interact(() -> robot.lookup(id).queryTextInputControl().setText(text));
    }

    private static void awaitText(FxRobot robot, String id, String text) {
        seen(robot, id);
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(robot.lookup(id).queryLabeled().getText()).contains(text));
    }
}
