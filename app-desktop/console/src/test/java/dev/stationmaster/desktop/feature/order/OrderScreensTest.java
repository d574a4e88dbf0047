package dev.stationmaster.desktop.feature.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.control.LanesChart;
import dev.stationmaster.desktop.ordering.JourneyStory;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.WindowTest;
import dev.stationmaster.gateway.contract.OrderFinding;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class OrderScreensTest extends WindowTest {

    /// TestFX looks for it in the class itself.
    @Start
    void start(Stage stage) {
        open(stage);
    }

    @Test
    void theGuaranteeFollowsFromWhatWasSeen(FxRobot robot) {
        go(robot, new Place.Order("orders", "billing"));
        filled(robot, "#order-findings");
        Labeled badge = robot.lookup("#order-badge").queryLabeled();
        assertThat(badge.getText()).isEqualTo("FIRST DELIVERY");
        link.isBroken = true;
        await().until(() -> {
            robot.interact(rooms.shell()::tick);
            return badge.getText().equals("BROKEN");
        });
    }

    @Test
    void findingsAreFilteredByKind(FxRobot robot) {
        go(robot, new Place.Order("orders", "billing"));
        TableView<OrderFinding> findings = filled(robot, "#order-findings");
        ComboBox<Optional<OrderFinding.Kind>> kind = robot.lookup("#order-kind").query();
        robot.interact(() -> kind.setValue(Optional.of(OrderFinding.Kind.LATE_REDELIVERY)));
        assertThat(findings.getItems())
                .extracting(OrderFinding::kind)
                .containsExactly(OrderFinding.Kind.LATE_REDELIVERY);
        assertThat(text(robot, "#order-kind-count")).isEqualTo("1 of 3");
    }

    @Test
    void theStationsTabHasLanesByPartitionMemberOrKeyAndRunsACheck(FxRobot robot) {
        go(robot, new Place.Station("orders"));
        robot.clickOn("#tab-ordering");
        filled(robot, "#order-findings");
        robot.interact(
                () -> robot.lookup("#order-group").<ComboBox<String>>query().setValue("mailer"));
        await().until(() -> link.calls.contains("order orders mailer"));
        assertThat(rooms.desk().navigator().place()).isEqualTo(new Place.Ordering("orders", "mailer"));
        assertThat(robot.lookup("#lanes-legend .label").queryAll()).hasSize(LanesChart.Stop.values().length + 1);

        LanesChart lanes = robot.lookup("#lanes").queryAs(LanesChart.class);
        ComboBox<DeliveriesCard.Grouping> grouping =
                robot.lookup("#order-grouping").query();
        assertThat(lanes.facts().rows()).extracting(List::getLast).containsOnly("p1", "p2", "p3");
        robot.interact(() -> grouping.setValue(DeliveriesCard.Grouping.MEMBER));
        await().until(() -> lanes.facts().rows().getFirst().getLast().equals("b-1"));
        robot.interact(() -> grouping.setValue(DeliveriesCard.Grouping.KEY));
        ComboBox<String> field = robot.lookup("#order-key-field").query();
        await().until(() -> field.getValue() != null);
        robot.interact(() -> field.setValue("currency"));
        await().until(() -> lanes.facts().rows().getFirst().getLast().equals("EUR · p1, p2, p3"));
        assertThat(text(robot, "#order-badge")).isEqualTo("KEYS OUT OF ORDER");
        TableView<OrderFinding> byKey = filled(robot, "#order-findings");
        assertThat(byKey.getItems()).extracting(OrderFinding::key).containsOnly("EUR");

        robot.clickOn("#act-order-check");
        assertThat(text(robot, "#check-command"))
                .isEqualTo("stationmaster check --order --messages=10000 --partitions=3 --members=3");
        robot.interact(() -> {
            robot.lookup("#check-members").<TextField>query().setText("65");
            robot.lookup("#dialog-act").queryButton().fire();
        });
        assertThat(text(robot, "#check-problem")).isEqualTo("Members must be between 1 and 64, but is “65”");
    }

    @Test
    void aMarkShowsItsMessageAndOpensItsJourneyByKeyboardAndMouse(FxRobot robot) {
        LanesChart lanes = openLanes(robot);
        robot.interact(lanes::requestFocus);
        robot.type(KeyCode.LEFT, KeyCode.LEFT, KeyCode.DOWN);
        await().until(() -> text(robot, "#lanes-card").contains("\"currency\":\"EUR\""));
        assertThat(text(robot, "#lanes-card")).startsWith("Partition 2, sequence 12\u00a0398: unacknowledged");
        robot.type(KeyCode.END, KeyCode.EQUALS, KeyCode.EQUALS, KeyCode.HOME);
        assertThat(text(robot, "#order-lanes-title")).startsWith("Paused at ");
        robot.type(KeyCode.LEFT);
        assertThat(text(robot, "#lanes-card")).startsWith("Partition 1, sequence 12\u00a037");
        robot.type(KeyCode.END);
        assertThat(lanes.isFollowing()).isTrue();
        robot.type(KeyCode.LEFT, KeyCode.ENTER);
        assertThat(rooms.desk().navigator().place()).isEqualTo(new Place.Journey("orders", 1, 12_399));

        LanesChart again = openLanes(robot);
        Bounds bounds = again.localToScreen(again.getLayoutBounds());
        robot.moveTo(bounds.getMaxX() - 70, bounds.getCenterY());
        await().until(() -> text(robot, "#lanes-card").startsWith("Partition 2, sequence 12\u00a0399"));
        robot.clickOn();
        assertThat(rooms.desk().navigator().place()).isEqualTo(new Place.Journey("orders", 2, 12_399));
    }

    private LanesChart openLanes(FxRobot robot) {
        go(robot, new Place.Order("orders", "billing"));
        filled(robot, "#order-findings");
        robot.interact(() -> {
            rooms.shell().applyCss();
            rooms.shell().layout();
        });
        return robot.lookup("#lanes").queryAs(LanesChart.class);
    }

    private static String text(FxRobot robot, String id) {
        return robot.lookup(id).queryLabeled().getText();
    }

    @Test
    void aFindingLeadsToItsMessageAndThatToItsNeighbours(FxRobot robot) {
        go(robot, new Place.Order("orders", "billing"));
        TableView<OrderFinding> findings = filled(robot, "#order-findings");
        robot.interact(() -> {
            findings.requestFocus();
            findings.getSelectionModel().select(findings.getItems().size() - 1);
        });
        robot.type(KeyCode.ENTER);
        seen(robot, "#screen-journey");
        assertThat(rooms.desk().navigator().place()).isEqualTo(new Place.Journey("orders", 2, 12_377));
        TableView<JourneyStory.Row> steps = filled(robot, "#journey-steps");
        assertThat(steps.getItems()).extracting(JourneyStory.Row::group).contains("billing", "mailer");
        robot.clickOn("#act-next");
        await().until(() -> rooms.desk().navigator().place().equals(new Place.Journey("orders", 2, 12_378)));
    }
}
