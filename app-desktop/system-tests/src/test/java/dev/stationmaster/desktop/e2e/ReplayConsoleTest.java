package dev.stationmaster.desktop.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import dev.stationmaster.desktop.boot.ConsoleRooms;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.place.Place;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shots.FxThreadExtension;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.WithCluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TableView;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/// Replays with the mouse, in a window on a running cluster.
@ExtendWith(FxThreadExtension.class)
@NeedsPosix
@StartsProcesses
class ReplayConsoleTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    static Path folder;

    @WithCluster(shared = true)
    private static ProcessCluster cluster;

    private final ReplayCluster broker = ReplayCluster.of(cluster);
    private final HttpConsoleLink link = new HttpConsoleLink(
            new Credentials(URI.create(cluster.ready().get("api").asString()), "root", "memphis"));
    private final FxTaskRunner runner = new FxTaskRunner();
    private ConsoleRooms console;

    @Start
    void open(Stage stage) {
        Session session = new Session();
        session.connect(link);
        Theme theme = new Theme(Tone.LIGHT);
        console = new ConsoleRooms(
                new SupervisedCluster(folder.resolve("data")),
                session,
                theme,
                runner,
                Preferences.read(folder.resolve("preferences")),
                Clock.systemUTC());
        Scene scene = new Scene(console.shell(), 960, 900);
        theme.dress(scene);
        stage.setScene(scene);
        stage.show();
        runner.every(Duration.ofSeconds(1), console.shell()::tick);
    }

    @AfterEach
    void close() throws InterruptedException {
        runner.close();
        link.close();
        broker.close();
    }

    @Test
    void twoHundredFoundMessagesReachOneGroupInFourClicks(FxRobot robot) throws Exception {
        broker.run("station", "create", "clicked");
        List<String> texts =
                IntStream.range(0, 300).mapToObj(n -> "{\"n\":" + n + "}").toList();
        for (String text : texts) {
            broker.nats().jetStream().publish("clicked$1.final", text.getBytes(UTF_8));
        }
        broker.addGroup("clicked$1", "audit");
        broker.addGroup("clicked$1", "billing");
        await().atMost(TIMEOUT)
                .until(() -> link.groups().groups().stream()
                                .filter(row -> row.station().equals("clicked"))
                                .count()
                        == 2);
        go(robot, new Place.Messages("clicked", 0, "newest", "n < 200"));
        find(robot, "#messages-table", (TableView<?> table) -> !table.getItems().isEmpty());

        click(robot, "#act-messages-replay");
        robot.clickOn(find(
                robot, "#replay-target", (ComboBox<?> box) -> !box.getItems().isEmpty()));
        click(robot, "Group billing only");
        click(robot, "#dialog-act");

        assertThat(ReplayCluster.texts(broker.take("clicked$1", "billing", 200)))
                .isEqualTo(texts.subList(0, 200));
        await().atMost(TIMEOUT).until(() -> broker.backlog("clicked$1", "billing") == 0);
        assertThat(broker.backlog("clicked$1", "audit")).isZero();
    }

    @Test
    void aDeadLetterQueueShowsItsCauseAndResendMovesAMessageBack(FxRobot robot) throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri("amqp://root:memphis@127.0.0.1:" + cluster.protocolPort(1, "amqp"));
        try (var connection = factory.newConnection()) {
            Channel channel = connection.createChannel();
            channel.confirmSelect();
            channel.queueDeclare("clicked-dead", true, false, false, null);
            channel.queueDeclare(
                    "clicked-jobs",
                    true,
                    false,
                    false,
                    Map.of("x-dead-letter-exchange", "", "x-dead-letter-routing-key", "clicked-dead"));
            channel.basicPublish("", "clicked-jobs", null, new byte[1]);
            channel.waitForConfirmsOrDie();
            channel.basicReject(
                    channel.basicGet("clicked-jobs", false).getEnvelope().getDeliveryTag(), false);

            go(robot, new Place.Station("clicked-dead"));
            find(robot, "From queue clicked-jobs (rejected)", Node::isVisible);
            assertThat(robot.lookup("No dead letters.").tryQuery()).isEmpty();

            go(robot, new Place.Station("clicked-jobs"));
            find(robot, "rejected, waiting in a dead-letter queue", Node::isVisible);
            assertThat(robot.lookup("No dead letters.").tryQuery()).isEmpty();

            go(robot, Place.Messages.newest("clicked-dead"));
            // The note moves the buttons when it appears.
            find(robot, "#messages-queue", Node::isVisible);
            TableView<?> messages =
                    find(robot, "#messages-table", table -> !table.getItems().isEmpty());
            robot.interact(() -> messages.getSelectionModel().selectFirst());
            click(robot, "#act-send-again");
            click(robot, "#dialog-act");

            await().atMost(TIMEOUT).until(() -> channel.messageCount("clicked-dead") == 0);
            assertThat(channel.messageCount("clicked-jobs")).isOne();
        }
    }

    private void go(FxRobot robot, Place place) {
        robot.interact(() -> console.desk().navigator().go(place));
    }

    private static void click(FxRobot robot, String query) {
        robot.clickOn(find(robot, query, (Node node) -> node.isVisible() && !node.isDisabled()));
    }

    /// Waits for the node, and for the layout that gives it its position.
    private static <T extends Node> T find(FxRobot robot, String query, Predicate<T> isReady) {
        T node = await(query)
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> robot.lookup(query).match(isReady).<T>query(), isReady);
        robot.interact(() -> {
            node.getScene().getRoot().applyCss();
            node.getScene().getRoot().layout();
        });
        return node;
    }
}
