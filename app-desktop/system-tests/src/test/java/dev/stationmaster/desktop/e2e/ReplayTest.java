package dev.stationmaster.desktop.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.HttpConsoleLink;
import dev.stationmaster.gateway.contract.JobView;
import dev.stationmaster.gateway.contract.ProduceRequest;
import dev.stationmaster.gateway.contract.ReplayRequest;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestRun;
import dev.stationmaster.testing.WithCluster;
import io.nats.client.Message;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.impl.Headers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Replays through the command line of a running cluster.
@NeedsPosix
@StartsProcesses
class ReplayTest {

    @WithCluster(shared = true)
    private static ProcessCluster cluster;

    private final ReplayCluster broker = ReplayCluster.of(cluster);

    @AfterEach
    void close() throws InterruptedException {
        broker.close();
    }

    private void publish(String subject, String id, String text) throws Exception {
        broker.nats().jetStream().publish(subject, new Headers().put("Nats-Msg-Id", id), text.getBytes(UTF_8));
    }

    @Test
    void foundMessagesWaitForOneGroupThroughARestartAndARestore(@TempDir Path folder) throws Exception {
        broker.run("station", "create", "found");
        for (int n = 1; n <= 10; n++) {
            publish("found$1.final", "id" + n, "{\"n\":" + n + "}");
        }
        broker.addGroup("found$1", "billing");
        broker.addGroup("found$1", "audit");

        assertThat(broker.run("replay", "found", "--where", "n > 7", "--to-group", "billing"))
                .contains("Sent 3 messages.");
        assertThat(broker.run("replay", "found", "--from", "7", "--to-group", "billing"))
                .contains("Sent 1 message, skipped 3.", "Message 1/8 is already waiting");
        assertThat(broker.run("search", "found", "disposition(billing) = waiting", "--json"))
                .contains("\"sequence\":9");

        assertThat(broker.run("audit")).contains("Replay 3 messages to group billing of station found");

        String backup = folder.resolve("found.smbackup").toString();
        broker.run("backup", backup, "--station", "found");
        broker.run("restore", backup, "--station", "found", "--as", "found-again");
        if (TestRun.isLong()) {
            cluster.killNode(1);
            cluster.startNode(1);
        }

        try (ReplayCluster again = ReplayCluster.of(cluster)) {
            for (String stream : List.of("found$1", "found-again$1")) {
                assertThat(again.backlog(stream, "audit")).isZero();
                assertThat(again.backlog(stream, "billing")).isEqualTo(4);
                List<Message> copies = again.take(stream, "billing", 4);
                assertThat(ReplayCluster.texts(copies))
                        .containsExactly("{\"n\":8}", "{\"n\":9}", "{\"n\":10}", "{\"n\":7}");
                assertThat(copies.getFirst().getSubject()).isEqualTo(stream + ".final");
                assertThat(copies.getFirst().getHeaders().getFirst("Nats-Msg-Id"))
                        .isEqualTo("id8");
                await().atMost(ReplayCluster.TIMEOUT)
                        .until(() -> again.management()
                                        .getStreamInfo(stream)
                                        .getStreamState()
                                        .getMsgCount()
                                == 10);
            }
        }
    }

    @Test
    void aConsumerOfAStreamGetsOnlyWhatItsFilterSelectsUnderTheOriginalSubject() throws Exception {
        broker.management()
                .addStream(StreamConfiguration.builder()
                        .name("REPLAYED")
                        .subjects("replayed.*")
                        .maxMessagesPerSubject(1)
                        .build());
        publish("replayed.a", "1", "a");
        publish("replayed.b", "2", "b");
        broker.addGroup("REPLAYED", "all");
        broker.management()
                .addOrUpdateConsumer(
                        "REPLAYED",
                        io.nats.client.api.ConsumerConfiguration.builder()
                                .durable("b")
                                .filterSubject("replayed.b")
                                .deliverPolicy(io.nats.client.api.DeliverPolicy.New)
                                .build());

        broker.run("replay", "stream:REPLAYED", "--to-group", "all");
        assertThat(broker.run("replay", "stream:REPLAYED", "--to-group", "b")).contains("Sent 1 message, skipped 1.");

        assertThat(broker.take("REPLAYED", "all", 2))
                .extracting(Message::getSubject)
                .containsExactly("replayed.a", "replayed.b");
        assertThat(ReplayCluster.texts(broker.take("REPLAYED", "b", 1))).containsExactly("b");
        assertThat(broker.backlog("REPLAYED", "all")).isZero();
    }

    @Test
    void aUserReplaysOnlyWhatTheRoleAllowsAndCannotForgeATicket() {
        broker.run("station", "create", "mine-a");
        broker.run("station", "create", "secret");
        broker.run("produce", "mine-a", "order");
        URI api = URI.create(cluster.ready().get("api").asString());
        broker.run(
                "user",
                "add",
                "replayer",
                "--kind",
                "management",
                "--new-password",
                "long-enough",
                "--read",
                "mine-*",
                "--write",
                "mine-*");
        try (HttpConsoleLink link = new HttpConsoleLink(new Credentials(api, "replayer", "long-enough"))) {
            BiFunction<String, String, JobView> replay = (from, to) -> link.replays()
                    .start(ReplayRequest.of(
                            ReplayRequest.Source.range(from, 0, "oldest", "newest", ""),
                            ReplayRequest.Target.station(to, null, null)));

            assertThatThrownBy(() -> replay.apply("SECRET", "mine-a")).hasMessageContaining("not allowed to read");
            assertThatThrownBy(() -> replay.apply("mine-a", "secret")).hasMessageContaining("not allowed to write");
            long job = replay.apply("mine-a", "mine-a").id();
            await().atMost(ReplayCluster.TIMEOUT)
                    .until(() -> link.replays().job(job).done() == 1);
            assertThatThrownBy(() -> link.produce(
                            "mine-a", new ProduceRequest(null, "a", Map.of("Nats-Sm-Replay", "j 9 0 0"), 1)))
                    .hasMessageContaining("reserved for replays");
        }
    }

    @Test
    void aMirrorStoresNoCopy() throws Exception {
        broker.management()
                .addStream(StreamConfiguration.builder()
                        .name("MIRRORED")
                        .subjects("mirrored")
                        .build());
        broker.management()
                .addStream(StreamConfiguration.builder()
                        .name("MIRROR")
                        .mirror(io.nats.client.api.Mirror.builder()
                                .sourceName("MIRRORED")
                                .build())
                        .build());
        publish("mirrored", "1", "a");
        await().atMost(ReplayCluster.TIMEOUT)
                .until(() -> broker.management()
                                .getStreamInfo("MIRROR")
                                .getStreamState()
                                .getMsgCount()
                        == 1);
        broker.addGroup("MIRROR", "reader");

        assertThat(broker.tryRun("replay", "stream:MIRROR", "--to-group", "reader")
                        .out())
                .contains("failed to send 1", "a mirror");
    }

    @Test
    void anImportedExportExportsAsTheSameMessages(@TempDir Path folder) throws Exception {
        broker.run("station", "create", "exported", "--partitions", "2");
        broker.run("produce", "exported", "=1+1 \"größe\"\r\nzwei", "--key", "eu/a", "--header", "trace=1");
        Headers repeated = new Headers().add("tag", "a", "b").put("Nats-Msg-Id", "same");
        broker.nats().jetStream().publish("exported$2.final", repeated, new byte[] {0, -1, -2, 10});
        broker.nats().jetStream().publish("exported$1.final", new byte[0]);
        broker.nats().jetStream().publish("exported$1.final", new byte[900_000]);
        List<JsonNode> original = export("exported", folder.resolve("a.jsonl"));
        broker.run("export", "exported", "--to", folder.resolve("a.csv").toString());

        for (String format : List.of("jsonl", "csv")) {
            String station = "imported-" + format;
            broker.run("station", "create", station, "--partitions", "2");
            broker.run("replay", "--file", folder.resolve("a." + format).toString(), "--to-station", station);
            assertThat(export(station, folder.resolve(station + ".jsonl")))
                    .hasSize(4)
                    .containsExactlyInAnyOrderElementsOf(original);
        }

        broker.run("replay", "--file", folder.resolve("a.jsonl").toString(), "--to-station", "exported");
        assertThat(export("exported", folder.resolve("b.jsonl")))
                .as("not deduplicated")
                .hasSize(8);

        Path bad = Files.writeString(folder.resolve("bad.jsonl"), "{\"text\":\"fine\"}\n\n{\"text\":");
        Product.Result refused = broker.tryRun("replay", "--file", bad.toString(), "--to-station", "exported");
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.err()).contains("Line 3 of");
        assertThat(export("exported", folder.resolve("c.jsonl"))).hasSize(8);
    }

    @Test
    void aRecordingFromStandardInputCreatesTheStationOfTopicsButItsDryRunDoesNot(@WithCluster ProcessCluster empty) {
        String recording = "[{\"tst\":1,\"topic\":\"home/lamp\",\"payloadlen\":2,\"payload\":\"ON\"}]";
        String data = "--data=" + empty.data();

        Product.Result preview =
                Cli.runWithInput(recording, "replay", "--file", "-", "--to-station", "mqtt", "--dry-run", data);
        assertThat(preview.out()).contains("creates station mqtt", "Format: mosquitto", "First message: ON");
        assertThat(Cli.run("station", "ls", data).out()).doesNotContain("mqtt");

        assertThat(Cli.runWithInput(recording, "replay", "--file", "-", "--to-topic", "lamp/1/set", data)
                        .out())
                .contains("Sent 1 message.");
        Cli.runWithInput(recording, "replay", "--file", "-", "--to-station", "mqtt", data);
        assertThat(Cli.run("peek", "mqtt", "--json", data).out().lines().map(Product.JSON::readTree))
                .map(message -> message.path("topic").asString() + " "
                        + message.path("payload").asString())
                .containsExactly("lamp/1/set T04=", "home/lamp T04=");
    }

    /// Without what depends on the station and the time.
    private List<JsonNode> export(String station, Path file) throws IOException {
        broker.run("export", station, "--to", file.toString());
        return Files.readAllLines(file).stream()
                .map(line -> (ObjectNode) Product.JSON.readTree(line))
                .<JsonNode>map(json -> json.put(
                                "subject", json.path("subject").asString().substring(station.length()))
                        .remove(List.of("sequence", "stored")))
                .toList();
    }

    @Test
    void deadLettersKeepTheirPayloadHeadersAndKeyThroughAnExportAndAReplay(@TempDir Path folder) throws Exception {
        broker.run("station", "create", "failing");
        broker.run("station", "create", "retried");
        broker.addGroup("failing$1", "billing");
        broker.addGroup("retried$1", "billing");
        byte[] payload = new byte[300_000];
        new Random(1).nextBytes(payload);
        broker.nats().jetStream().publish("failing$1.final.eu", new Headers().add("tag", "a", "b"), payload);
        broker.nats()
                .getConsumerContext("failing$1", "billing")
                .next(ReplayCluster.TIMEOUT)
                .term();
        String exported = await().atMost(ReplayCluster.TIMEOUT)
                .until(() -> broker.run("dls", "export", "--station", "failing"), out -> !out.isBlank());
        Path file = Files.writeString(folder.resolve("letters.jsonl"), exported);

        broker.run("replay", "--file", file.toString(), "--to-station", "retried");
        broker.run("replay", "failing", "--dead-letters", "--to-station", "retried");

        assertThat(broker.take("retried$1", "billing", 2)).allSatisfy(message -> {
            assertThat(message.getSubject()).isEqualTo("retried$1.final.eu");
            assertThat(message.getHeaders().get("tag")).containsExactly("a", "b");
            assertThat(message.getData()).isEqualTo(payload);
        });
        assertThat(broker.run("dls", "export", "--station", "failing")).isBlank();
    }

    @Test
    void anEnforcedSchemaFailsOnlyTheMessagesThatViolateIt(@TempDir Path folder) throws Exception {
        Path schema = Files.writeString(folder.resolve("s.json"), "{\"type\":\"object\",\"required\":[\"n\"]}");
        broker.run("station", "create", "checked");
        broker.run("schema", "add", "replay-checked", schema.toString());
        broker.run("schema", "attach", "replay-checked", "checked");
        broker.addGroup("checked$1", "billing");
        Path file = Files.writeString(folder.resolve("f.jsonl"), "{\"text\":\"{}\"}\n{\"text\":\"{\\\"n\\\":2}\"}\n");

        Product.Result result =
                broker.tryRun("replay", "--file", file.toString(), "--to-station", "checked", "--to-group", "billing");

        assertThat(result.exit()).isEqualTo(1);
        assertThat(result.out()).contains("Sent 1 message, failed to send 1.", "Line 1:");
        assertThat(ReplayCluster.texts(broker.take("checked$1", "billing", 1))).containsExactly("{\"n\":2}");
    }

    @Test
    void aDeadLetterQueueIsListedByCauseAndMovedBack() throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setUri("amqp://root:memphis@127.0.0.1:" + cluster.protocolPort(1, "amqp"));
        try (var connection = factory.newConnection()) {
            Channel channel = connection.createChannel();
            channel.confirmSelect();
            channel.exchangeDeclare("back-in", "direct");
            channel.exchangeDeclare("back-dlx", "fanout");
            channel.queueDeclare("back-dead", true, false, false, null);
            channel.queueBind("back-dead", "back-dlx", "");
            for (String queue : List.of("back-a", "back-b")) {
                channel.queueDeclare(queue, true, false, false, Map.of("x-dead-letter-exchange", "back-dlx"));
                channel.queueBind(queue, "back-in", "key");
            }
            AMQP.BasicProperties properties =
                    new AMQP.BasicProperties.Builder().headers(Map.of("n", 7)).build();
            channel.basicPublish("back-in", "key", properties, "job".getBytes(UTF_8));
            channel.waitForConfirmsOrDie();
            for (String queue : List.of("back-a", "back-b")) {
                channel.basicReject(channel.basicGet(queue, false).getEnvelope().getDeliveryTag(), false);
            }
            await().atMost(ReplayCluster.TIMEOUT).until(() -> channel.messageCount("back-dead") == 2);
            assertThat(broker.tryRun("dls", "ls").err())
                    .contains("AMQP queue back-dead has 1 dead letter from queue back-a (rejected)");

            broker.run("dls", "move-back", "back-dead", "--failed-queue", "back-a");

            assertThat(List.of(channel.messageCount("back-dead"), channel.messageCount("back-b")))
                    .containsExactly(1L, 0L);
            GetResponse back = channel.basicGet("back-a", true);
            assertThat(List.of(
                            back.getEnvelope().getExchange(), back.getEnvelope().getRoutingKey()))
                    .containsExactly("back-in", "key");
            assertThat(back.getProps().getHeaders()).containsEntry("n", 7).containsKey("x-death");

            broker.run("replay", "back-dead", "--to-exchange", "back-in");
            assertThat(List.of(channel.messageCount("back-a"), channel.messageCount("back-b")))
                    .containsExactly(1L, 1L);

            broker.run("station", "create", "back-topics");
            broker.addGroup("back-topics$1", "device");
            broker.run("replay", "back-dead", "--to-topic", "back-topics/d1/set");
            assertThat(broker.take("back-topics$1", "device", 1).getFirst().getSubject())
                    .isEqualTo("back-topics$1.final.d1.set");
        }
    }
}
