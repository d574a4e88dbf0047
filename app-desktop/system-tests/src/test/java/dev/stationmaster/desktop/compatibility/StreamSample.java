package dev.stationmaster.desktop.compatibility;

import static dev.stationmaster.desktop.compatibility.ClusterClient.TIMEOUT;
import static dev.stationmaster.desktop.compatibility.SampleData.CENTURY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Message;
import io.nats.client.impl.Headers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// A counter, and a mirrored stream with an atomic batch and paused, priority and reset consumers. On three nodes, that
/// stream is then moved from one replica to three.
final class StreamSample {
    private StreamSample() {}

    static void write(ClusterClient client, int replicas, int round) throws Exception {
        String stream = "JOBS" + round;
        client.createStream(stream, 1, Map.of("allow_atomic", true));
        client.nats().publish(stream + ".a", batchHeaders(1), "first".getBytes(UTF_8));
        client.publish(stream + ".b", batchHeaders(2).add("Nats-Batch-Commit", "1"));
        createConsumer(
                client,
                stream,
                "paused",
                Map.of("pause_until", FixtureClock.RECORDED.plus(CENTURY).toString()));
        createConsumer(
                client,
                stream,
                "priority",
                Map.of("priority_groups", List.of("workers"), "priority_policy", "pinned_client"));
        createConsumer(client, stream, "reset", Map.of());
        client.call("$JS.API.CONSUMER.RESET." + stream + ".reset", Map.of("seq", 2));
        if (replicas > 1) {
            client.call(
                    "$JS.API.STREAM.UPDATE." + stream,
                    Map.of(
                            "name",
                            stream,
                            "subjects",
                            List.of(stream + ".>"),
                            "num_replicas",
                            replicas,
                            "allow_atomic",
                            true));
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(info(client, stream).at("/cluster/replicas").size()).isEqualTo(replicas - 1);
                assertThat(client.get("moves").get("moves").size()).isZero();
            });
        }
        client.createStream(
                "MIRROR" + round, replicas, Map.of("subjects", List.of(), "mirror", Map.of("name", stream)));
        awaitMirrored(client, round, 2);
        client.createStream("COUNTER" + round, replicas, Map.of("allow_msg_counter", true));
        increment(client, round);
    }

    static void assertWorks(ClusterClient client, int round) throws InterruptedException {
        String stream = "JOBS" + round;
        JsonNode paused = client.call("$JS.API.CONSUMER.INFO." + stream + ".paused", Map.of());
        assertThat(paused.path("paused").asBoolean()).as("paused").isTrue();
        client.call("$JS.API.CONSUMER.PAUSE." + stream + ".paused", Map.of());
        assertThat(client.pull(stream, "paused").getSubject()).isEqualTo(stream + ".a");
        assertThat(client.pull(stream, "reset").getSubject()).isEqualTo(stream + ".b");
        Message pinned = client.pull(stream, "priority", Map.of("batch", 1, "group", "workers"));
        assertThat(pinned.getHeaders().getFirst("Nats-Pin-Id")).isNotEmpty();
        assertThat(client.call(stream + ".c", Map.of()).path("seq").asLong()).isEqualTo(3);
        awaitMirrored(client, round, 3);
        assertThat(increment(client, round)).isEqualTo("10");
    }

    private static Headers batchHeaders(int sequence) {
        return new Headers().add("Nats-Batch-Id", "batch").add("Nats-Batch-Sequence", "" + sequence);
    }

    private static void createConsumer(ClusterClient client, String stream, String name, Map<String, ?> settings)
            throws InterruptedException {
        Map<String, Object> config = new HashMap<>(settings);
        config.putAll(Map.of("durable_name", name, "ack_policy", "explicit"));
        client.call(
                "$JS.API.CONSUMER.DURABLE.CREATE." + stream + "." + name,
                Map.of("stream_name", stream, "config", config));
    }

    private static String increment(ClusterClient client, int round) throws InterruptedException {
        return client.publish("COUNTER" + round + ".hits", new Headers().add("Nats-Incr", "+5"))
                .path("val")
                .asString();
    }

    private static void awaitMirrored(ClusterClient client, int round, int messages) {
        await().atMost(TIMEOUT)
                .until(
                        () -> info(client, "MIRROR" + round)
                                .at("/state/messages")
                                .asInt(),
                        count -> count == messages);
    }

    private static JsonNode info(ClusterClient client, String stream) throws InterruptedException {
        return client.call("$JS.API.STREAM.INFO." + stream, Map.of());
    }
}
