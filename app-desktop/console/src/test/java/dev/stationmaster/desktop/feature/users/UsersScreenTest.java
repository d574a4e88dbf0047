package dev.stationmaster.desktop.feature.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.shell.WindowTest;
import dev.stationmaster.gateway.contract.Role;
import dev.stationmaster.gateway.contract.UserKind;
import dev.stationmaster.gateway.contract.UserRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Labeled;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class UsersScreenTest extends WindowTest {
    /// TestFX looks for it in the class itself.
    @Start
    void start(Stage stage) {
        open(stage);
    }

    private static void press(FxRobot robot, String id) {
        robot.interact(() -> robot.lookup(id).queryButton().fire());
    }

    private static void type(FxRobot robot, String id, String text) {
        robot.interact(() -> robot.lookup(id).queryTextInputControl().setText(text));
    }

    @Test
    void aShortPasswordIsAllowedByAnOption(FxRobot robot) {
        go(robot, new Place.Users());
        filled(robot, "#applications-table");

        press(robot, "#act-user-add");
        type(robot, "#user-name", "guest");
        type(robot, "#user-password", "guest");
        robot.interact(() ->
                robot.lookup("#user-password-short").queryAs(CheckBox.class).fire());
        press(robot, "#dialog-act");
        seen(robot, "#user-made");
        press(robot, "#dialog-cancel");

        assertThat(link.calls)
                .anyMatch(call -> call.contains("name=guest") && call.contains("allowShortPassword=true"));
    }

    @Test
    void aUserIsMadeWithAPasswordShownOnceGetsAnotherRoleAndIsRemovedWithHisConnectionsNamed(FxRobot robot) {
        go(robot, new Place.Users());
        filled(robot, "#applications-table");
        type(robot, "#users-station", "orders");
        assertThat(robot.lookup("#users-verdict").queryLabeled().getText())
                .isEqualTo("billing can read orders, but cannot write to it.");

        press(robot, "#act-user-add");
        type(robot, "#user-name", "shop");
        type(robot, "#role-write", "orders*, audit");
        press(robot, "#dialog-act");
        seen(robot, "#user-made");
        Role writer = new Role(List.of(), List.of("audit", "orders*"), List.of(), List.of());
        assertThat(link.calls).contains("add " + new UserRequest("shop", UserKind.APPLICATION, null, writer, ""));
        assertThat(robot.lookup("#user-made").queryTextInputControl().getText()).hasSize(24);
        press(robot, "#dialog-cancel");

        press(robot, "#act-user-role");
        type(robot, "#role-deny-read", "x");
        press(robot, "#dialog-act");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> !rooms.desk().dialogs().open());
        assertThat(link.calls)
                .contains("billing has "
                        + Optional.of(new Role(List.of("orders"), List.of("payments"), List.of("x"), List.of())));

        press(robot, "#act-user-role");
        List.of("#role-read", "#role-write", "#role-deny-read", "#role-deny-write")
                .forEach(field -> robot.interact(robot.lookup(field).queryTextInputControl()::clear));
        press(robot, "#dialog-act");
        String locksOut = "billing has " + Optional.of(Role.NOTHING);
        await().until(() -> robot.lookup(".tone-text-bad").queryAllAs(Labeled.class).stream()
                .anyMatch(label -> label.getText().contains("queue jobs stops passing messages")));
        assertThat(link.calls).doesNotContain(locksOut);
        press(robot, "#dialog-act");
        await().until(() -> !rooms.desk().dialogs().open());
        assertThat(link.calls).contains(locksOut);

        press(robot, "#act-user-remove");
        await().untilAsserted(() -> assertThat(
                        robot.lookup(".dialog-text").queryLabeled().getText())
                .contains("queue jobs stops", "2 connections", "10.0.0.7:51044", "10.0.0.8:51046"));
        press(robot, "#dialog-act");
        await().atMost(Duration.ofSeconds(60)).until(() -> link.calls.contains("remove user billing"));
    }
}
