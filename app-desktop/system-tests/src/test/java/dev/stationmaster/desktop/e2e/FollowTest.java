package dev.stationmaster.desktop.e2e;

import static dev.stationmaster.testing.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import dev.stationmaster.desktop.boot.ConsoleRooms;
import dev.stationmaster.desktop.follow.FollowPath;
import dev.stationmaster.desktop.follow.Topology;
import dev.stationmaster.desktop.i18n.FollowText;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.desktop.link.MessageQuery;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.desktop.shell.Session;
import dev.stationmaster.desktop.shots.Camera;
import dev.stationmaster.desktop.shots.FxThreadExtension;
import dev.stationmaster.desktop.task.FxTaskRunner;
import dev.stationmaster.desktop.theme.Theme;
import dev.stationmaster.desktop.theme.Tone;
import dev.stationmaster.gateway.contract.FollowView;
import dev.stationmaster.gateway.contract.MessagePlace;
import dev.stationmaster.gateway.contract.MessagesView;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.WithCluster;
import io.nats.client.ConsumerContext;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.api.FxToolkit;

/// Following an ID through the stations of a real cluster, and watching a working queue.
@NeedsPosix
@StartsProcesses
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FollowTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String PASSWORD = "correct horse";
    private static final List<String> CHAIN = List.of("trail.orders", "trail.payments", "trail.shipments");

    private final List<String> queues = new ArrayList<>();

    @WithCluster(shared = true)
    private static ProcessCluster cluster;

    private HttpConsoleLink root;
    /// Reads only this test's stations, because the cluster is shared.
    private HttpConsoleLink reader;
    private Connection connection;
    private Channel channel;

    @BeforeAll
    void passAnOrderThroughThreeStations() throws Exception {
        root = link("root", "memphis");
        reader = user("trail-reader", "trail.*");
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri("amqp://root:memphis@127.0.0.1:" + cluster.protocolPort(1, "amqp"));
        connection = factory.newConnection();
        channel = connection.createChannel();
        channel.confirmSelect();
        CHAIN.forEach(station -> cli("station", "create", station));
        cli("produce", "trail.orders", "{\"orderId\":4711}");
        cli("consume", "trail.orders", "--group=payment", "--count=1", "--wait=60");
        cli("produce", "trail.payments", "{\"card\":\"secret\"}", "--header", "correlation-id=order-4711");
        cli("consume", "trail.payments", "--group=shipping", "--count=1", "--wait=60");
        cli("produce", "trail.shipments", "{\"order\":\"4711\"}");
        cli("consume", "trail.shipments", "--group=warehouse", "--count=1", "--wait=60");
        cli("produce", "trail.orders", "{\"orderId\":14711}");
    }

    @AfterEach
    void deleteQueues() throws Exception {
        for (String queue : queues) {
            channel.queueDelete(queue);
        }
        queues.clear();
    }

    @AfterAll
    void close() throws Exception {
        connection.close();
        reader.close();
        root.close();
        cli("user", "rm", "trail-reader", "--yes");
        CHAIN.forEach(station -> cli("station", "rm", station, "--yes"));
    }

    @Test
    void anOrderIsFollowedToWhereItStopped() {
        eventually(() -> {
            FollowView result = follow(reader, "4711");
            assertThat(result.hits().reversed())
                    .extracting(FollowView.Hit::station)
                    .isEqualTo(CHAIN);
            assertThat(conclusion(result))
                    .isEqualTo("warehouse acknowledged it in trail.shipments; no later message was found in the"
                            + " stations that you may read.");
        });
        eventually(() -> assertThat(cli("follow", "4711", "--limit=0").out())
                .containsSubsequence(
                        "warehouse",
                        "trail.orders  1:1",
                        "payment: acknowledged",
                        "trail.payments",
                        "trail.shipments"));
        assertThat(cli("search", "trail.payments", "order-4711").out()).contains("secret");
    }

    @Test
    void theConsoleLeadsFromOneSearchToTheMessage(@TempDir Path folder) throws Exception {
        FxToolkit.registerPrimaryStage();
        FxRobot robot = new FxThreadExtension();
        try (FxTaskRunner runner = new FxTaskRunner()) {
            Camera window = Camera.onFx(() -> openConsole(runner, folder));
            try {
                robot.targetWindow(window.scene())
                        .push(KeyCode.SHORTCUT, KeyCode.K)
                        .write("4711")
                        .type(KeyCode.ENTER);
                eventually(() -> assertThat(
                                Camera.onFx(() -> window.scene().lookup("#follow-conclusion") instanceof Label label
                                        ? label.getText()
                                        : ""))
                        .contains("trail.shipments", "no later message"));
                window.settle(1);

                robot.clickOn(Camera.<Node>onFx(() -> robot.lookup("#follow-timeline")
                        .lookup("trail.payments")
                        .query()));
                window.settle(1);
                eventually(() -> Camera.onFx(() -> {
                    ((Button) window.scene().lookup("#follow-payload")).fire();
                    return true;
                }));

                eventually(() -> assertThat(
                                Camera.onFx(() -> window.scene().lookup("#follow-correlation") instanceof Button button
                                        && button.isVisible()))
                        .isTrue());
            } finally {
                window.close();
            }
        }
    }

    private Camera openConsole(FxTaskRunner runner, Path folder) {
        Session session = new Session();
        session.connect(reader);
        Theme theme = new Theme(Tone.LIGHT);
        ConsoleRooms console = new ConsoleRooms(
                new SupervisedCluster(folder.resolve("data")),
                session,
                theme,
                runner,
                Preferences.read(folder.resolve("preferences")),
                Clock.systemUTC());
        runner.every(Duration.ofSeconds(1), console.shell()::tick);
        Camera window = new Camera(console.shell(), theme, 1280, 720);
        window.scene().getWindow().setX(0);
        window.scene().getWindow().setY(0);
        return window;
    }

    @Test
    void aRestrictedUserLearnsNothingOfOtherStations() {
        try (HttpConsoleLink clerk = user("trail-clerk", "trail.orders")) {
            FollowView first = clerk.follow(new FollowView.Query("4711", null));
            FollowView result = follow(clerk, "4711");
            assertThat(result.hits()).extracting(FollowView.Hit::station).containsExactly("trail.orders");
            assertThat(result.searched()).isEqualTo(2);
            assertThat(result.scope().stations()).isEqualTo(1);
            assertThat(result + decode(first.next())).doesNotContain("payments", "shipments", "warehouse");

            String foreign =
                    Base64.getUrlEncoder().encodeToString(bytes("1\nm trail.payments  9\nd TRAIL.payments  9"));
            eventually(() -> assertThat(clerk.follow(new FollowView.Query("4711", foreign)))
                    .isEqualTo(new FollowView(List.of(), null, 0, null, List.of())));
        } finally {
            cli("user", "rm", "trail-clerk", "--yes");
        }
    }

    @Test
    void invalidInputIsRefused() {
        assertThatThrownBy(() -> follow(root, " ")).hasMessageContaining("0 characters (expected: 1 to 256)");
        assertThatThrownBy(() -> follow(root, "x".repeat(257))).hasMessageContaining("257 characters");
        assertThatThrownBy(() -> root.follow(new FollowView.Query("x", "oldest")))
                .hasMessageContaining("'from' is not a cursor");
    }

    @Test
    void aDeadLetterIsFoundByItsHeaderAndTheEmptiedQueueIsReported() throws Exception {
        String queue = declare("trail.invoices");
        channel.basicPublish(
                "",
                queue,
                new AMQP.BasicProperties.Builder()
                        .headers(Map.of("invoice", 90210))
                        .build(),
                bytes("bad"));
        publish(queue, "later");
        channel.basicReject(take(queue), false);
        channel.basicAck(take(queue), false);

        eventually(() -> {
            FollowView result = follow(reader, "90210");
            assertThat(result.hits())
                    .singleElement()
                    .extracting(FollowView.Hit::stored)
                    .isEqualTo(false);
            assertThat(conclusion(result)).startsWith("trail.invoices consumer rejected it");
            assertThat(FollowText.gaps(result, result.gaps(), 3))
                    .singleElement()
                    .asString()
                    .contains("acknowledged messages", queue);
        });
    }

    @Test
    void aWorkingQueueShowsWhatPassedWhileItWasWatched() throws Exception {
        String queue = declare("trail.jobs");
        publish(queue, "unwatched");
        channel.basicAck(take(queue), false);
        eventually(
                () -> assertThat(root.watchMessages(queue, MessageQuery.NEWEST).messages())
                        .isEmpty());
        String[] jobs = IntStream.range(0, 80).mapToObj(i -> "job " + i).toArray(String[]::new);
        publish(queue, jobs);
        List<Long> tags = new ArrayList<>();
        while (tags.size() < jobs.length) {
            tags.add(take(queue));
            // The watch lasts as long as it is repeated.
            root.watchMessages(queue, MessageQuery.NEWEST.atMost(1));
        }
        for (long tag : tags.reversed()) {
            channel.basicAck(tag, false);
        }
        eventually(() ->
                assertThat(root.messages(queue, MessageQuery.NEWEST).messages()).isEmpty());
        assertThat(follow(reader, "job").hits()).isEmpty();
        publish(queue, "deleted");
        root.deleteMessages(queue, List.of(new MessagePlace(1, 82)));

        List<MessagesView.Message> shown =
                root.watchMessages(queue, MessageQuery.NEWEST).messages();
        assertThat(shown.reversed())
                .extracting(message -> new String(message.readable(), StandardCharsets.UTF_8))
                .containsExactly(jobs);
        eventually(() -> assertThat(root.watchMessages(queue, MessageQuery.NEWEST)
                        .messages()
                        .getFirst()
                        .delivery())
                .extracting(MessagesView.Delivery::disposition)
                .containsExactly("acknowledged"));
        assertThat(cli("tail", queue, "id(7)", "--since=1h", "--count=1").out()).isEqualToIgnoringNewLines("job 7");

        root.deleteMessages(queue, List.of(new MessagePlace(1, 81)));
        assertThat(root.watchMessages(queue, MessageQuery.NEWEST).messages()).hasSize(jobs.length - 1);
        publish(queue, "purged");
        cli("station", "purge", queue, "--yes");
        assertThat(root.watchMessages(queue, MessageQuery.NEWEST).messages()).isEmpty();
    }

    @Test
    void deliverySettingsMatchNothingAndCompressedPayloadsAreReported() throws Exception {
        String queue = declare("trail.packed");
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes("order 600000"));
        }
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .expiration("600000")
                .correlationId("zip-8")
                .build();
        channel.basicPublish("", queue, properties, packed.toByteArray());
        publish(queue, "plain");

        eventually(() -> {
            FollowView result = follow(reader, "600000");
            assertThat(result.hits()).isEmpty();
            assertThat(conclusion(result)).endsWith("some could not be searched.");
            assertThat(FollowText.gaps(result, result.gaps(), 3))
                    .singleElement()
                    .asString()
                    .contains("compressed payloads in " + queue);
        });
        assertThat(follow(reader, "packed").hits()).isEmpty();
        eventually(() -> assertThat(follow(reader, "zip-8").hits()).hasSize(1));
    }

    @Test
    void manyHitsComeInPagesAndEachOnce() throws Exception {
        String queue = declare("trail.batch");
        publish(queue, Collections.nCopies(120, "batch-9").toArray(String[]::new));
        for (int i = 0; i < 60; i++) {
            channel.basicReject(take(queue), false);
        }

        eventually(() -> {
            FollowView result = follow(reader, "batch-9");
            assertThat(result.hits()).hasSize(120);
            assertThat(result.hits()).filteredOn(FollowView.Hit::stored).hasSize(60);
        });
    }

    @Test
    void aRejectionIsFoundInTheDeadLetterQueueByAByteArrayHeader() throws Exception {
        declare("trail.failed");
        queues.add("trail.work");
        channel.queueDeclare(
                "trail.work",
                true,
                false,
                false,
                Map.of("x-dead-letter-exchange", "", "x-dead-letter-routing-key", "trail.failed"));
        Map<String, Object> headers = Map.of("order", bytes("bin-55"), "empty", new byte[0]);
        channel.basicPublish(
                "",
                "trail.work",
                new AMQP.BasicProperties.Builder().headers(headers).build(),
                bytes("{}"));
        channel.waitForConfirmsOrDie(TIMEOUT.toMillis());
        channel.basicReject(take("trail.work"), false);

        eventually(() -> assertThat(conclusion(follow(reader, "bin-55")))
                .isEqualTo("trail.work consumer rejected it; it is now in trail.failed."));
    }

    @Test
    void aNatsRedeliveryIsFoundByAnotherSpanOfItsTrace() throws Exception {
        String trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b";
        io.nats.client.Connection nats = Nats.connect(Options.builder()
                .server("nats://127.0.0.1:" + cluster.clientPort(1))
                .userInfo("root", "memphis")
                .connectionName("packer")
                .build());
        try {
            nats.jetStreamManagement()
                    .addStream(StreamConfiguration.builder()
                            .name("trail")
                            .subjects("trail.>")
                            .build());
            nats.jetStream().publish("trail.a", new Headers().add("traceparent", trace + "1-01"), bytes("{}"));
            ConsumerContext consumer = nats.getStreamContext("trail")
                    .createOrUpdateConsumer(ConsumerConfiguration.builder()
                            .durable("packing")
                            .ackWait(Duration.ofMillis(300))
                            .build());
            consumer.next(TIMEOUT);
            consumer.next(TIMEOUT).ackSync(TIMEOUT);

            eventually(() -> {
                // The pull keeps the client a member.
                consumer.next(Duration.ofSeconds(1));
                assertThat(cli("follow", trace + "2-01").out())
                        .containsPattern("^It was delivered (twice|\\d+ times) to packer")
                        .contains("from packer (inferred)");
                assertThat(root.journey("stream:trail", 1, 1)
                                .groups()
                                .getFirst()
                                .members())
                        .isEqualTo(1);
            });
        } finally {
            nats.jetStreamManagement().deleteStream("trail");
            nats.close();
        }
    }

    private static String conclusion(FollowView result) {
        return new FollowPath(result, Topology.UNKNOWN).conclusion().text();
    }

    private static FollowView follow(HttpConsoleLink link, String text) {
        FollowView result = FollowView.START;
        while (result.next() != null) {
            result = result.plus(link.follow(new FollowView.Query(text, result.next())));
        }
        return result;
    }

    private String declare(String queue) throws Exception {
        channel.queueDeclare(queue, true, false, false, Map.of());
        queues.add(queue);
        return queue;
    }

    private void publish(String queue, String... payloads) throws Exception {
        for (String payload : payloads) {
            channel.basicPublish("", queue, null, bytes(payload));
        }
        channel.waitForConfirmsOrDie(TIMEOUT.toMillis());
    }

    private long take(String queue) throws Exception {
        return channel.basicGet(queue, false).getEnvelope().getDeliveryTag();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String decode(String cursor) {
        return new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
    }

    private HttpConsoleLink user(String name, String readable) {
        cli("user", "add", name, "--kind=management", "--read=" + readable, "--new-password=" + PASSWORD);
        return link(name, PASSWORD);
    }

    private HttpConsoleLink link(String user, String password) {
        return new HttpConsoleLink(
                new Credentials(URI.create(cluster.ready().path("api").asString()), user, password));
    }

    private Product.Result cli(String... arguments) {
        Product.Result result = Cli.run(Stream.concat(Stream.of(arguments), Stream.of("--data=" + cluster.data()))
                .toArray(String[]::new));
        assertThat(result.exit()).as(result.err()).isZero();
        return result;
    }
}
