package dev.stationmaster.desktop.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.link.MachineCheck;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preview.PreviewAttention;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.gateway.contract.ProduceRequest;
import dev.stationmaster.testing.TestRun;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import javafx.collections.ListChangeListener;
import javafx.collections.ObservableList;
import javafx.geometry.Bounds;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

class ConsoleWindowTest extends WindowTest {

    /// TestFX looks for it in the class itself.
    @Start
    void start(Stage stage) {
        open(stage);
        rooms.desk().navigator().go(new Place.Cluster());
    }

    @Test
    void keysLeadToThePlacesAndThePaletteToAStation(FxRobot robot) {
        robot.press(KeyCode.CONTROL).type(KeyCode.DIGIT2).release(KeyCode.CONTROL);
        seen(robot, "#screen-stations");
        seen(robot, "#stations-table");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> robot.lookup("#stations-table")
                                .<TableView<?>>query()
                                .getItems()
                                .size()
                        == link.stations().stations().size());
        robot.press(KeyCode.CONTROL).type(KeyCode.K).release(KeyCode.CONTROL);
        robot.write("pay mes");
        robot.type(KeyCode.ENTER);
        seen(robot, "#screen-station-messages");
        assertThat(rooms.desk().navigator().place()).isEqualTo(Place.Messages.newest("payments"));
    }

    @Test
    void aMessageIsChangedAndSentAgainWithItsHeaders(FxRobot robot) {
        go(robot, Place.Messages.newest("orders"));
        filled(robot, "#messages-table");
        robot.interact(() -> robot.lookup("#messages-table")
                .<TableView<?>>query()
                .getSelectionModel()
                .select(1));
        int partition = robot.lookup("#messages-table")
                .<TableView<MessagesView.Message>>query()
                .getSelectionModel()
                .getSelectedItem()
                .partition();
        robot.interact(() -> robot.lookup("#act-send-again").queryButton().fire());
        robot.interact(() -> robot.lookup("#replay-edit").queryButton().fire());
        TextArea body = robot.lookup("#send-body").query();
        assertThat(body.getText()).startsWith("{\"id\":88212,");
        robot.interact(() -> body.setText("{\"id\": }"));
        assertThat(robot.lookup("#send-problem").<Label>query().getText()).contains("line 1, column 8");
        robot.interact(() -> body.setText("{\"id\":1}"));
        assertThat(robot.lookup("#send-problem").<Label>query().getText()).isEmpty();
        robot.interact(() -> robot.lookup("#dialog-act").queryButton().fire());
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(link.sent)
                        .isEqualTo(new ProduceRequest(
                                null, "{\"id\":1}", Map.of("region", "us", "trace", "7f3a9121"), partition)));
    }

    @Test
    void theTitleAndTheBadgeShowTheWorstProblem(FxRobot robot) {
        link.attention = PreviewAttention::six;
        robot.interact(rooms.shell()::refreshTitle);
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> robot.interact(() -> {
                    rooms.shell().refreshTitle();
                    assertThat(rooms.shell().title().getValue())
                            .startsWith("Critical: ")
                            .endsWith("(+6 more) – Stationmaster");
                    assertThat(robot.lookup("#cluster-badge")
                                    .queryButton()
                                    .getGraphic()
                                    .lookup(".tone-bad"))
                            .isNotNull();
                }));
    }

    /// Nodes that are made again for the same figures were most of what the console did.
    @Test
    void figuresThatStayMakeNothingAnew(FxRobot robot) {
        robot.interact(() -> rooms.desk().navigator().go(new Place.Station("orders")));
        seen(robot, "#railway-map");
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        robot.lookup("#station-summary .banner-lead").tryQuery().isPresent()
                                && robot.lookup("#status-nodes").queryButton().getGraphic() != null);
        List<Node> before = drawn(robot);
        link.calls.clear();
        while (link.calls.stream().filter("station orders"::equals).count() < 3) {
            robot.interact(rooms.shell()::tick);
        }
        assertThat(drawn(robot)).isEqualTo(before);
    }

    private static List<Node> drawn(FxRobot robot) {
        return List.of(
                robot.lookup("#cluster-badge").queryButton().getGraphic(),
                robot.lookup("#status-nodes").queryButton().getGraphic(),
                robot.lookup("#station-summary .banner-lead").query(),
                robot.lookup(".cause-row").query());
    }

    @Test
    void followingMessagesCostsTwoRequestsABeat(FxRobot robot) {
        robot.interact(() -> rooms.desk().navigator().go(Place.Messages.newest("payments")));
        await().atMost(Duration.ofSeconds(60))
                .until(() -> robot.lookup("#messages-table").tryQuery().isPresent()
                        && !robot.lookup("#messages-table")
                                .<TableView<?>>query()
                                .getItems()
                                .isEmpty());
        link.calls.clear();
        int beats = 0;
        while (link.calls.stream()
                        .filter(call -> call.startsWith("messages payments newest"))
                        .count()
                < 12) {
            assertThat(beats).as("beats, with the calls %s", link.calls).isLessThan(1000);
            robot.interact(rooms.shell()::tick);
            beats++;
        }
        // What was asked for before may have come late.
        assertThat(link.calls).hasSizeLessThanOrEqualTo(2 * beats + 3);
        assertThat(link.calls).contains("station payments");
    }

    @Test
    void aClusterThatWasStoppedFromElsewhereIsOfferedToBeStarted(FxRobot robot) {
        cluster.isRunning = true;
        robot.interact(() -> rooms.open(rooms.firstRun().dataProperty().get()));
        await().atMost(Duration.ofSeconds(60))
                .until(() -> rooms.desk().session().link() != link);
        cluster.isRunning = false;
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            robot.interact(rooms::tick);
            return rooms.desk().navigator().place() instanceof Place.FirstRun;
        });
        seen(robot, "#act-start");
        assertThat(rooms.desk().session().connected()).isFalse();
    }

    @Test
    void theInspectorStaysHiddenUntilItIsWanted(FxRobot robot) {
        go(robot, Place.Messages.newest("payments"));
        seen(robot, "#inspector");
        press(robot, KeyCode.I);
        assertThat(robot.lookup("#inspector").tryQuery()).isEmpty();
        go(robot, new Place.DeadLetters(""));
        filled(robot, "#dead-letters-table");
        assertThat(robot.lookup("#inspector").tryQuery()).isEmpty();
        press(robot, KeyCode.I);
        seen(robot, "#inspector");
    }

    private static void press(FxRobot robot, KeyCode letter) {
        robot.press(KeyCode.CONTROL).type(letter).release(KeyCode.CONTROL);
    }

    @Test
    void theClusterListsWhatItWasTold(FxRobot robot) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> robot.lookup("#cluster-events")
                                .<TableView<?>>query()
                                .getItems()
                                .size()
                        == 3);
    }

    @Test
    void aPortThatTheSystemKeepsIsNotCalledInUse(FxRobot robot) {
        cluster.portReserved = true;
        go(robot, new Place.FirstRun());
        seen(robot, ".port-taken");
        assertThat(robot.lookup(".port-taken").<Label>query().getText())
                .contains("monitor 8222")
                .contains("reserved by the operating system")
                .doesNotContain("in use");
        assertThat(robot.lookup("#act-start").queryButton().isDisabled()).isTrue();
        assertThat(robot.lookup("#free-ports").query().isVisible()).isTrue();
    }

    @Test
    void aTemplateIsSentManyTimesAndStaysForTheNext(FxRobot robot) {
        go(robot, Place.Messages.newest("payments"));
        seen(robot, "#act-message-send");
        robot.interact(() -> robot.lookup("#act-message-send").queryButton().fire());
        robot.interact(() -> {
            robot.lookup("#send-body").<TextArea>query().setText("{\"n\": ${seq}}");
            robot.lookup("#send-times").<TextField>query().setText("0");
        });
        assertThat(robot.lookup("#dialog-act").queryButton().isDisabled()).isTrue();
        assertThat(robot.lookup("#send-problem").<Label>query().getText()).contains("between 1 and 100,000");
        robot.interact(() -> {
            robot.lookup("#send-times").<TextField>query().setText("3");
            robot.lookup("#send-rate").<TextField>query().setText("1000");
            robot.lookup("#send-headers").<TextArea>query().setText("trace: 7");
            robot.lookup("#send-key").<TextField>query().setText("c9");
            robot.lookup("#send-id").<TextField>query().setText("id");
        });
        assertThat(robot.lookup("#send-problem").<Label>query().getText()).contains("stored only once");
        robot.interact(() -> {
            robot.lookup("#send-id").<TextField>query().setText("id-${seq}");
        });
        assertThat(robot.lookup("#send-problem").<Label>query().getText()).isEmpty();
        robot.interact(() -> robot.lookup("#dialog-act").queryButton().fire());
        await().atMost(Duration.ofSeconds(60))
                .until(() -> new ProduceRequest(
                                null, "{\"n\": 3}", Map.of("trace", "7"), null, true, "c9", "id-3", null)
                        .equals(link.sent));
        robot.interact(() -> robot.lookup("#act-message-send").queryButton().fire());
        assertThat(robot.lookup("#send-body").<TextArea>query().getText()).isEqualTo("{\"n\": ${seq}}");
        assertThat(robot.lookup("#send-key").<TextField>query().getText()).isEqualTo("c9");
    }

    @Test
    void aDuplicateIsReportedAsAWarning(FxRobot robot) {
        go(robot, Place.Messages.newest("payments"));
        seen(robot, "#act-message-send");
        // Notices expire, so they are recorded as they appear.
        List<Boolean> warnings = new CopyOnWriteArrayList<>();
        ObservableList<Node> notices = rooms.desk().notices().node().getChildrenUnmodifiable();
        robot.interact(() -> notices.addListener((ListChangeListener<Node>) change -> {
            while (change.next()) {
                change.getAddedSubList().forEach(notice -> warnings.add(notice.lookup(".tone-warn") != null));
            }
        }));
        for (int count : List.of(1, 2)) {
            robot.interact(() -> robot.lookup("#act-message-send").queryButton().fire());
            robot.interact(() -> robot.lookup("#send-id").<TextField>query().setText("payment-1"));
            robot.interact(() -> robot.lookup("#dialog-act").queryButton().fire());
            await().atMost(Duration.ofSeconds(60)).until(() -> warnings.size() == count);
        }
        assertThat(warnings).containsExactly(false, true);
    }

    @Test
    void theFiguresOfANodeAreNotTruncated(FxRobot robot) {
        seen(robot, "#act-node-3-kill");
        robot.interact(() -> {
            rooms.shell().applyCss();
            rooms.shell().layout();
            assertThat(robot.lookup(".node-value").queryAllAs(Label.class))
                    .isNotEmpty()
                    .allSatisfy(value -> assertThat(value.getWidth()).isGreaterThanOrEqualTo(value.prefWidth(-1)));
        });
    }

    @Test
    void theHolderOfTheStandardPortsAndItsSuccessorAreNamed(FxRobot robot) {
        seen(robot, "#act-node-1-kill");
        assertThat(robot.lookup("#cluster-standard-ports").<Label>query().getText())
                .isEqualTo("Node 1 holds the standard ports.");
        robot.interact(() -> robot.lookup("#act-node-1-kill").queryButton().fire());
        seen(robot, "#dialog-act");
        assertThat(robot.lookup(".dialog-text").<Label>query().getText())
                .contains("Node 2 takes over the standard ports")
                .doesNotContain("stay disconnected");
        robot.interact(() -> robot.lookup("#dialog-cancel").queryButton().fire());
    }

    @Test
    void killAsksFirstAndIsCalledOnce(FxRobot robot) {
        seen(robot, "#act-node-3-kill");
        // A mouse click can miss a button that is still being laid out.
        robot.interact(() -> robot.lookup("#act-node-3-kill").queryButton().fire());
        seen(robot, "#dialog-act");
        assertThat(robot.lookup("#dialog-cancel").queryButton().isFocused()).isTrue();
        assertThat(robot.lookup(".dialog-text").<Label>query().getText())
                .contains("No station becomes unavailable.", "AMQP at 127.0.0.1:5692) stay disconnected");
        assertThat(link.calls).doesNotContain("node 3 KILL");
        robot.interact(() -> {
            robot.lookup("#dialog-act").queryButton().fire();
            assertThat(rooms.shell().lookup("#dialog-act"))
                    .as("the target of a second click")
                    .isNull();
        });
        await().atMost(Duration.ofSeconds(60)).until(() -> link.calls.contains("node 3 KILL"));
        assertThat(link.calls.stream().filter("node 3 KILL"::equals)).hasSize(1);
    }

    @Test
    void removingAStationNeedsItsNameTyped(FxRobot robot) {
        robot.press(KeyCode.CONTROL).type(KeyCode.DIGIT2).release(KeyCode.CONTROL);
        seen(robot, "#stations-table");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> !robot.lookup("#stations-table")
                        .<TableView<?>>query()
                        .getItems()
                        .isEmpty());
        robot.interact(() -> robot.lookup("#stations-table")
                .<TableView<?>>query()
                .getSelectionModel()
                .select(0));
        robot.clickOn("#act-station-remove");
        seen(robot, "#dialog-typed");
        Button act = robot.lookup("#dialog-act").queryButton();
        assertThat(act.isDisabled()).isTrue();
        robot.type(KeyCode.ENTER);
        assertThat(link.calls).doesNotContain("remove audit");
        robot.clickOn("#dialog-typed").write("audit");
        assertThat(act.isDisabled()).isFalse();
        robot.interact(() -> robot.lookup("#dialog-act").queryButton().fire());
        await().atMost(Duration.ofSeconds(60)).until(() -> link.calls.contains("remove audit"));
    }

    @Test
    void whatCanBeDoneIsOfferedByKeyAndPaletteAndAsACommand(FxRobot robot) {
        robot.interact(() -> rooms.desk().navigator().go(new Place.Stations()));
        seen(robot, "#stations-table");
        TableView<?> table = robot.lookup("#stations-table").query();
        await().until(() -> !table.getItems().isEmpty());
        assertThat(robot.lookup("#act-station-remove").queryButton().isDisabled())
                .isTrue();
        robot.interact(() -> {
            table.requestFocus();
            table.getSelectionModel().select(0);
        });
        robot.type(KeyCode.DELETE);
        seen(robot, "#dialog-typed");
        robot.type(KeyCode.ESCAPE);
        robot.press(KeyCode.CONTROL).type(KeyCode.K).release(KeyCode.CONTROL);
        robot.interact(
                () -> robot.lookup("#palette-field").queryTextInputControl().setText("command rm audit"));
        robot.type(KeyCode.ENTER);
        assertThat(clipboard(robot)).isEqualTo("stationmaster station rm audit --yes");
        robot.press(KeyCode.CONTROL).type(KeyCode.N).release(KeyCode.CONTROL);
        seen(robot, "#create-advanced");
    }

    private static String clipboard(FxRobot robot) {
        AtomicReference<String> text = new AtomicReference<>();
        robot.interact(() -> text.set(Clipboard.getSystemClipboard().getString()));
        return text.get();
    }

    @Test
    void aScreenThatWasLeftIsForgotten(FxRobot robot) {
        List<Place> places = List.of(
                new Place.Cluster(),
                Place.Overview.ALL,
                new Place.Follow("4711"),
                new Place.Stations(),
                new Place.Station("orders"),
                Place.Messages.newest("orders"),
                new Place.Groups(),
                new Place.Group("orders", "billing"),
                new Place.Order("orders", "billing"),
                new Place.Journey("orders", 2, 12_377),
                new Place.DeadLetters(""),
                new Place.Connect());
        List<WeakReference<Screen>> seen = new ArrayList<>();
        for (int round = 0; round < TestRun.repetitions(2, 50); round++) {
            robot.interact(() -> places.forEach(place -> {
                rooms.desk().navigator().go(place);
                seen.add(new WeakReference<>(rooms.shell().screen()));
            }));
        }
        robot.interact(() -> rooms.desk().navigator().go(new Place.Settings()));
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            System.gc();
            assertThat(seen).allMatch(left -> left.get() == null);
        });
    }

    @Test
    void theFocusStaysWhereItIsWhileFiguresChange(FxRobot robot) {
        for (String id : List.of("#status-lag", "#act-node-1-stop", "#nav-stations")) {
            seen(robot, id);
            robot.interact(() -> robot.lookup(id).query().requestFocus());
            long asked = link.calls.size();
            robot.interact(() -> {
                link.wounded = !link.wounded;
                rooms.shell().tick();
            });
            await().atMost(Duration.ofSeconds(60)).until(() -> link.calls.size() > asked);
            robot.interact(() -> {});
            assertThat(robot.lookup(id).query().isFocused()).as(id).isTrue();
        }
    }

    @Test
    void tabLeadsFromTheSideBarToThePageAndThenToTheStatus(FxRobot robot) {
        seen(robot, "#act-node-1-stop");
        robot.interact(() -> robot.lookup("#nav-settings").query().requestFocus());
        List<String> order = new ArrayList<>();
        while (!order.contains("status-nodes")) {
            assertThat(order).as("ways of Tab").hasSizeLessThan(60);
            robot.type(KeyCode.TAB);
            order.add(String.valueOf(robot.lookup("#nav-settings")
                    .query()
                    .getScene()
                    .getFocusOwner()
                    .getId()));
        }
        assertThat(order).contains("act-cluster-stop", "act-node-1-stop");
        assertThat(order).doesNotContain("nav-cluster", "palette-open");
    }

    @Test
    void anAddressLeadsBackToWhatWasSeen(FxRobot robot) {
        robot.press(KeyCode.CONTROL).type(KeyCode.L).release(KeyCode.CONTROL);
        assertThat(robot.lookup("#palette-field").queryTextInputControl().getText())
                .isEqualTo("cluster");
        robot.interact(() -> robot.lookup("#palette-field")
                .queryTextInputControl()
                .setText("stations/orders/messages?partition=2&from=oldest"));
        robot.type(KeyCode.ENTER);
        await().atMost(Duration.ofSeconds(60)).until(() -> link.calls.contains("messages orders oldest 2"));
        assertThat(rooms.desk().navigator().place()).isEqualTo(new Place.Messages("orders", 2, "oldest"));
        robot.press(KeyCode.ALT).type(KeyCode.LEFT).release(KeyCode.ALT);
        seen(robot, "#screen-cluster");
        robot.press(KeyCode.ALT).type(KeyCode.RIGHT).release(KeyCode.ALT);
        seen(robot, "#screen-station-messages");
        assertThat(robot.lookup("#messages-partition").queryComboBox().getValue())
                .isEqualTo(2);
        robot.interact(() -> robot.lookup("#tab-messages").query().requestFocus());
        robot.type(KeyCode.BACK_SPACE);
        assertThat(rooms.desk().navigator().place()).isEqualTo(new Place.Station("orders"));
    }

    @Test
    void escapeClosesTheNearestThing(FxRobot robot) {
        robot.press(KeyCode.CONTROL).type(KeyCode.K).release(KeyCode.CONTROL);
        assertThat(robot.lookup("#palette-field").query().isFocused()).isTrue();
        robot.type(KeyCode.ESCAPE);
        assertThat(robot.lookup("#palette-field")
                        .query()
                        .getParent()
                        .getParent()
                        .isVisible())
                .isFalse();
    }

    @Test
    void aReleaseThatWasInstalledIsOfferedUntilTheClusterIsRestarted(FxRobot robot) throws Exception {
        go(robot, new Place.Cluster());
        seen(robot, "#upgrade-strip");
        var strip = robot.lookup("#upgrade-strip").query();
        assertThat(strip.isVisible()).isFalse();

        cluster.waitingRelease = "0.2.0 (6f81a191, built 2026-03-01T12:00:00Z)";
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            robot.interact(rooms.shell()::tick);
            return strip.isVisible();
        });
        assertThat(((Label) Camera.find(strip, ".label")).getText()).contains("Restart the cluster to use 0.2.0");
        robot.interact(() -> robot.lookup("#act-cluster-restart").queryButton().fire());
        seen(robot, "#dialog-act");
        robot.interact(() -> robot.lookup("#dialog-act").queryButton().fire());

        await().atMost(Duration.ofSeconds(60)).until(() -> !strip.isVisible());
        assertThat(cluster.waitingRelease).isEmpty();
    }

    @Test
    void aMessageThatIsRefusedIsToldInItsDialog(FxRobot robot) {
        go(robot, new Place.Station("payments"));
        robot.interact(() -> robot.lookup("#act-message-send").queryButton().fire());
        link.down = true;
        robot.interact(() -> robot.lookup("#dialog-act").queryButton().fire());

        Label refusal = robot.lookup("#send-refusal").query();
        await().atMost(Duration.ofSeconds(60)).until(() -> refusal.getText().contains("does not answer"));
    }

    @Test
    void aMessageOfAnotherDayIsShownWithThatDay(FxRobot robot) {
        go(robot, Place.Messages.newest("orders"));
        TableView<MessagesView.Message> table = filled(robot, "#messages-table");
        seen(robot, Figures.dayMillis(table.getItems().getFirst().storedMillis()));
    }

    @Test
    void littleMemoryAndABadFolderAreToldBeforeTheStart(FxRobot robot) {
        cluster.machine = new MachineCheck(MachineCheck.Folder.NOT_WRITABLE, 0, 0, 512_000_000);
        go(robot, new Place.FirstRun());
        seen(robot, "this directory is not writable");
        seen(robot, "only 512 MB of memory; about 1 GB is needed under load");
    }

    @Test
    void fiveNodesAndAMessageFitTheSmallestWindow(FxRobot robot) {
        seen(robot, "#node-3");
        link.nodes = 5;
        await().atMost(Duration.ofSeconds(60))
                .until(() -> robot.interact(rooms.shell()::tick)
                        .lookup("#node-5")
                        .tryQuery()
                        .isPresent());
        awaitInWindow(robot, "#node-5");
        awaitInWindow(robot, ".services");
        assertThat(place(robot, "#node-5").intersects(place(robot, ".services")))
                .isFalse();

        go(robot, Place.Messages.newest("orders"));
        TableView<?> table = filled(robot, "#messages-table");
        robot.interact(() -> table.getSelectionModel().select(0));
        awaitInWindow(robot, "#payload-copy");
        awaitInWindow(robot, "#act-tone");
    }

    @Test
    void soDoesAGroupWithAllItsButtons(FxRobot robot) {
        go(robot, new Place.Group("orders", "billing"));
        filled(robot, "#group-partitions");
        awaitInWindow(robot, "#act-group-strict");
        assertThat(place(robot, "#screen-group").getMaxX())
                .isLessThanOrEqualTo(rooms.shell().getScene().getWidth());
        awaitInWindow(robot, "#act-reset-open");
    }

    @Test
    void largeTextIsKeptAndTheViewFollowsTheFocus(FxRobot robot) {
        go(robot, new Place.Settings());
        seen(robot, "#size-200");
        double usual = place(robot, "#act-tone").getHeight();
        robot.interact(() -> robot.lookup("#size-200").<ToggleButton>query().fire());
        assertThat(place(robot, "#act-tone").getHeight()).isEqualTo(2 * usual);
        assertThat(place(robot, "#act-tone").getMinX())
                .isGreaterThan(rooms.shell().getWidth());
        assertThat(rooms.desk().preferences().get("size", "")).isEqualTo("200");

        robot.interact(() -> robot.lookup("#act-tone").query().requestFocus());
        awaitInWindow(robot, "#act-tone");
    }

    @Test
    void inALowWindowTheSidebarAndThePageFollowTheFocus(FxRobot robot) {
        go(robot, new Place.Users());
        seen(robot, "#users-station");
        robot.interact(() -> {
            Group root = new Group();
            rooms.shell().getScene().setRoot(root);
            rooms.shell().setManaged(false);
            rooms.shell().resize(960, 280);
            root.getChildren().add(rooms.shell());
        });
        for (String id : List.of("#nav-settings", "#users-station")) {
            assertThat(place(robot, id).getMaxY()).isGreaterThan(280);
            robot.interact(() -> robot.lookup(id).query().requestFocus());
            awaitInWindow(robot, id);
        }
    }

    private void awaitInWindow(FxRobot robot, String id) {
        await(id)
                .atMost(Duration.ofSeconds(60))
                .until(() -> rooms.shell().getLayoutBounds().contains(place(robot, id)));
    }

    private Bounds place(FxRobot robot, String id) {
        robot.interact(() -> {
            rooms.shell().applyCss();
            rooms.shell().layout();
        });
        Node node = robot.lookup(id).query();
        return node.localToScene(node.getLayoutBounds());
    }
}
