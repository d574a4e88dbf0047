package dev.stationmaster.desktop.feature.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.WindowTest;
import dev.stationmaster.gateway.contract.SchemaChange;
import dev.stationmaster.gateway.contract.SchemaView;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class SchemasScreenTest extends WindowTest {

    /// TestFX looks for it in the class itself.
    @Start
    void start(Stage stage) {
        open(stage);
    }

    /// The verdicts themselves are tested where they are made.
    @Test
    void aVersionSaysWhatItChangesForReadersAndWritersAndIsActivated(FxRobot robot) {
        go(robot, new Place.Schemas("order"));
        TableView<SchemaView.Version> versions = filled(robot, "#versions-table");
        TableView<SchemaChange.Difference> differences = filled(robot, "#differences-table");
        assertThat(differences.getItems())
                .extracting(SchemaChange.Difference::field)
                .containsExactly("region", "trace");
        robot.clickOn("#act-schema-activate");
        await().until(() -> link.calls.contains("activate order 3"));
        robot.interact(() -> versions.getSelectionModel().select(1));
        assertThat(robot.lookup("#act-schema-activate").queryButton().isDisabled())
                .as("the active version")
                .isTrue();
    }

    @Test
    void aMessageIsHeldAgainstEachVersionWhileItIsTyped(FxRobot robot) {
        go(robot, new Place.Schemas("order"));
        filled(robot, "#versions-table");
        robot.interact(() ->
                robot.lookup("#schema-message").queryAs(TextInputControl.class).setText("{\"id\": 1}"));
        await().until(() -> robot.lookup("region is missing").tryQuery().isPresent());
        assertThat(robot.lookup("valid").queryAllAs(Label.class)).hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void aFaultIsNamedWithItsLineBeforeAnythingIsSaved(FxRobot robot) {
        go(robot, new Place.Schemas(""));
        filled(robot, "#versions-table");
        robot.clickOn("#schema-new");
        robot.clickOn("#schema-name").write("wagon");
        TextInputControl text = robot.lookup("#schema-text").queryAs(TextInputControl.class);
        Label verdict = robot.lookup("#schema-verdict").queryAs(Label.class);
        robot.interact(() -> text.setText("bad"));
        await().until(() -> verdict.getText().equals("Line 3: amount has no type"));
        robot.interact(() -> text.setText("{}"));
        await().until(() -> verdict.getText().equals("The schema is valid."));
        robot.clickOn("#dialog-act");
        await().until(() -> link.calls.contains("schema wagon json"));
    }

    @Test
    void aStationGetsItAndLosesIt(FxRobot robot) {
        go(robot, new Place.Stations());
        filled(robot, "#stations-table");
        go(robot, new Place.Schemas("order"));
        filled(robot, "#versions-table");
        robot.clickOn("#schema-attach");
        ComboBox<String> station = robot.lookup("#schema-station").queryComboBox();
        assertThat(station.getItems()).isNotEmpty().doesNotContain("orders", "audit");
        String chosen = station.getItems().getFirst();
        robot.interact(() -> station.setValue(chosen));
        robot.clickOn("#schema-enforced").clickOn("#dialog-act");
        await().until(() -> link.calls.contains("station " + chosen + " has schema order, enforced true"));
        robot.clickOn("#act-schema-detach");
        await().until(() -> link.calls.contains("station orders has schema , enforced null"));
    }
}
