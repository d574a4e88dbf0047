package dev.stationmaster.desktop.compatibility;

import static dev.stationmaster.desktop.compatibility.ClusterClient.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;

/// A member of a consumer group in a station with one partition, or of a consumer of the stream `stream:NAME`.
record GroupClient(ClusterClient client, String station, String group) {
    private static final String STREAM_PREFIX = "stream:";

    /// After a restart, redeliveries and ordered keys can wait this long.
    private static final Duration ACK_WAIT = Duration.ofSeconds(2);

    GroupClient create() throws InterruptedException {
        SampleData.createGroup(client, station, group, ACK_WAIT, 10);
        return this;
    }

    void publish(String text, Map<String, String> headers) throws IOException, InterruptedException {
        client.post("stations/" + station + "/messages", Map.of("text", text, "headers", headers));
    }

    /// Pulls the next message without acknowledging it.
    Message pull(String expectedText) throws InterruptedException {
        Message message = client.pull(stream(), group);
        assertThat(message.getData())
                .asString(UTF_8)
                .as("next message of %s/%s", station, group)
                .isEqualTo(expectedText);
        return message;
    }

    /// Acknowledges the next messages and returns their payloads.
    List<String> acknowledge(int count) throws InterruptedException, TimeoutException {
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            Message message = client.pull(stream(), group);
            message.ackSync(TIMEOUT);
            texts.add(new String(message.getData(), UTF_8));
        }
        return texts;
    }

    /// Rejects the next message, and returns the ID of its dead letter.
    long reject(String expectedText) throws InterruptedException {
        byte[] term = ("+TERM rejected by " + group).getBytes(UTF_8);
        assertThat(client.nats().request(pull(expectedText).getReplyTo(), term, TIMEOUT))
                .as("response to +TERM")
                .isNotNull();
        return await().atMost(TIMEOUT)
                .until(
                        () -> deadLetters().stream()
                                .filter(letter -> textOf(letter).equals(expectedText))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .get("id")
                .asLong();
    }

    List<JsonNode> deadLetters() throws IOException, InterruptedException {
        return client.get("deadletters?station=" + station + "&group=" + group)
                .get("deadLetters")
                .valueStream()
                .toList();
    }

    /// Waits until the group has exactly these dead letters.
    void awaitDeadLetters(String... texts) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(deadLetters())
                        .as("dead letters of %s/%s", station, group)
                        .map(GroupClient::textOf)
                        .containsExactlyInAnyOrder(texts));
    }

    void assertNoBacklog() throws InterruptedException {
        JsonNode info = client.call("$JS.API.CONSUMER.INFO." + stream() + "." + group, Map.of());
        assertThat(info.get("num_pending").asLong()
                        + info.get("num_ack_pending").asLong())
                .as("backlog of %s/%s", station, group)
                .isZero();
    }

    static String textOf(JsonNode letter) {
        return new String(Base64.getDecoder().decode(letter.get("payload").asString()), UTF_8);
    }

    private String stream() {
        return station.startsWith(STREAM_PREFIX) ? station.substring(STREAM_PREFIX.length()) : station + "$1";
    }
}
