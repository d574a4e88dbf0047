package dev.stationmaster.desktop.feature.schemas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.live.Lifetime;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.WindowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextInputControl;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class SchemasScreenTest extends WindowTest {

    /// TestFX looks for it in the class itself.
    @Start
    void start(Stage stage) {
        open(stage);
    }

    @Test
    void activationShowsWhatEachStationWouldRejectAndCanBeUndone(FxRobot robot) {
        go(robot, new Place.Schemas("order"));
        seen(robot, "#schema-version-3");
        assertThat(robot.lookup("#schema-differences .mono-medium").queryAllAs(Label.class))
                .extracting(Label::getText)
                .containsExactlyInAnyOrder("region", "trace");
        assertChangesAreShownInFull(robot);

        fire(robot, "#act-schema-activate");
        await().until(() -> !robot.lookup("#dialog-act").queryButton().isDisabled());
        assertThat(robot.lookup("#dialog-impact .strong").queryAllAs(Label.class))
                .extracting(Label::getText)
                .containsExactlyInAnyOrder(
                        "v3 would reject 110 of the last " + Figures.count(1_000) + " messages of orders.",
                        "v3 would reject 110 of the last " + Figures.count(1_000) + " messages of audit.");
        assertThat(robot.lookup("#dialog-act").queryButton().getText()).isEqualTo("Activate anyway");
        assertThat(link.calls).doesNotContain("activate order 3");

        fire(robot, "#dialog-act");
        seen(robot, "Undo");
        fire(robot, "Undo");
        await().until(() -> link.calls.contains("undo 8"));
        assertThat(link.calls).contains("activate order 3");

        fire(robot, "#schema-version-2");
        assertThat(robot.lookup("#act-schema-activate").queryButton().isDisabled())
                .as("the active version")
                .isTrue();
    }

    /// The window of this test is narrower than the smallest one supported.
    private void assertChangesAreShownInFull(FxRobot robot) {
        robot.interact(() -> {
            rooms.shell().applyCss();
            rooms.shell().layout();
        });
        assertThat(robot.lookup("#schema-differences .label").queryAllAs(Label.class))
                .hasSize(6)
                .noneMatch(Label::isTextTruncated);
    }

    private static void fire(FxRobot robot, String query) {
        robot.interact(() -> robot.lookup(query).queryAs(ButtonBase.class).fire());
    }

    @Test
    void aMessageIsHeldAgainstEachVersionWhileItIsTyped(FxRobot robot) {
        go(robot, new Place.Schemas("order"));
        seen(robot, "#schema-version-3");
        robot.interact(() ->
                robot.lookup("#schema-message").queryAs(TextInputControl.class).setText("{\"id\": 1}"));
        await().until(() -> robot.lookup("region is missing").tryQuery().isPresent());
        assertThat(robot.lookup("valid").queryAllAs(Label.class)).hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void aFaultIsNamedWithItsLineBeforeAnythingIsSaved(FxRobot robot) {
        go(robot, new Place.Schemas(""));
        seen(robot, "#schema-version-3");
        robot.clickOn("#schema-new");
        robot.clickOn("#schema-name").write("wagon");
        TextInputControl text = robot.lookup("#schema-text").queryAs(TextInputControl.class);
        Label verdict = robot.lookup("#schema-verdict").queryAs(Label.class);
        robot.interact(() -> text.setText("bad"));
        await().until(() -> verdict.getText().equals("Line 3: amount has no type"));
        fire(robot, "#schema-example");
        assertThat(text.getText()).isEqualTo(SchemaExamples.of("json"));
        await().until(() -> verdict.getText().equals("The schema is valid."));
        robot.interact(() -> robot.lookup("#dialog-act").queryButton().fire());
        await().until(() -> link.calls.contains("schema wagon json"));
    }

    @Test
    void aFileSuppliesDefinitionFormatAndName(FxRobot robot, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("wagon.proto"), SchemaExamples.of("protobuf"));
        robot.interact(() -> {
            SchemasModel model = new SchemasModel("", () -> link, rooms.desk().runner(), Clock.systemUTC());
            SchemaForm form = new SchemaForm(rooms.desk(), new Lifetime(), model, Optional.empty());
            form.show();
            form.open(file);
        });

        TextInputControl text = robot.lookup("#schema-text").queryAs(TextInputControl.class);
        await().until(() -> text.getText().equals(SchemaExamples.of("protobuf")));
        fire(robot, "#dialog-act");
        await().until(() -> link.calls.contains("schema wagon protobuf"));
    }

    @Test
    void aStationGetsItAndLosesIt(FxRobot robot) {
        go(robot, new Place.Stations());
        filled(robot, "#stations-table");
        go(robot, new Place.Schemas("order"));
        seen(robot, "#schema-version-3");
        robot.clickOn("#schema-attach");
        ComboBox<String> station = robot.lookup("#schema-station").queryComboBox();
        assertThat(station.getItems()).isNotEmpty().doesNotContain("orders", "audit");
        String chosen = station.getItems().getFirst();
        assertThat(robot.lookup("#dialog-act").queryButton().isDisabled()).isTrue();
        robot.interact(() -> station.setValue(chosen));
        seen(robot, "v2 would reject 0 of the last " + Figures.count(1_000) + " messages of " + chosen + ".");
        fire(robot, "#schema-enforced");
        fire(robot, "#dialog-act");
        await().until(() -> link.calls.contains("station " + chosen + " has schema order, enforced true"));
        seen(robot, "Undo");
        fire(robot, "#act-schema-detach");
        await().until(() -> link.calls.contains("station orders has schema , enforced null"));
    }
}
