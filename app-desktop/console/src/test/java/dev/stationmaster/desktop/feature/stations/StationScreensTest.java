package dev.stationmaster.desktop.feature.stations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.WindowTest;
import dev.stationmaster.gateway.contract.StationChange;
import dev.stationmaster.gateway.contract.StationDefaultsView;
import dev.stationmaster.gateway.contract.StationRequest;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.NodeQueryUtils;

/// Stations are changed and emptied as people do it.
class StationScreensTest extends WindowTest {

    /// TestFX looks for it in the class itself.
    @Start
    void start(Stage stage) {
        open(stage);
    }

    private static void fire(FxRobot robot, String id) {
        robot.interact(() -> robot.lookup(id).queryButton().fire());
    }

    private static String text(FxRobot robot, String id) {
        return robot.lookup(id).<Label>query().getText();
    }

    private void openChange(FxRobot robot) {
        go(robot, new Place.Station("orders"));
        seen(robot, "#act-station-edit");
        fire(robot, "#act-station-edit");
        seen(robot, "#change-tags");
    }

    private void openCreation(FxRobot robot) {
        go(robot, new Place.Stations());
        filled(robot, "#stations-table");
        fire(robot, "#act-station-create");
        seen(robot, "#create-name");
        robot.interact(() -> robot.lookup("#create-name").<TextField>query().setText("new"));
    }

    private StationRequest create(FxRobot robot) {
        fire(robot, "#dialog-act");
        await().until(() -> !link.creations.isEmpty());
        return link.creations.getFirst();
    }

    @Test
    void aNewStationShowsAndGetsSevenDaysAndThreeReplicas(FxRobot robot) {
        openCreation(robot);

        for (String id : List.of("#create-retention", "#create-copies")) {
            assertThat(robot.lookup(id).match(NodeQueryUtils.isVisible()).queryAll())
                    .as(id)
                    .hasSize(1);
        }
        assertThat(create(robot))
                .extracting(StationRequest::retentionType, StationRequest::retentionValue, StationRequest::replicas)
                .containsExactly("message_age_sec", 604_800L, 3);
    }

    @Test
    void configuredDefaultsReplaceTheProposals(FxRobot robot) {
        link.stationDefaults = new StationDefaultsView("messages", 5000, 1, true, true);
        openCreation(robot);
        await().until(() ->
                robot.lookup("#create-copies").<ComboBox<Integer>>query().getValue() == 1);

        assertThat(create(robot))
                .extracting(StationRequest::retentionType, StationRequest::retentionValue, StationRequest::replicas)
                .containsExactly("messages", 5000L, 1);
    }

    @Test
    void whatIsChangedIsAllThatIsSent(FxRobot robot) {
        openChange(robot);
        TextField kept = robot.lookup("#change-retention-value").query();
        assertThat(kept.getText()).isEqualTo("7");
        assertThat(text(robot, "#change-command")).isEqualTo("stationmaster station edit orders");
        robot.interact(() -> {
            robot.lookup("#change-tags").<TextField>query().setText("Shop, eu,");
            robot.lookup("#change-schema").<CheckBox>query().setSelected(false);
            robot.lookup("#change-window").<TextField>query().setText("5");
            robot.lookup("#change-recording").<ComboBox<String>>query().setValue("off");
        });
        assertThat(text(robot, "#change-command"))
                .isEqualTo("stationmaster station edit orders --idempotency-window=5m --dead-letters=poison"
                        + " --recording=off --add-tag=shop --add-tag=eu");
        fire(robot, "#dialog-act");
        await().until(() -> !rooms.desk().dialogs().open());
        assertThat(link.changes)
                .containsExactly(new StationChange(
                        null, null, 300_000L, null, false, null, List.of("shop", "eu"), null, null, "off"));
    }

    @Test
    void whatWouldBeRemovedIsSaidBefore(FxRobot robot) {
        openChange(robot);
        TextField kept = robot.lookup("#change-retention-value").query();
        robot.interact(() -> kept.setText("2"));
        fire(robot, "#dialog-act");
        await().until(() -> text(robot, "#change-removal").contains("12\u00a0401 in total"));
        assertThat(text(robot, "#change-command")).endsWith(" --retention=age=2d --yes");
        assertThat(link.calls).contains("try orders").doesNotContain("change orders");

        robot.interact(() -> kept.setText("3"));
        assertThat(text(robot, "#change-removal")).as("of another retention").isEmpty();
        fire(robot, "#dialog-act");
        await().until(() -> !text(robot, "#change-removal").isEmpty());
        assertThat(link.calls).doesNotContain("change orders");
        fire(robot, "#dialog-act");
        await().until(() -> !rooms.desk().dialogs().open());
        assertThat(link.changes.getLast())
                .isEqualTo(new StationChange("message_age_sec", 259_200L, null, null, null, null, null, null, null));
    }

    @Test
    void onlyWhatIsPossibleIsOffered(FxRobot robot) {
        openChange(robot);
        assertThat(robot.lookup("#change-retention").<ComboBox<String>>query().getItems())
                .containsExactly("message_age_sec", "messages", "bytes");
        robot.interact(
                () -> robot.lookup("#change-retention-value").<TextField>query().setText("many"));
        fire(robot, "#dialog-act");
        assertThat(text(robot, "#change-problem")).startsWith("Retention: ").contains("many");
        assertThat(link.changes).isEmpty();
    }

    @Test
    void aStationIsPurgedOnlyOnceItsNameIsTyped(FxRobot robot) {
        go(robot, new Place.Stations());
        TableView<StationLine.Station> table = filled(robot, "#stations-table");
        robot.interact(() -> table.getSelectionModel().select(0));
        String name = table.getSelectionModel().getSelectedItem().name();
        fire(robot, "#act-station-purge");
        seen(robot, "#dialog-typed");
        await().untilAsserted(() -> assertThat(
                        robot.lookup("#dialog-consequence").queryLabeled().getText())
                .contains("Group audit loses 974 unacknowledged messages."));
        Button act = robot.lookup("#dialog-act").queryButton();
        assertThat(act.isDisabled()).isTrue();
        robot.type(KeyCode.ENTER);
        robot.write(name.substring(1));
        robot.type(KeyCode.ENTER);
        assertThat(act.isDisabled()).isTrue();
        robot.interact(() -> robot.lookup("#dialog-typed").<TextField>query().setText(name));
        assertThat(act.isDisabled()).isFalse();
        robot.type(KeyCode.ENTER);
        assertThat(rooms.desk().dialogs().open()).isTrue();
        assertThat(link.calls).noneMatch(call -> call.startsWith("purge"));
        robot.interact(act::fire);
        await().until(() -> link.calls.contains("purge " + name));
    }

    @Test
    void aFilterThatCanNotBeReadSaysSo(FxRobot robot) {
        go(robot, new Place.Stations());
        TableView<StationLine.Station> table = filled(robot, "#stations-table");
        int all = table.getItems().size();
        robot.clickOn("#stations-filter").write("lag>x");
        assertThat(text(robot, "#stations-filter-problem")).contains("Invalid number");
        assertThat(table.getItems()).hasSize(all);
    }

    @Test
    void aWrongNameIsToldInRedAtOnceAndNoMoreCopiesThanNodesAreOffered(FxRobot robot) {
        go(robot, new Place.Cluster());
        seen(robot, "#node-3");
        go(robot, new Place.Stations());
        fire(robot, "#act-station-create");
        robot.interact(() -> {
            robot.lookup("#create-name").<TextField>query().setText("my orders");
            rooms.shell().applyCss();
        });

        Label wrong = robot.lookup("#create-name-problem").query();
        assertThat(wrong.isVisible()).isTrue();
        assertThat(wrong.getTextFill()).isEqualTo(rooms.desk().theme().palette().get("bad"));
        assertThat(robot.lookup("#dialog-act").queryButton().isDisabled()).isTrue();
        assertThat(robot.lookup("#create-copies").<ComboBox<Integer>>query().getItems())
                .containsExactly(1, 3);
    }
}
