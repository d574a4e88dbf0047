package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.stationmaster.desktop.boot.ConsoleRooms;
import dev.stationmaster.desktop.cluster.ClusterOptions;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.MachineAddress;
import dev.stationmaster.desktop.cluster.PortSurvey;
import dev.stationmaster.desktop.control.Payload;
import dev.stationmaster.desktop.feature.connect.ClientOrigin;
import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.link.LocalCluster.PortCheck;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shots.FxThreadExtension;
import dev.stationmaster.desktop.snippets.Snippets;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.gateway.contract.ConnectView;
import dev.stationmaster.gateway.contract.MessagesView.Message;
import dev.stationmaster.metadata.DirectoryKind;
import dev.stationmaster.metadata.OwnedDirectory;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.StandstillGuard;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestRun;
import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import jfx.incubator.scene.control.richtext.CodeArea;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import tools.jackson.databind.json.JsonMapper;

/// From an empty folder to the first message on the screen: two times Enter, a real cluster, no other input.
@ExtendWith(FxThreadExtension.class)
@NeedsPosix
@StartsProcesses
class OneClickTest {
    @TempDir
    static Path folder;

    private final FxTaskRunner runner = new FxTaskRunner();
    private final SupervisedCluster local = new SupervisedCluster(folder.resolve("data"));
    private ConsoleRooms rooms;

    @Start
    void open(Stage stage) {
        Theme theme = new Theme(Tone.LIGHT);
        rooms = new ConsoleRooms(
                local,
                new Session(),
                theme,
                runner,
                Preferences.read(folder.resolve("preferences")),
                Clock.systemUTC());
        rooms.firstRun().freePortsProperty().set(true);
        Scene scene = new Scene(rooms.shell(), 960, 900);
        theme.dress(scene);
        stage.setScene(scene);
        stage.show();
        runner.every(Duration.ofSeconds(1), rooms.shell()::tick);
    }

    @AfterEach
    void stop() {
        local.stop(local.defaultData());
        runner.close();
    }

    /// Criteria 1 and 18 of the console. This process holds the ports of clients and of the database.
    @Test
    void oneClickStartsAClusterAndTheFirstMessageIsSeenWithItsLag(FxRobot robot) throws Exception {
        List<PortCheck> offered;
        Map<String, Integer> ports = savePorts(local.defaultData());
        try (var _ = new ServerSocket(ports.get("client"), 1, InetAddress.getLoopbackAddress());
                var _ = new ServerSocket(ports.get("postgres"), 1, InetAddress.getLoopbackAddress())) {
            offered = offered(ports);
            firstMessage(robot);
        }
        snippetsHave(offered);

        StandstillGuard.moved("started");
        aGroupThatDoesNotRead();
        robot.clickOn("#tab-overview");
        seen(robot, "#railway-map", 60);
        await().atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(() -> {
            Node map = robot.lookup("#railway-map").query();
            assertThat(map.getAccessibleText()).contains("group readers has a lag of 1");
        });
        anOrderCheckPasses(robot);
        StandstillGuard.moved("checked the order");
        aClientIsAwaited(robot);
        StandstillGuard.moved("a client arrived");
        if (TestRun.isLong()) {
            otherDevicesAreAllowed(robot, offered);
            StandstillGuard.moved("restarted");
        }
    }

    /// The ports that were moved stay moved, although the first ones are free again.
    private void otherDevicesAreAllowed(FxRobot robot, List<PortCheck> offered) throws Exception {
        ConsoleLink before = rooms.desk().session().link();
        robot.interact(() -> rooms.desk().navigator().go(new Place.Settings()));
        seen(robot, "#setting-network", 60);
        robot.interact(() -> robot.lookup("#setting-network").queryButton().fire());
        seen(robot, "#network-dialog", 60);
        robot.interact(() -> {
            robot.lookup("#network-devices").<CheckBox>query().setSelected(true);
            robot.lookup("#network-password").queryTextInputControl().setText("a long secret");
            robot.lookup("#network-repeated").queryTextInputControl().setText("a long secret");
            robot.lookup("#dialog-act").queryButton().fire();
        });
        await().atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(rooms.desk().session().link())
                        .as("%s", texts(robot))
                        .isNotSameAs(before));
        snippetsHave(offered);
        ConnectView view = rooms.desk().session().link().connect();
        assertThat(view.host()).isEqualTo("0.0.0.0");
        // The second origin is this machine's network address, if it has one.
        ConnectView fromOutside =
                ClientOrigin.ofLocalCluster(MachineAddress.all()).get(1).apply(view);
        try (Connection connection = client(fromOutside)) {
            assertThat(connection.jetStreamManagement().getMessage("hello$1", 1).getData())
                    .isNotEmpty();
        }
    }

    private void anOrderCheckPasses(FxRobot robot) {
        robot.clickOn("#tab-ordering");
        seen(robot, "#act-order-check", 60);
        robot.interact(() -> robot.lookup("#act-order-check").queryButton().fire());
        seen(robot, "#check-messages", 60);
        robot.interact(() -> {
            robot.lookup("#check-messages").queryTextInputControl().setText("20");
            robot.lookup("#dialog-act").queryButton().fire();
        });
        seen(robot, "#check-report", 120);
        assertThat(texts(robot)).contains("Order check passed");
        robot.interact(() -> robot.lookup("#dialog-cancel").queryButton().fire());
    }

    /// `CommandsTest` runs the other snippets.
    private void aClientIsAwaited(FxRobot robot) throws Exception {
        robot.clickOn("#nav-services");
        seen(robot, "#screen-services", 60);
        robot.clickOn("#act-connect");
        seen(robot, "#connect-arrival", 60);
        assertThat(texts(robot)).contains("Waiting for your client…");
        ConsoleLink link = rooms.desk().session().link();
        CopiedSnippets.run(
                Snippets.of(link.connect(), link.password()).getFirst(),
                folder.resolve("snippets"),
                () -> await().atMost(Duration.ofSeconds(60))
                        .untilAsserted(() -> assertThat(texts(robot))
                                .doesNotContain("Waiting for your client…")
                                .anyMatch(text -> text.contains(" me joined "))));
    }

    @Test
    @LongRunOnly
    void aCancelledStartLeavesNoProcessAndSaysSo(FxRobot robot) throws IOException {
        Path data = folder.resolve("cancelled");
        savePorts(data);
        seen(robot, "#act-start", 60);
        robot.interact(() -> rooms.firstRun().dataProperty().set(data));
        robot.interact(() -> robot.lookup("#act-start").queryButton().fire());
        await().atMost(Duration.ofMinutes(4))
                .until(() -> processes(data).stream().anyMatch(line -> line.contains("postgres -D")));
        robot.interact(() -> robot.lookup("#act-cancel").queryButton().fire());
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                robot.lookup("#first-problem").<Label>query().getText())
                        .contains("Startup was canceled. Nothing is running."));
        assertThat(processes(data)).isEmpty();
        assertThat(local.running(data)).isEmpty();
    }

    private static List<String> processes(Path data) {
        return ProcessHandle.allProcesses()
                .map(process -> process.info().commandLine().orElse(""))
                .filter(line -> line.contains(data.toString()))
                .toList();
    }

    /// Saves random ports in place of the standard ones, which other programs may take at any time.
    private static Map<String, Integer> savePorts(Path data) throws IOException {
        Map<String, Integer> ports = new HashMap<>();
        PortSurvey.of(ClusterOptions.builder(new DataDirectory(data))
                        .portsAuto(true)
                        .build())
                .forEach(found -> ports.put(found.key().name().toLowerCase(Locale.ROOT), found.port()));
        OwnedDirectory.claim(data, DirectoryKind.CLUSTER);
        Files.writeString(
                data.resolve("network.json"), JsonMapper.shared().writeValueAsString(Map.of("portBases", ports)));
        return ports;
    }

    /// Says who holds the client port, and moves only that and the database's.
    private List<PortCheck> offered(Map<String, Integer> ports) {
        Path data = local.defaultData();
        assertThat(local.check(new LocalCluster.Plan(1, data, false)))
                .filteredOn(check -> check.finding() != PortCheck.Finding.FREE)
                .singleElement()
                .satisfies(check -> {
                    assertThat(check.port()).isEqualTo(ports.get("client"));
                    assertThat(check.holder()).matches(".+ \\(pid \\d+\\)");
                });
        List<PortCheck> offered = local.check(new LocalCluster.Plan(1, data, true));
        assertThat(offered).extracting(PortCheck::finding).containsOnly(PortCheck.Finding.FREE);
        assertThat(offered)
                .filteredOn(check -> check.port() != ports.get(check.service()))
                .extracting(PortCheck::service)
                .containsExactly("client", "postgres");
        return offered;
    }

    private void snippetsHave(List<PortCheck> offered) {
        ConnectView view = rooms.desk().session().link().connect();
        assertThat(offered).extracting(PortCheck::port).contains(view.clientPort(), view.websocketPort());
        String ports =
                offered.stream().map(check -> String.valueOf(check.port())).collect(Collectors.joining("|"));
        assertThat(Snippets.of(view, "memphis"))
                .allSatisfy(snippet -> assertThat(snippet.code())
                        .containsPattern("\\b(" + ports + ")\\b")
                        .doesNotContainPattern("\\b(6666|7770|8222|4444|9000|7777)\\b"));
    }

    private void firstMessage(FxRobot robot) throws Exception {
        seen(robot, "#act-start", 60);
        robot.type(KeyCode.ENTER);
        seen(robot, "#act-first-send", 240);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> robot.lookup("#act-first-send").query().isFocused());
        robot.type(KeyCode.ENTER);
        seen(robot, "#screen-station-messages", 60);
        await().atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(() -> {
            TableView<Message> table = robot.lookup("#messages-table").query();
            assertThat(table.getItems()).hasSize(1);
            assertThat(table.getSelectionModel().getSelectedItem())
                    .isNotNull()
                    .extracting(Message::sequence)
                    .isEqualTo(1L);
        });

        await().atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(() -> {
            assertThat(robot.lookup("#payload-form").<ComboBox<?>>query().getValue())
                    .isEqualTo(Payload.Form.JSON);
            assertThat(robot.lookup("#payload-lines").<CodeArea>query().getText())
                    .contains("\"hello\": \"world\"");
        });
        try (Connection connection = client()) {
            byte[] stored =
                    connection.jetStreamManagement().getMessage("hello$1", 1).getData();
            assertThat(new String(stored, StandardCharsets.UTF_8)).isEqualTo("{\n  \"hello\": \"world\"\n}\n");
        }
    }

    /// A consumer group that has read nothing, made as any NATS client makes it.
    private void aGroupThatDoesNotRead() throws Exception {
        try (Connection connection = client()) {
            connection
                    .jetStreamManagement()
                    .addOrUpdateConsumer(
                            "hello$1",
                            ConsumerConfiguration.builder()
                                    .durable("readers")
                                    .ackPolicy(AckPolicy.Explicit)
                                    .build());
        }
    }

    private Connection client() throws Exception {
        return client(rooms.desk().session().link().connect());
    }

    private Connection client(ConnectView connect) throws Exception {
        Options options = Options.builder()
                .server("nats://" + connect.clients().getFirst())
                .userInfo(connect.user(), rooms.desk().session().link().password())
                .connectionTimeout(Duration.ofSeconds(60))
                .build();
        return Nats.connect(options);
    }

    private static void seen(FxRobot robot, String id, int seconds) {
        await().atMost(Duration.ofSeconds(seconds))
                .untilAsserted(() -> assertThat(robot.lookup(id).tryQuery())
                        .as("%s among %s", id, texts(robot))
                        .isPresent());
    }

    private static List<String> texts(FxRobot robot) {
        return robot.lookup(node -> node instanceof Labeled).queryAll().stream()
                .map(node -> ((Labeled) node).getText())
                .filter(text -> text != null && !text.isBlank())
                .toList();
    }
}
